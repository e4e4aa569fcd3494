#include "protocols/paxos/multi/properties/progress_goals.h"

#include "protocols/paxos/multi/config.h"

namespace ordain::multi_paxos {

void LeaderElectedInCore::on_lifecycle(NodeId node, Lifecycle what, const FactEvent&, Report&) {
  servers_[node].leads = {};
  if (what == Lifecycle::crashed) electorate_.on_crash(node);
  if (node.value >= kMaxServers) return;  // a client
  if (what == Lifecycle::restarted) electorate_.on_restart(node);
  if (what == Lifecycle::crashed && !has_written_.has(node)) electorate_.on_early_crash(node);
}

std::string LeaderElectedInCore::pending() const {
  if (reached()) return "";
  const auto [promised, led] = servers_.of_core();
  const std::string now = "the healthy quorum has promised ballot " + paxos::name_of(promised);
  return led.valid() ? now + " but its leader is still in ballot " + paxos::name_of(led)
                     : now + " and has no leader";
}

std::string CoreConverges::pending() const {
  std::string text;
  for (NodeId node : ledger_.behind()) {
    text += (text.empty() ? "" : ", ") + name_of(node) + " has executed up to slot " +
            ledger_.how_far(node);
  }
  return text;
}

GoalSubject CoreConverges::pending_subject() const {
  if (ledger_.behind().empty()) return {};
  const NodeId node = ledger_.behind().front();
  return {node, Fact::of(Applied{.slot = ledger_.next_of(node), .client = kNoNode})};
}

}  // namespace ordain::multi_paxos
