// A run at a slower time scale needs more time, but no more operations. Clients with a fixed pace
// and no limit would issue hundreds of times as many, so the default swarm pauses them for most of
// such a run. In all, they are active for as long as in a usual run.
#pragma once

#include "sim/scenario/scenario.h"

namespace ordain::default_swarm {

// If the clients need it, adds the pauses to the `settings` that turn `usual` into `slow`, and
// adapts the default `rules` of that scale. Requires that the protocol tolerates pauses of clients.
void pace_clients(const Scenario& usual, const Scenario& slow, const Registry& registry,
                  Value& rules, Value& settings);

}  // namespace ordain::default_swarm
