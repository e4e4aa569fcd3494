#include "sim/net/reachability.h"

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

// Counts the servers of a group, or of the cluster, as one of them sees them.
struct ServersInView {
  size_t all = 0, up = 0, linked = 0, linked_and_up = 0;

  void add(bool is_linked, bool is_up) {
    ++all;
    up += is_up ? 1 : 0;
    linked += is_linked ? 1 : 0;
    linked_and_up += is_linked && is_up ? 1 : 0;
  }
  bool lacks_majority() const { return 2 * (2 * up > all ? linked_and_up : linked) <= all; }
};

}  // namespace

std::vector<NodeId> partitioned_servers(const Cuts& cuts, const Groups& groups,
                                        const NodeSet& down) {
  std::vector<NodeId> out;
  if (!cuts.any()) return out;
  const std::vector<NodeId> servers = groups.servers();
  for (const NodeId node : servers) {
    const std::vector<uint64_t> lost = unreachable_from(node, cuts.in_force());
    const Group& own = groups[groups.of(node)];
    ServersInView cluster, group;
    for (const NodeId other : servers) {
      const bool is_lost = other != node && (lost[other.value / 64] >> (other.value % 64) & 1) != 0;
      const bool is_up = other == node || !down.contains(other);
      cluster.add(!is_lost, is_up);
      if (own.has(other)) group.add(!is_lost, is_up);
    }
    if (cluster.lacks_majority() || group.lacks_majority()) out.push_back(node);
  }
  return out;
}

}  // namespace ordain
