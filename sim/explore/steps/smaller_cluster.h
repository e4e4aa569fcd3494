// Smaller clusters on which a list of steps may still fail. A node that takes no step has no part
// in the failure, and with fewer servers a quorum takes fewer messages.
#pragma once

#include <string>
#include <vector>

#include "sim/explore/steps/step.h"
#include "sim/scenario/scenario.h"

namespace ordain::stepwise {

struct SmallerCluster {
  Value tree;
  std::vector<std::vector<NodeId>> kept;  // the choices of nodes that stay, in their new order
  std::string optional_change{};          // a setting that changes only if that saves a step
};

// Returns `quiet`, which has `nodes` nodes in all, with correct clocks. If it has those already,
// returns it with one or two servers fewer, and without idle clients. A scenario with settings for
// single links keeps its nodes. Of independent groups, it returns each one alone.
std::vector<SmallerCluster> smaller_clusters(const Scenario& quiet, const Groups& groups,
                                             uint32_t nodes, const StepList& steps);

// Returns the steps that involve only these nodes, which are numbered from 0 in their order and
// form `groups`.
StepList steps_among(const StepList& steps, const std::vector<NodeId>& kept, const Groups& groups);

// Whether each node takes a step or has a message delivered.
bool involves_every_node(const StepList& steps, uint32_t nodes);

}  // namespace ordain::stepwise
