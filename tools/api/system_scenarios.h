// The scenarios that a system's name stands for in a campaign, beyond its main swarm.
#pragma once

#include <string>
#include <vector>

#include "sim/explore/campaign/run_one.h"
#include "sim/scenario/request/request.h"
#include "tools/files/warning_sink.h"

namespace ordain::api {

// `main` was loaded from `word` with `request`. Returns the system's other swarms that fit the
// request, the swarm of its actions, and then the requested mutant's own scenario. All have the
// protocol of `main`, expect a pass, and differ in their tokens. Returns nothing unless the word
// names a system.
std::vector<CampaignScenario> further_scenarios(const Registry& registry, const std::string& word,
                                                const ScenarioRequest& request,
                                                const Scenario& main);

// Names the swarms of each system that the campaign lacks, unless only a mutant rules them out.
Warnings omitted_swarm_warnings(const Registry& registry,
                                const std::vector<CampaignScenario>& campaign,
                                const ScenarioRequest& request, bool has_inputs, bool wants_all);

// Loads the scenario for a value of --seed. A token selects among a system's scenarios.
Scenario load_for_seed(const Registry& registry, const std::string& path, ScenarioRequest request,
                       const std::vector<std::string>& inputs, const std::string& seed);

}  // namespace ordain::api
