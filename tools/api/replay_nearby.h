// Schedules that differ a little from a saved one, and may expose a bug that a change only moved.
#pragma once

#include <string>
#include <vector>

#include "sim/scenario/scenario.h"

namespace ordain::api {

// Returns `count` different schedules, the nearest first, each as values of --set. All but a
// program's differ only in their seeds. `missed` has the positions of the faults that did not
// occur.
std::vector<std::vector<std::string>> nearby_schedules(const Scenario& repro, bool of_programs,
                                                       const std::vector<uint32_t>& missed,
                                                       size_t count);

// Returns the settings for a longer run of the repro, with all its operations and without its fault
// rules and overrides.
std::vector<std::string> calm_schedule(const Scenario& repro);

}  // namespace ordain::api
