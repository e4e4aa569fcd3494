// Reads, writes and changes of the ring as the actions of a story.
#pragma once

#include <vector>

#include "sim/scenario/actions.h"

namespace ordain::ring_store {

void add_actions(Protocol& protocol);

std::vector<Problem> story_problems(const ClusterPlan& plan);

}  // namespace ordain::ring_store
