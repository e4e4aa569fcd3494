// Builds the world of a run from its spec.
#pragma once

#include "sim/run/run_spec.h"
#include "sim/world/world.h"

namespace ordain {

// Samples the swarm into `swarm`, and the rules that only some runs have. `strategy` may be null.
World make_run_world(const RunSpec& spec, uint64_t seed, Strategy* strategy, SwarmDraw& swarm);

}  // namespace ordain
