// Applies --mutant to a scenario, and checks the conditions of mutants.
#pragma once

#include <string>

#include "sim/scenario/scenario.h"

namespace ordain {

// Enables the mutant, given by its full or short name, in every group whose protocol has it.
// Throws InputError.
Scenario with_named_mutant(const Scenario& scenario, const std::string& word,
                           const Registry& registry);

// Returns the problem if the plan does not meet the mutant's conditions.
std::optional<Problem> why_hidden(const MutantEntry& mutant, const ClusterPlan& plan);
// Throws InputError for such a mutant in a story. The loader checks only other scenarios.
void require_armed_story(const Scenario& scenario, const Registry& registry);

}  // namespace ordain
