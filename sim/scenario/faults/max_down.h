// Reads "max_down": how many servers of a group may be down or recovering at once.
//
//   "max_down": 1
//   "max_down": {"nodes": "minority", "recovering_until": "recovered", "recovering_for": "200ms"}
#pragma once

#include "sim/scenario/scenario.h"

namespace ordain {

Value max_down_schema();

// Requires that the protocols of all groups are registered.
MaxDown read_max_down(const At& at, const std::vector<ScenarioGroup>& groups,
                      const Registry& registry, Reading& reading);

}  // namespace ordain
