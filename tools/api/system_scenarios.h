// The scenarios that a system's name stands for in a campaign, beyond its main swarm.
#pragma once

#include <string>
#include <vector>

#include "sim/explore/campaign/campaign.h"
#include "sim/scenario/request/request.h"
#include "tools/files/warnings.h"

namespace ordain::api {

// Returns the protocol of which `word` names the whole system, or null.
const Protocol* whole_system_called(const Registry& registry, const std::string& word);

inline bool changes_scenario(const ScenarioRequest& request) {
  return !request.settings.empty() || !request.mutants.empty() || !request.faults.empty();
}

// `main` was loaded from `word` with `request`, and with --input if `has_inputs`. Returns the
// system's other swarms, including that of its actions: first those that the request fits, and then
// the rest as they are written. The requested mutant's own scenario comes last. All have the
// system's protocol and expect a pass. Returns nothing unless the word names a system.
std::vector<CampaignScenario> further_scenarios(const Registry& registry, const std::string& word,
                                                const ScenarioRequest& request,
                                                const Scenario& main, bool has_inputs = false,
                                                const Warn& warn = ignore_warning);

// Loads the scenario for a value of --seed. A token selects among a system's scenarios.
Scenario load_for_seed(const Registry& registry, const std::string& path, ScenarioRequest request,
                       const std::vector<std::string>& inputs, const std::string& seed,
                       const Warn& warn);

}  // namespace ordain::api
