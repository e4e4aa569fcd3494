// Predicts one of the swarm's draws (swarm_ranges.h) without reading the scenario again.
#pragma once

#include <cstdint>
#include <optional>

#include "sim/scenario/scenario.h"

namespace ordain {

// Returns the "/nodes" of the seed's first draw, which is the run's unless that draw is invalid.
// Returns nothing if the swarm does not vary it, or if the range has its own chance: that states
// each size's share, which no strategy may change.
std::optional<uint64_t> drawn_nodes(const Scenario& scenario, uint64_t seed);

}  // namespace ordain
