// Smaller clusters on which a list of steps may still fail. A node that takes no step has no part
// in the failure, and with fewer servers a quorum takes fewer messages.
#pragma once

#include <vector>

#include "sim/explore/steps/step.h"
#include "sim/scenario/scenario.h"

namespace ordain::stepwise {

struct SmallerCluster {
  Value tree;
  std::vector<std::vector<NodeId>> kept;  // the choices of nodes that stay, in their new order
};

// Returns `quiet`, which has `nodes` nodes in all, with correct clocks. If it has those already,
// returns it with one or two servers fewer, and without idle clients. A scenario with groups, or
// with settings for single links, keeps its nodes.
std::vector<SmallerCluster> smaller_clusters(const Scenario& quiet, uint32_t nodes,
                                             const StepList& steps);

// Returns the steps that involve only these nodes, which are numbered from 0 in their order.
StepList steps_among(const StepList& steps, const std::vector<NodeId>& kept);

}  // namespace ordain::stepwise
