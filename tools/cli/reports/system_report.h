// The rows and members of a campaign's report that concern a system as a whole.
#pragma once

#include <string>

#include "sim/explore/campaign/campaign.h"
#include "tools/cli/document_text.h"

namespace ordain::cli {

// Names each scenario whose single run has not passed, with its command.
Blocks unexpected_scenario_rows(const CampaignOutcome& outcome);
Blocks single_runs_row(const CampaignOutcome& outcome);
void write_single_runs(JsonWriter& out, const CampaignOutcome& outcome);

// Says what to do if the system of this main scenario has missed its required coverage.
Blocks coverage_hint_row(const ScenarioOutcome& main);

// Says so if the system's swarms passed many runs with only one number of servers.
Blocks one_size_row(const std::vector<CampaignScenario>& scenarios, const CampaignOutcome& outcome,
                    size_t main);

}  // namespace ordain::cli
