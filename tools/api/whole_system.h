// What a campaign does only if it has all of a system's swarms, unchanged: it first runs each of
// the system's other scenarios once, as `run` would. These runs are cheap and depend on no option,
// so no file saves them. A resumed campaign repeats them, and shards leave them to `merge`.
#pragma once

#include <ordain/control.h>

#include <string>
#include <vector>

#include "sim/explore/campaign/campaign.h"
#include "sim/scenario/request/request.h"

namespace ordain::api {

// Returns whether `word` is a system's name, none of its swarms' files is missing, and the request
// changes nothing.
bool names_whole_system(const Registry& registry, const std::string& word,
                        const ScenarioRequest& request);

// Returns the runs that ended before any stop. Throws InputError.
std::vector<ordain::detail::SingleRun> run_single_scenarios(
    const Registry& registry, const std::vector<CampaignScenario>& campaign, WorkerLimits limits,
    const Control& control);

}  // namespace ordain::api
