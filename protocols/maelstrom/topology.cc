#include "protocols/maelstrom/topology.h"

namespace ordain::maelstrom {
namespace {

// The result may include numbers of servers that do not exist.
std::vector<int64_t> neighbour_candidates(Topology topology, int64_t node, int64_t servers) {
  if (topology == Topology::line) return {node - 1, node + 1};
  std::vector<int64_t> out;
  if (topology == Topology::total) {
    for (int64_t other = 0; other < servers; ++other) {
      if (other != node) out.push_back(other);
    }
  } else if (topology == Topology::grid) {
    int64_t side = 1;
    while (side * side < servers) ++side;
    out = {node + side, node - side};
    if (node % side + 1 < side) out.push_back(node + 1);
    if (node % side > 0) out.push_back(node - 1);
  } else {
    const int64_t fanout = topology == Topology::tree4 ? 4 : topology == Topology::tree3 ? 3 : 2;
    if (node > 0) out.push_back((node - 1) / fanout);
    for (int64_t child = 1; child <= fanout; ++child) out.push_back(node * fanout + child);
  }
  return out;
}

}  // namespace

Value topology_map(Topology topology, const Roster& roster) {
  const uint32_t servers = roster.servers;
  Value out = Value::object();
  for (uint32_t node = 0; node < servers; ++node) {
    std::vector<std::string> names;
    for (const int64_t other : neighbour_candidates(topology, node, servers)) {
      if (other < 0 || other >= servers) continue;
      names.push_back(roster.name(NodeId(static_cast<uint32_t>(other))));
    }
    out.set(roster.name(NodeId(node)), Value::strings(names));
  }
  return out;
}

}  // namespace ordain::maelstrom
