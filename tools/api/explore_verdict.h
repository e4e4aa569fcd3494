// Decides what a finished exploration has shown.
#pragma once

#include <ordain/explore.h>

namespace ordain::api {

// Returns null unless a protocol runs a job and the scenario does not expect it to be blocked. The
// job's goal need not be among the selected properties.
std::shared_ptr<const JobGoal> awaited_job(const Registry& registry, const Scenario& scenario);

// Returns why finding no violation proves nothing, or "" if it proves the properties within the
// bounds. The depth is one of those bounds; the limit of states is not.
std::string why_undecided(const Scenario& scenario, const ExploreResult& result);

Conclusion conclude_search(const Scenario& scenario, const ExploreResult& result,
                           const std::vector<Counterexample>& found);

}  // namespace ordain::api
