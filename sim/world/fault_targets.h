// Finds the nodes for which a fault's targets stand in a world. Nothing here changes the world.
#pragma once

#include "sim/fault/targets.h"

namespace ordain {

class World;

// Returns the view of the group in which the target is chosen.
const ClusterView& view_for_target(const World& world, const Target& target, StrikeId id,
                                   NodeId reporter);
// Returns the target's nodes, with all others of their machines.
std::vector<NodeId> nodes_of_target(const World& world, const Target& target, StrikeId id,
                                    NodeId reporter, uint64_t set = kFirstSet);
// Returns the fault with named targets, and a partition with its sides.
Action with_sampled_targets(const World& world, const Action& action, StrikeId id, NodeId reporter);
// Returns false for a partition, hold or link fault that has no node at one of its ends.
bool reaches_a_link(const World& world, const Action& drawn);

}  // namespace ordain
