// Each declared message, timer, fact, record and probe must occur in some run of a system's whole
// campaign, unless its protocol has turned `strict_campaigns` off.
//
// A campaign is whole if it has all of the system's swarms unchanged, each with at least its
// default number of runs, under the default strategy. Any other campaign only lists what it missed.
#pragma once

#include <vector>

#include "sim/explore/campaign/campaign.h"

namespace ordain {

// Lists the declared facts that no run has reported, with a count of 0. Then adds an objection to
// the main scenario of each system that breaks the rule. `scenarios` must include unused ones.
void check_coverage(const std::vector<CampaignScenario>& scenarios, const Registry& registry,
                    CampaignOutcome& outcome, const std::string& strategy);

}  // namespace ordain
