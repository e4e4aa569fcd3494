// Warns of a command's settings that the scenario overrides or ignores, or that replace it.
#pragma once

#include <functional>
#include <string>

#include "sim/scenario/request.h"

namespace ordain {

// `scenario` was loaded with `request`.
void warn_of_unmet_settings(const Scenario& scenario, const ScenarioRequest& request,
                            const Registry& registry);
// Call this after a run without messages.
void warn_of_idle_network(const Scenario& scenario, const ScenarioRequest& request,
                          const Registry& registry);

// The settings have replaced the main swarm of the system `word` by the generated `plain`.
// `fits_swarm` returns whether that swarm loads with a request.
void warn_of_plain_scenario(const std::string& word, const Scenario& plain,
                            const ScenarioRequest& request, const Registry& registry,
                            const std::function<bool(const ScenarioRequest&)>& fits_swarm);

}  // namespace ordain
