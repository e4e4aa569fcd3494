// A campaign that an earlier engine began continues with the scenarios in its file's header, so no
// newer default or swarm reaches it. The command only has to be the one that began it.
#pragma once

#include <optional>
#include <vector>

#include "sim/explore/campaign/campaign_header.h"

namespace ordain::api {

// `typed` are the scenarios that the command stands for today. Returns nothing if `file`, whose
// header is `saved`, belongs to another command. Throws InputError.
std::optional<std::vector<CampaignScenario>> saved_scenarios(
    const Registry& registry, const std::string& file, const SavedCampaign& saved,
    const std::vector<CampaignScenario>& typed);

}  // namespace ordain::api
