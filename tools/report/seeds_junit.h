// The runs of `ordain run` as a JUnit test suite, with a test case for each property.
#pragma once

#include <ordain/run.h>

#include <functional>
#include <string>

#include "sim/explore/campaign/junit.h"

namespace ordain::report {

// Returns the command that repeats a seed's run.
using SeedCommand = std::function<std::string(uint64_t seed)>;

// The suite has a failure exactly if the runs did not pass. An undecided run is a failure too, so
// that a CI system does not show it as a pass.
JunitSuite junit_suite(const Scenario& scenario, const api::SeedsOutcome& outcome,
                       const SeedCommand& command);
JunitSuite junit_suite(const api::RunOutcome& run, const SeedCommand& command);

}  // namespace ordain::report
