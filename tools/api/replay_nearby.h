// Schedules that differ a little from a saved one, and may expose a bug that a change only moved.
#pragma once

#include <string>
#include <vector>

#include "sim/scenario/scenario.h"

namespace ordain::api {

// Returns schedules with moved faults or other seeds, the nearest first, each as values of --set.
// `missed` has the positions of the faults that did not occur.
std::vector<std::vector<std::string>> nearby_schedules(const Scenario& repro,
                                                       const std::vector<uint32_t>& missed);

// Returns the settings for a longer run of the repro, with all its operations and without its fault
// rules and overrides.
std::vector<std::string> calm_schedule(const Scenario& repro);

}  // namespace ordain::api
