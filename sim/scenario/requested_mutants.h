// Applies --mutant to a scenario.
#pragma once

#include <string>

#include "sim/scenario/scenario.h"

namespace ordain {

// Enables the mutant, given by its full or short name, in every group whose protocol has it.
// Throws InputError.
Scenario with_named_mutant(const Scenario& scenario, const std::string& word,
                           const Registry& registry);

}  // namespace ordain
