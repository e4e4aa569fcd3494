// What three-phase commit has beyond AC1 to AC5, and what it is named for.
#pragma once

#include <set>

#include "protocols/commit/facts.h"
#include "protocols/commit/three_phase/config.h"
#include "protocols/commit/three_phase/facts.h"
#include "sim/check/hears.h"

namespace ordain::three_phase {

// Nobody decides to commit while an operational site is still in doubt (NB, BHG 7.5): so those that
// are left can always abort what none of them knows to be pre-committed. Who has crashed since it
// voted is not operational here. A quorum keeps its word without this.
struct NonBlocking : Hears<NonBlocking, commit::Voted, PreCommitted, commit::Decided> {
  static constexpr PropertyText kText{
      "non_blocking", "no site commits while an operational site is uncertain (NB)"};
  explicit NonBlocking(const Termination& termination) : judges(termination == Termination::all) {}
  void on(const commit::Voted& voted, const FactEvent& at, Report& report);
  void on(const PreCommitted& moved, const FactEvent& at, Report& report);
  void on(const commit::Decided& decided, const FactEvent& at, Report& report);
  void on_lifecycle(NodeId node, Lifecycle what, const FactEvent& at, Report& report) override;

  bool judges;
  std::set<std::pair<commit::Txn, NodeId>> uncertain;
  std::set<commit::Txn> committed{};
  BOOST_DESCRIBE_CLASS(NonBlocking, (), (judges, uncertain, committed), (), ())
};

}  // namespace ordain::three_phase
