// Shows what the servers of a stuck cluster were doing when its run ended.
#pragma once

#include <ordain/fuzz.h>

#include <vector>

#include "sim/scenario/prepared_run.h"

namespace ordain::programs {

// Repeats the run with new processes, if its failure is a cluster that has stopped working. Returns
// each server's last errors, the stacks of its threads, and its last and most frequent log lines.
// Throws Interrupted.
std::vector<api::NodeExcerpt> last_states(PreparedRun prepared, const api::SavedFailure& saved,
                                          const api::Control& control);

}  // namespace ordain::programs
