// The shortest useful scenario and story of any protocol.
#pragma once

#include "sim/scenario/protocol.h"
#include "sim/scenario/value.h"

namespace ordain {

// Returns a scenario with the protocol's name, a small cluster, the default swarm, and clients if
// the protocol has a workload.
Value starter_scenario(const Protocol& protocol);

// Returns the text of the swarm that draws stories of the protocol's actions, or "" if it has none.
std::string action_swarm(const Protocol& protocol, const Registry& registry);

// Returns the text of a story with a crash, made from the examples of the protocol's actions.
// Returns "" if the protocol has no action.
std::string starter_story(const Protocol& protocol);

}  // namespace ordain
