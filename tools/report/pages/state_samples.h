// The servers' states around the important steps of a run, which state.js draws side by side.
#pragma once

#include <ordain/run.h>

#include <string>

namespace ordain::report {

// Repeats the run, and returns a JSON object of at most about 400 KB. It has the names of the
// `nodes`, and `samples` in the order of time. A sample follows one step: `at` is that step's first
// event and time, `next` the event after it, and `changes` has [node, is up, delta] for each node
// that has changed since the sample before (text_delta.h). A state that is too large is null.
// Returns "" if no samples fit. Requires run.record. Throws Interrupted.
std::string state_samples(const PreparedRun& prepared, const api::RunOutcome& run,
                          const NumberedSteps& steps, const api::Control& control);

// Returns whether the servers run a program that answers when it is asked for its variables.
bool shows_variables(const PreparedRun& prepared);

}  // namespace ordain::report
