// The clients of a scenario that asks for the default swarm and names none.
#pragma once

#include "sim/scenario/scenario.h"

namespace ordain::default_swarm {

// Without clients, most protocols would do nothing, and so pass whatever the faults are.
void add_clients(Value& tree, const Registry& registry);

}  // namespace ordain::default_swarm
