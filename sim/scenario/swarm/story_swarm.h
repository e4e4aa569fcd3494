// Decides which runs of a story a swarm disturbs. In those the story is only a workload, which the
// scenario's key "disturbed" records. The others run as if the scenario had no swarm.
#pragma once

#include "sim/scenario/scenario.h"

namespace ordain {

// The default seed, 1, has the swarm, and a campaign's second run already lacks it.
inline bool is_undisturbed_seed(uint64_t seed) { return seed % 4 == 2; }

// Returns false for a story of faults alone, and under the rules of an old engine.
bool can_be_workload(const Scenario& scenario);

// Does what "disturbed": true does. It has no effect unless can_be_workload().
void make_workload(Scenario& scenario, const Registry& registry);

// Turns `sample`, which has the seed and the sampled ranges of `scenario`, into one of the two
// kinds of run. Doing that again changes nothing.
void decide_disturbance(Scenario& sample, const Scenario& scenario, const Registry& registry);

// Gives every seed the kinds of fault that were named. Only a search adds undisturbed runs to
// those.
void disturb_every_seed(Scenario& scenario, const Registry& registry);

// Moves the limits that the default swarm has added to `written` into a range of that swarm, so
// that a run without the swarm lacks them too.
void confine_default_limits(Value& expanded, const Value& written);

}  // namespace ordain
