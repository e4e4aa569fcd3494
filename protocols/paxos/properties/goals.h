// What must come about once the cluster has healed.
#pragma once

#include "protocols/kv/operations_complete.h"
#include "protocols/paxos/facts.h"
#include "protocols/paxos/properties/setting.h"
#include "protocols/paxos/properties/vote_ledger.h"
#include "sim/check/by_node.h"
#include "sim/check/hears.h"
#include "sim/core/restart_evidence.h"

namespace ordain::paxos {

// Of the core's learners, if any of its acceptors had accepted anything.
class DecidedInCore : public Hears<DecidedInCore, Accepted, Recovered, Learned>,
                      public RestartEvidence {
 public:
  static constexpr PropertyText kText{
      "decided_in_core",
      "after healing, every learner in the healthy quorum learns the chosen value",
      PropertyKind::eventually};
  explicit DecidedInCore(const Setting& setting)
      : learners_(setting.learners), votes_(setting.quorums) {}
  void on(const Accepted& vote, const FactEvent& at, Report&) {
    votes_.note(vote, at.node);
    servers_[at.node].voted = true;
  }
  void on(const Recovered& kept, const FactEvent& at, Report&) {
    votes_.note(kept, at.node);
    bool& voted = servers_[at.node].voted;
    voted = kept.voted.valid() || (voted && latest_restart(at.node) == RestartKind::intact_disk);
  }
  void on(const Learned&, const FactEvent& at, Report&) { servers_[at.node].learned = true; }
  void on_lifecycle(NodeId node, Lifecycle what, const FactEvent&, Report&) override;
  void on_heal(const std::vector<NodeId>& core) override { core_ = core; }
  bool reached() const override;
  std::string pending() const override;
  GoalSubject pending_subject() const override;

 private:
  struct Server {
    bool voted = false;
    bool learned = false;
  };
  std::vector<NodeId> still_waiting() const;

  uint32_t learners_;
  VoteLedger votes_;
  ByNode<Server> servers_;
  std::vector<NodeId> core_;
};

// The shared goal of kv's clients, of the proposals alone: the read that an answer brings is no
// operation of its own.
class OperationsComplete : public Hears<OperationsComplete> {
 public:
  static constexpr PropertyText kText{
      "operations_complete", "after healing, each client gets responses to its new requests",
      PropertyKind::eventually};
  explicit OperationsComplete(const Setting& setting);
  bool wants_operations() const override { return true; }
  void on_operation(const OpRecord& record, Report& report) override;
  void on_lifecycle(NodeId node, Lifecycle what, const FactEvent& place, Report& report) override;
  void on_heal(const std::vector<NodeId>& core) override { proposals_.on_heal(core); }
  std::string pending() const override { return proposals_.pending(); }
  bool reached() const override { return proposals_.reached(); }
  std::string progress(Time now) const override { return proposals_.progress(now); }

 private:
  kv::OperationsComplete proposals_;
};

}  // namespace ordain::paxos
