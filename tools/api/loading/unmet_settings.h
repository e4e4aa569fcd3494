// Refuses a command's options that the scenario would override or ignore.
#pragma once

#include <functional>
#include <string>

#include "sim/scenario/request/request.h"
#include "tools/files/warnings.h"

namespace ordain {

// Returns whether a scenario loads with the request.
using RequestTrial = std::function<bool(const ScenarioRequest&)>;

// Throws InputError. `scenario` was loaded with `request`.
void refuse_unmet_settings(const Scenario& scenario, const ScenarioRequest& request,
                           const Registry& registry);

// The settings have replaced the main swarm of the system `word` by the generated `plain`.
Warning plain_scenario_warning(const std::string& word, const Scenario& plain,
                               const ScenarioRequest& request, const Registry& registry,
                               const RequestTrial& fits_swarm, const RequestTrial& fits_plain);

}  // namespace ordain
