// A campaign of a system's name first runs each of the system's other scenarios once, as `run`
// would. These runs are cheap and depend on no option, so no file saves them. A resumed campaign
// repeats them, and shards leave them to `merge`.
#pragma once

#include <ordain/control.h>

#include <string>
#include <vector>

#include "sim/explore/campaign/campaign.h"

namespace ordain::api {

// Throws InputError if the folder or a swarm of one of the campaign's systems is missing.
void require_system_files(const Registry& registry, const std::vector<CampaignScenario>& campaign);

// Returns the runs that ended before any stop. Throws InputError.
std::vector<ordain::detail::SingleRun> run_single_scenarios(
    const Registry& registry, const std::vector<CampaignScenario>& campaign, WorkerLimits limits,
    const Control& control);

}  // namespace ordain::api
