// The rows and members of a campaign's report that concern a system as a whole.
#pragma once

#include <string>

#include "sim/explore/campaign/campaign.h"
#include "tools/cli/terminal.h"

namespace ordain::cli {

// Names each scenario whose single run has not passed, with its command.
std::string unexpected_scenario_rows(const CampaignOutcome& outcome, const Palette& palette);
std::string single_runs_row(const CampaignOutcome& outcome, const Palette& palette);
void write_single_runs(JsonWriter& out, const CampaignOutcome& outcome);

// Says what to do if the system of this main scenario has missed its required coverage.
std::string coverage_hint_row(const ScenarioOutcome& main, const Palette& palette);

// Says so if the system's swarms passed many runs with only one number of servers.
std::string one_size_row(const std::vector<CampaignScenario>& scenarios,
                         const CampaignOutcome& outcome, size_t main, const Palette& palette);

}  // namespace ordain::cli
