// What must come about once the cluster has healed.
#pragma once

#include "protocols/kv/ledgers/healing.h"
#include "protocols/paxos/ballot.h"
#include "protocols/paxos/multi/facts.h"
#include "protocols/paxos/multi/properties/electorate.h"
#include "sim/check/hears.h"

namespace ordain::multi_paxos {

// It leads by a ballot that no other server of the core has promised to beat.
class LeaderElectedInCore
    : public Hears<LeaderElectedInCore, Applied, SnapshotTaken, SnapshotInstalled, Reconfigured,
                   DiskLost, Rejoined, Promised, Elected, Preempted, Retired, Resigned> {
 public:
  static constexpr PropertyText kText{"leader_elected_in_core",
                                      "after healing, the healthy quorum elects a leader",
                                      PropertyKind::eventually};
  explicit LeaderElectedInCore(const Setting& setting) : electorate_(setting) {}
  template <class F>  // one of those that tell who may vote
  void on(const F& fact, const FactEvent& at, Report&) {
    electorate_.on(fact, at.node);
    has_written_.add(at.node);
  }
  void on(const Promised& promised, const FactEvent& at, Report&) {
    servers_[at.node].reached = promised.ballot;
    has_written_.add(at.node);
  }
  void on(const Elected& elected, const FactEvent& at, Report&) {
    servers_[at.node].leads = elected.ballot;
  }
  void on(const Preempted&, const FactEvent& at, Report&) { servers_[at.node].leads = {}; }
  void on(const Retired&, const FactEvent& at, Report&) { servers_[at.node].leads = {}; }
  void on(const Resigned&, const FactEvent& at, Report&) { servers_[at.node].leads = {}; }
  void on_lifecycle(NodeId node, Lifecycle what, const FactEvent&, Report&) override;
  bool core_suffices(const std::vector<NodeId>& core) const override {
    return electorate_.can_decide(core);
  }
  void on_heal(const std::vector<NodeId>& core) override { servers_.heal(core); }
  bool reached() const override { return servers_.of_core().led(); }
  std::string pending() const override;

 private:
  kv::CoreLeaders<paxos::Ballot> servers_;
  Electorate electorate_;
  NodeBits has_written_;  // a fact waits for the server's first write
};

class CoreConverges
    : public Hears<CoreConverges, Applied, Chosen, Recovered, SnapshotInstalled, DiskLost> {
 public:
  static constexpr PropertyText kText{
      "core_converges", "after healing, the healthy quorum executes every chosen slot",
      PropertyKind::eventually};
  explicit CoreConverges(const Setting& setting) : ledger_(setting.servers) {}
  void on(const Applied& applied, const FactEvent& at, Report&) {
    ledger_.stands_at(at.node, applied.slot);
  }
  void on(const Chosen& chosen, const FactEvent&, Report&) { ledger_.decided(chosen.slot); }
  void on(const Recovered& recovered, const FactEvent& at, Report&) {
    ledger_.stands_at(at.node, recovered.snapshot);
  }
  void on(const SnapshotInstalled& installed, const FactEvent& at, Report&) {
    ledger_.stands_at(at.node, installed.slot);
  }
  void on(const DiskLost&, const FactEvent& at, Report&) { ledger_.stands_at(at.node, 0); }
  void on_heal(const std::vector<NodeId>& core) override { ledger_.heal(core); }
  bool reached() const override { return ledger_.behind().empty(); }
  std::string pending() const override;
  GoalSubject pending_subject() const override;

 private:
  kv::CatchingUp ledger_;
};

}  // namespace ordain::multi_paxos
