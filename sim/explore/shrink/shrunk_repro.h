// Writes a shrunk run as a repro, with its origin, its sizes and its steps.
#pragma once

#include "sim/explore/shrink/explain.h"

namespace ordain::shrinking {

// Returns the "from" or the "original" of a repro that has been shrunk before, or null.
const Value* known_origin(const Scenario& failing, const char* key);

bool has_program_clients(const Scenario& scenario, const Registry& registry);

// `result` is the run of `tree`.
Value shrunk_repro(const Scenario& failing, Value tree, const RunResult& result,
                   const Registry& registry, const ShrinkOutcome& outcome,
                   const Explanation& explanation);

// Stores the run that `outcome` was shrunk from in its repros. If `failing` is shrunk already, that
// is the run that it holds, if any.
void keep_first_run(const Scenario& failing, ShrinkOutcome& outcome);

}  // namespace ordain::shrinking
