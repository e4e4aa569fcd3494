// What faults, triggers and stories may ask about the nodes.
#include "sim/fault/node_condition.h"
#include "sim/world/killed_node.h"
#include "sim/world/world.h"

namespace ordain {

NodeRoles World::roles(NodeId node) const {
  return {node,        group(node),     groups().is_server(node),
          is_up(node), is_paused(node), leaders_.leads(group(node), node)};
}

NodeCondition World::condition(NodeId node) const {
  NodeCondition out{roles(node)};
  out.has_power = out.is_up || has_power(population_.status(node), disks_.of(node));
  out.has_disk = disks_.of(node) != nullptr;
  out.is_slow = active_.affects(LayerKind::slow, node);
  out.has_frozen_clock = active_.affects(LayerKind::freeze, node);
  out.is_faulty = is_faulty(node);
  return out;
}

// The world as one of its groups sees it, or all of them together.
const ClusterView& World::view(uint16_t group, NodeId reporter) const {
  ClusterView& out = view_;
  out.nodes = population_.size();
  for (auto* nodes : {&out.everybody, &out.servers, &out.clients, &out.leaders}) nodes->clear();
  out.leader = kNoNode;
  out.leader_share = {};
  for (uint16_t g = 0; g < groups().size(); ++g) {
    const Group& members = groups()[g];
    for (uint32_t i = 0; i < members.own_servers(); ++i) {
      out.everybody.push_back(NodeId(members.first + i));
      if (group == g || group == kAnyGroup) out.servers.push_back(out.everybody.back());
    }
    if (group != g && group != kAnyGroup) continue;
    for (uint32_t i = 0; i < members.clients; ++i) {
      const NodeId client(members.first + members.own_servers() + i);
      if (is_up(client)) out.clients.push_back(client);
    }
  }
  if (group != kAnyGroup) leaders_.describe(group, out);
  out.reporter = reporter;
  if (!groups().hosts().empty()) out.groups = env_.groups.get();
  for (auto* flags : {&out.up, &out.paused, &out.writing}) flags->resize(out.nodes);
  for (uint32_t i = 0; i < out.nodes; ++i) {
    out.up[i] = is_up(NodeId(i)) ? 1 : 0;
    out.paused[i] = is_paused(NodeId(i)) ? 1 : 0;
    const NodeDisk* unit = disks_.of(NodeId(i));
    out.writing[i] = unit != nullptr && unit->disk.writing() ? 1 : 0;
  }
  return out;
}

}  // namespace ordain
