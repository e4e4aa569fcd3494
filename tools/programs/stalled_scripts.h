// Finds the Python lines at which threads stall or switch, because the runner sees only the
// interpreter's code.
#pragma once

#include <ordain/fuzz.h>

#include <vector>

#include "sim/scenario/prepared_run.h"

namespace ordain::programs {

// Repeats the shrunk run up to each of its last few stalls and handovers, and returns the Python
// stacks there. Returns nothing if py-spy is not installed. Throws Interrupted.
std::vector<api::NodeExcerpt> stalled_scripts(PreparedRun prepared, const NumberedSteps& steps,
                                              const Warn& warn);

}  // namespace ordain::programs
