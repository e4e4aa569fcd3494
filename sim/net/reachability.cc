#include "sim/net/reachability.h"

#include <algorithm>

namespace ordain {
namespace {

// Returns the other ends of the node's links that a partition cuts in either direction, as the
// words of a NodeSet. Requires a cut.
std::vector<uint64_t> unreachable_from(NodeId node, const std::vector<Cut>& cuts) {
  std::vector<uint64_t> out(cuts.front().from.words().size());
  const auto add = [&](const NodeSet& ends) {
    for (size_t i = 0; i < out.size(); ++i) out[i] |= ends.words()[i];
  };
  for (const Cut& cut : cuts) {
    if (cut.mode != CutMode::drop) continue;
    if (cut.from.contains(node)) add(cut.to);
    if (cut.to.contains(node)) add(cut.from);
  }
  return out;
}

}  // namespace

std::vector<NodeId> partitioned_servers(const Cuts& cuts, const Groups& groups) {
  std::vector<NodeId> out;
  if (!cuts.any()) return out;
  const std::vector<NodeId> servers = groups.servers();
  for (const NodeId node : servers) {
    const std::vector<uint64_t> lost = unreachable_from(node, cuts.in_force());
    const Group& own = groups[groups.of(node)];
    int64_t margin = 0, margin_in_group = 0;  // the servers that it reaches, minus the others
    for (const NodeId other : servers) {
      const bool is_lost = other != node && (lost[other.value / 64] >> (other.value % 64) & 1) != 0;
      const int sign = is_lost ? -1 : 1;
      margin += sign;
      if (own.has(other)) margin_in_group += sign;
    }
    if (std::min(margin, margin_in_group) <= 0) out.push_back(node);
  }
  return out;
}

}  // namespace ordain
