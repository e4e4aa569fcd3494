// What must come once the cluster has healed: AC5 of BHG 7.3, and that nothing stays locked.
//
// A yes vote stays open until the site reports a decision, whatever it remembers after a crash. The
// exceptions are a real process and a replica group, which can lose the report of a durable
// decision. They report again what is still in doubt, as every site does for its locks.
#pragma once

#include <map>
#include <set>

#include "protocols/commit/properties/speakers.h"
#include "sim/check/hears.h"
#include "sim/core/restart_evidence.h"

namespace ordain::commit {

// Every site decides in the end, provided that the cluster heals and stays healthy long enough.
struct Termination : Hears<Termination, Voted, Decided, Recovered, InDoubt>, RestartEvidence {
  static constexpr PropertyText kText{
      "ac5_termination",
      "after healing, each site decides every transaction on which it voted yes (AC5)",
      PropertyKind::eventually};
  void on(const Voted& voted, const FactEvent& at, Report& report);
  void on(const Decided& decided, const FactEvent& at, Report& report);
  void on(const Recovered& recovered, const FactEvent& at, Report& report);
  void on(const InDoubt& doubt, const FactEvent& at, Report& report);
  void on_heal(const std::vector<NodeId>& core) override;
  std::string pending() const override;
  GoalSubject pending_subject() const override;

  std::set<std::pair<NodeId, Txn>> uncertain;
  std::set<std::pair<NodeId, Txn>> owed;  // of those, at the healing or since
  bool healed = false;
  Speakers speakers;  // not described: where sites are no groups it decides nothing
  BOOST_DESCRIBE_CLASS(Termination, (), (uncertain, owed, healed), (), ())
};

struct LocksReleased
    : Hears<LocksReleased, WorkBegan, RolledBack, Voted, Decided, Recovered, InDoubt> {
  static constexpr PropertyText kText{
      "locks_released", "after healing, every transaction releases the locks that it held",
      PropertyKind::eventually};
  void on(const WorkBegan& began, const FactEvent& at, Report& report);
  void on(const RolledBack& ended, const FactEvent& at, Report& report);
  void on(const Voted& voted, const FactEvent& at, Report& report);
  void on(const Decided& decided, const FactEvent& at, Report& report);
  void on(const Recovered& recovered, const FactEvent& at, Report& report);
  void on(const InDoubt& doubt, const FactEvent& at, Report& report);
  void on_heal(const std::vector<NodeId>& core) override;
  std::string pending() const override;
  GoalSubject pending_subject() const override;

  std::set<std::pair<NodeId, Txn>> holders;
  std::set<std::pair<NodeId, Txn>> owed;
  bool healed = false;
  Speakers speakers;  // likewise
  BOOST_DESCRIBE_CLASS(LocksReleased, (), (holders, owed, healed), (), ())

 private:
  void ended(NodeId site, Txn txn);
};

}  // namespace ordain::commit
