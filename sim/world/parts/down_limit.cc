#include "sim/world/parts/down_limit.h"

#include <algorithm>

namespace ordain::detail {

DownLimit::DownLimit(MaxDown limit, uint32_t nodes) : limit_(std::move(limit)) {
  if (limit_.nodes != MaxDown::kUnlimited || !limit_.recovering_until.empty())
    recovered_at_.resize(nodes);
}

const FactType* DownLimit::recovery_fact(uint16_t group) const {
  return group < limit_.recovering_until.size() ? limit_.recovering_until[group] : nullptr;
}

void DownLimit::note_restart(uint16_t group, NodeId node, Time now) {
  if (recovered_at_.empty()) return;
  recovered_at_[node.value] =
      recovery_fact(group) != nullptr ? Time::max() : now + limit_.recovering_for;
}

void DownLimit::note_fact(uint16_t group, NodeId node, const Fact& fact, Time now) {
  if (fact.type->tag == limit_.recovering_until.at(group)->tag)
    recovered_at_[node.value] = now + limit_.recovering_for;
}

// Healing stops a damaged server, so it keeps counting unless a fact says that it has recovered.
bool DownLimit::is_recovering(uint16_t group, NodeId node, bool is_damaged, Time now) const {
  if (recovered_at_.empty()) return false;
  return recovered_at_[node.value] > now || (is_damaged && recovery_fact(group) == nullptr);
}

uint32_t DownLimit::room(const Group& group, const IsUnavailable& is_unavailable) const {
  if (limit_.nodes == MaxDown::kUnlimited) return MaxDown::kUnlimited;
  const uint32_t servers = group.own_servers();
  uint32_t out = limit_.nodes;
  if (out == MaxDown::kMinority) out = servers == 0 ? 0 : (servers - 1) / 2;
  for (uint32_t i = 0; i < servers && out > 0; ++i) {
    if (is_unavailable(NodeId(group.first + i))) --out;
  }
  return out;
}

// A machine stops whole or not at all. Each injection of a rule starts at another target, so that
// the same ones are not always spared.
std::vector<NodeId> DownLimit::admit(const std::vector<NodeId>& targets, StrikeId id,
                                     const Groups& groups, const IsUnavailable& is_unavailable) {
  if (recovered_at_.empty()) return targets;
  std::vector<uint32_t> left(groups.size());
  for (uint16_t g = 0; g < groups.size(); ++g) left[g] = room(groups[g], is_unavailable);
  const auto counts = [&](NodeId node) { return groups.is_server(node) && !is_unavailable(node); };
  const auto is_blocked = [&](NodeId node) { return counts(node) && left[groups.of(node)] == 0; };
  std::vector<NodeId> out;
  for (size_t i = 0; i < targets.size(); ++i) {
    const NodeId first = targets[(i + id.strike) % targets.size()];
    if (groups.first_on_host(first) != first) continue;
    const std::vector<NodeId> machine = groups.whole_hosts({first});
    if (std::any_of(machine.begin(), machine.end(), is_blocked)) {
      limited_rules_.insert(id.rule);
      continue;
    }
    for (const NodeId node : machine) {
      if (counts(node)) --left[groups.of(node)];
      out.push_back(node);
    }
  }
  std::sort(out.begin(), out.end());
  return out;
}

}  // namespace ordain::detail
