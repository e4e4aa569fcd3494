// What must come about once the cluster has healed. Servers that are no members of the committed
// configuration owe nothing.
#pragma once

#include <optional>

#include "protocols/kv/ledgers/healing.h"
#include "protocols/raft/facts.h"
#include "protocols/raft/properties/log_configurations.h"
#include "protocols/raft/properties/setting.h"
#include "sim/check/hears.h"

namespace ordain::raft {

// Reached when it leads in a term that no other server of the core is beyond.
class LeaderElectedInCore : public Hears<LeaderElectedInCore, TermAdvanced, Elected, SteppedDown,
                                         VoteRefused, Configured, ConfigCommitted> {
 public:
  static constexpr PropertyText kText{"leader_elected_in_core",
                                      "after healing, the healthy quorum elects a leader",
                                      PropertyKind::eventually};
  void on(const TermAdvanced& now, const FactEvent& at, Report&) { servers_[at.node] = {now.term}; }
  void on(const Elected& won, const FactEvent& at, Report&) { servers_[at.node].leads = won.term; }
  void on(const SteppedDown&, const FactEvent& at, Report&) { servers_[at.node].leads = {}; }
  void on(const VoteRefused&, const FactEvent& at, Report&) { refused_ = at; }
  void on(const auto& configuration, const FactEvent&, Report&) { members_.on_fact(configuration); }
  void on_lifecycle(NodeId node, Lifecycle what, const FactEvent&, Report&) override;
  void on_heal(const std::vector<NodeId>& core) override { servers_.heal(core); }
  bool reached() const override { return of_core().led(); }
  std::string pending() const override;

 private:
  using Leaders = kv::CoreLeaders<std::optional<uint64_t>>;  // a library may lead in term 0
  Leaders::Standing of_core() const;

  Leaders servers_;
  CommittedMembers members_;
  FactEvent refused_;  // the last vote that was
};

class CoreConverges : public Hears<CoreConverges, Applied, Recovered, SnapshotInstalled,
                                   SnapshotLoaded, Configured, ConfigCommitted, BackedOff> {
 public:
  static constexpr PropertyText kText{
      "core_converges", "after healing, the healthy quorum applies every committed entry",
      PropertyKind::eventually};
  explicit CoreConverges(const Setting& setting) : ledger_(setting.servers) {}
  void on(const auto& now, const FactEvent& at, Report&) { applied(at.node, now.index); }
  void on(const Recovered&, const FactEvent& at, Report&) { applied(at.node, 0); }
  void on(const Configured& now, const FactEvent&, Report&) { members_.on_fact(now); }
  void on(const ConfigCommitted& now, const FactEvent&, Report&) { members_.on_fact(now); }
  void on(const BackedOff& back, const FactEvent& at, Report&);
  void on_heal(const std::vector<NodeId>& core) override;
  bool reached() const override;
  std::string pending() const override;
  GoalSubject pending_subject() const override;

 private:
  // How often leaders have looked further back in a server's log since the healing.
  struct Search {
    NodeId leader;  // the last that did
    uint64_t next_index = 0;
    uint64_t times = 0;
  };
  void applied(NodeId server, uint64_t index);
  std::string why_behind(NodeId server) const;

  kv::CatchingUp ledger_;
  ByNode<Search> search_;
  CommittedMembers members_;  // only of them is it required
};

}  // namespace ordain::raft
