// What may be said of the replicas from their facts alone.
#pragma once

#include <map>
#include <vector>

#include "protocols/kv/ledgers/applying.h"
#include "protocols/paxos/multi/facts.h"
#include "protocols/paxos/multi/properties/setting.h"
#include "sim/check/hears.h"

namespace ordain::multi_paxos {

class PrefixExecution
    : public Hears<PrefixExecution, Applied, Recovered, SnapshotInstalled, DiskLost> {
 public:
  static constexpr PropertyText kText{
      "prefix_execution", "a replica executes slots in order, without gaps (PMMC, 2.1)"};
  void on(const Applied& applied, const FactEvent& at, Report& report);
  void on(const Recovered& recovered, const FactEvent& at, Report&) {
    executed_[at.node] = recovered.snapshot;
  }
  void on(const SnapshotInstalled& installed, const FactEvent& at, Report&) {
    executed_[at.node] = installed.slot;
  }
  void on(const DiskLost&, const FactEvent& at, Report&) { executed_[at.node] = 0; }

 private:
  ByNode<uint64_t> executed_;
};

class StateMachineSafety : public Hears<StateMachineSafety, Applied, SnapshotInstalled> {
 public:
  static constexpr PropertyText kText{"state_machine_safety",
                                      "no two replicas execute different values in the same slot "
                                      "or reach different states (PMMC, invariant R1)"};
  StateMachineSafety() = default;
  explicit StateMachineSafety(const Setting& setting) : rules_(setting.rules) {}
  void on(const Applied& applied, const FactEvent& at, Report& report);
  void on(const SnapshotInstalled& installed, const FactEvent& at, Report& report);

 private:
  void differs(const kv::SameStates::State& first, uint64_t slot, const FactEvent& at,
               Report& report) const;

  EngineRules rules_;
  kv::SameStates ledger_;
  std::map<uint64_t, kv::SameStates::State> snapshots_;  // the first one installed, by slot
};

class ExactlyOnce : public Hears<ExactlyOnce, Applied> {
 public:
  static constexpr PropertyText kText{"exactly_once",
                                      "a client command takes effect in only one slot"};
  explicit ExactlyOnce(const Setting& setting) : servers_(setting.servers) {}
  void on(const Applied& applied, const FactEvent& at, Report& report);

 private:
  uint32_t servers_;
  kv::OneEffect ledger_;
};

class Validity : public Hears<Validity, Applied> {
 public:
  static constexpr PropertyText kText{
      "validity", "only commands that a client has issued are executed (Paxos Made Simple, 2.1)"};
  explicit Validity(const Setting& setting) : servers_(setting.servers), nodes_(setting.nodes) {}
  void on(const Applied& applied, const FactEvent& at, Report& report);
  bool wants_operations() const override { return true; }
  void on_operation(const OpRecord& record, Report& report) override;

 private:
  uint32_t servers_;
  uint32_t nodes_;  // what others issue is in the histories of their own groups
  ByNode<std::vector<uint64_t>> issued_;  // by client, ascending
};

}  // namespace ordain::multi_paxos
