// The workloads' operations as the actions of stories.
#pragma once

#include "protocols/maelstrom/config.h"
#include "protocols/maelstrom/datum.h"
#include "sim/check/named_call.h"
#include "sim/scenario/protocol.h"

namespace ordain::maelstrom {

// The argument of each action is the check::NamedCall to invoke. That of a poll has its log as key.
ActionList workload_actions(Workload workload);

// Refuses the entries for which a checker or an expectation could accuse a correct program.
std::vector<Problem> check_story(const ClusterPlan& plan, Workload workload);

}  // namespace ordain::maelstrom
