// The changes of shards and groups as the actions of a story.
#pragma once

#include <vector>

#include "sim/scenario/actions.h"

namespace ordain::sharded_store {

void add_operator_actions(Protocol& protocol);

std::vector<Problem> story_problems(const ClusterPlan& plan);

}  // namespace ordain::sharded_store
