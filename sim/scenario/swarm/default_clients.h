// The clients of a scenario that asks for the default swarm and names none.
#pragma once

#include "sim/scenario/scenario.h"

namespace ordain::default_swarm {

// Without clients, most protocols would do nothing, and so pass whatever the faults are.
void add_clients(Value& tree, const Registry& registry);

// `cast` is that of the scenario.
std::vector<NodeId> diskless_clients(const Scenario& scenario, const Cast& cast);

}  // namespace ordain::default_swarm
