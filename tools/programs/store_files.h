// Writes history.edn and results.edn, in the shapes that Maelstrom's store has.
#pragma once

#include <vector>

#include "tools/programs/harness_run.h"

namespace ordain::programs {

// Streams the operations, with a nemesis entry for each of `faults`. If the test has not passed so
// far, a last entry tells `ordain check` why.
void write_history_file(const Registry& registry, const api::RunOutcome& run,
                        const std::vector<TraceEvent>& faults, ResultsFolder& results);

// Writes results.edn and the run's page. Call it once the test's conclusion is final.
void write_verdict(TestRun& test, ResultsFolder& results);

}  // namespace ordain::programs
