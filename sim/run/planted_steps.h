// Where a planted bug acted: the steps of a run that would have gone otherwise without it.
#pragma once

#include <vector>

#include "sim/run/run.h"

namespace ordain {

// Each step is made twice from the same state, with the bug and without: what happens may differ,
// or what the node at work then knows, waits for or has on its disk. Where no node knows of that
// yet (a record that was not written), the step counts, too, in which one first does (it restarts).
// `correct` is the same specification without the bug; `until` ends the search.
std::vector<PlantedStep> planted_steps(const RunSpec& spec, const RunSpec& correct, uint64_t seed,
                                       Time until);

}  // namespace ordain
