// Gives a run the rules of its test, and turns the run's verdict into a finding.
#pragma once

#include <string>

#include "sim/explore/campaign/watched_run.h"
#include "tools/programs/grader/finding.h"

namespace ordain::grader {

Scenario with_event_limit(const Grading& grading, const LabTest& test);
Scenario with_bounds(const Grading& grading, const LabTest& test, const Scenario& scenario);

bool misses_bound(const WatchedRun& run);
bool fails_at_start(const WatchedRun& run);

// Requires that the meter was reset before the run.
Finding finding_of(const Grading& grading, const LabTest& test, const WatchedRun& run,
                   bool is_driver_broken);

// Adds the scenario of the failing run, or removes all details if students must not see that run.
Finding with_example(const Grading& grading, const LabTest& test, Finding finding,
                     bool has_hidden_seed, std::string example);

}  // namespace ordain::grader
