// The rules for a system's scenarios, which a campaign searches and reports as one.
//
// The swarms take turns by blocks, and with `until_failure` a violation or a run that is too slow
// ends all of them. A mutant's own scenario runs last, and only until the system has a violation.
// Shards and `merge` keep this order, so they reach the same result as one machine.
#pragma once

#include <vector>

#include "sim/explore/campaign/campaign.h"

namespace ordain {

// The indexes of a main scenario and of those that belong to it.
struct SystemRange {
  size_t first = 0, end = 0;
  size_t size() const { return end - first; }
};
SystemRange system_range(const std::vector<CampaignScenario>& scenarios, size_t member);
std::vector<SystemRange> system_ranges(const std::vector<CampaignScenario>& scenarios);

// Returns a scenario's runs if the main one has `main_runs`. Saved shard reports depend on it.
uint64_t runs_of_role(ScenarioRole role, uint64_t main_runs);

inline bool stops_at_violation(ScenarioRole role, const CampaignOptions& options) {
  return options.until_failure || role == ScenarioRole::mutant_scenario;
}

// Whether the outcome ends those scenarios of its system that stop at a violation.
bool ends_system(const ScenarioOutcome& outcome, const CampaignOptions& options);

// Marks the failures that an earlier scenario of the system has too, and drops the objections that
// only follow from a search that ended early.
void settle_systems(const std::vector<CampaignScenario>& scenarios, CampaignOutcome& outcome);

// Makes the outcome undecided, unless it has a failure, which needs no further runs to be true.
void object_to_pass(ScenarioOutcome& outcome, const VerdictReason& reason);

// Removes the scenarios that finished no run, except main ones. Such a swarm is an objection,
// unless a failure or an interrupt has ended its system's search.
void drop_unused_scenarios(std::vector<CampaignScenario>& scenarios, CampaignOutcome& outcome);

}  // namespace ordain
