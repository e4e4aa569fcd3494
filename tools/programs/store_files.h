// Writes history.edn and results.edn, in the shapes that Maelstrom's store has.
#pragma once

#include <vector>

#include "tools/programs/harness_run.h"

namespace ordain::programs {

// Streams the operations, with a nemesis entry for each of `faults`. If the test has not passed for
// a reason that the operations may not show, a last entry tells `ordain check` so.
void write_history_file(const Registry& registry, const api::RunOutcome& run,
                        const std::vector<TraceEvent>& faults, ResultsFolder& results);

// Call it once the test's status is final.
void write_results_file(const TestRun& test, ResultsFolder& results);

}  // namespace ordain::programs
