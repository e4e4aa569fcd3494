// Puts a run's counts of faults, and what its seed sampled, into words.
#pragma once

#include <string>

#include "sim/run/run.h"
#include "sim/scenario/scenario.h"

namespace ordain::cli {

// Returns "1 crash of 3 nodes, 3 lost messages", or "" if no fault had an effect. It leaves out
// repairs, such as restarts. The brief form names at most seven kinds.
std::string faults_text(const RunResult& result, bool is_brief = false);

// Returns the words for the entries of the JSON member "swarm".
std::string sampled_text(const Scenario& scenario, const RunResult& result);
// Returns a sentence on the sampled settings that a reader would not expect, or "". A single server
// is one. A user who `has_options` takes the rest of the configuration for the default.
std::string sampled_heading(const Scenario& scenario, bool has_options);

bool has_switched_threads(const RunResult& result);

}  // namespace ordain::cli
