#include "protocols/raft/properties/progress_goals.h"

#include <algorithm>

#include "protocols/raft/tell.h"

namespace ordain::raft {

void LeaderElectedInCore::on_lifecycle(NodeId node, Lifecycle, const FactEvent&, Report&) {
  servers_[node].leads = {};
}

LeaderElectedInCore::Leaders::Standing LeaderElectedInCore::of_core() const {
  return servers_.of_core([&](NodeId node) { return members_.has(node); });
}

std::string LeaderElectedInCore::pending() const {
  if (reached()) return "";
  const auto core = of_core();
  const std::string now =
      "the healthy quorum has reached term " + std::to_string(core.reached.value_or(0));
  if (core.leads) return now + " but its leader is still in term " + std::to_string(*core.leads);
  const std::string refused = refused_.fact.type == nullptr ? "" : tell(refused_);
  return now + " and has no leader" +
         (refused.empty() ? "" : "; most recently, " + name_of(refused_.node) + " " + refused);
}

void CoreConverges::on(const BackedOff& back, const FactEvent& at, Report&) {
  Search& search = search_[back.follower];
  search = {at.node, back.next_index, search.times + 1};
}

void CoreConverges::applied(NodeId server, uint64_t index) {
  ledger_.decided(index);
  ledger_.stands_at(server, index);
}

// A leader that meets a log which is not its own looks further back until both agree.
std::string CoreConverges::why_behind(NodeId server) const {
  const Search its =
      server.value < search_.values().size() ? search_.values()[server.value] : Search{};
  if (its.times == 0) return "no leader has retried after a rejection since healing";
  return name_of(its.leader) + " has retried after a rejection " + std::to_string(its.times) +
         (its.times == 1 ? " time" : " times") + " since healing, most recently from index " +
         std::to_string(its.next_index);
}

void CoreConverges::on_heal(const std::vector<NodeId>& core) {
  ledger_.heal(core);
  search_ = {};
}

bool CoreConverges::reached() const {
  return std::none_of(ledger_.behind().begin(), ledger_.behind().end(),
                      [&](NodeId node) { return members_.has(node); });
}

std::string CoreConverges::pending() const {
  std::string text;
  for (NodeId node : ledger_.behind()) {
    if (!members_.has(node)) continue;
    text += (text.empty() ? "" : ", ") + name_of(node) + " has applied up to index " +
            ledger_.how_far(node) + " (" + why_behind(node) + ")";
  }
  return text;
}

GoalSubject CoreConverges::pending_subject() const {
  for (const NodeId node : ledger_.behind()) {
    if (members_.has(node)) return {node, Fact::of(Committed{ledger_.next_of(node)})};
  }
  return {};
}

}  // namespace ordain::raft
