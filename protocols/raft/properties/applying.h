// What may be said of the state machines from the facts alone.
#pragma once

#include "protocols/kv/ledgers/applying.h"
#include "protocols/raft/facts.h"
#include "protocols/raft/properties/setting.h"
#include "sim/check/hears.h"

namespace ordain::raft {

struct StateMachineSafety
    : Hears<StateMachineSafety, Applied, SnapshotTaken, SnapshotInstalled, SnapshotLoaded> {
  static constexpr PropertyText kText{"state_machine_safety",
                                      "no two servers apply different entries at the same index or "
                                      "reach different states (Figure 3)"};
  void on(const auto& now, const FactEvent& at, Report& report) {
    compare(now.index, {now.prefix_hash, now.state_hash, at.node}, at, report);
  }
  void compare(uint64_t index, const kv::SameStates::State& now, const FactEvent& at,
               Report& report);

  kv::SameStates ledger;
  BOOST_DESCRIBE_CLASS(StateMachineSafety, (), (ledger), (), ())

  std::string diagnose_violation(const FinalState& state) const override;
  uint64_t disputed_index = 0;  // of the first violation; it decides only what a report says
  kv::SameStates::State disputed{};
};

struct ExactlyOnce : Hears<ExactlyOnce, Applied> {
  static constexpr PropertyText kText{
      "exactly_once", "a client command takes effect at only one index (section 8)"};
  explicit ExactlyOnce(const Setting& setting) : servers(setting.servers) {}
  void on(const Applied& applied, const FactEvent& at, Report& report);

  uint32_t servers;
  kv::OneEffect ledger;
  BOOST_DESCRIBE_CLASS(ExactlyOnce, (), (ledger), (), ())
};

}  // namespace ordain::raft
