// What a seed has sampled, in words for people. Only reports need them, so a run keeps their parts.
#pragma once

#include <string>
#include <vector>

#include "sim/scenario/scenario.h"

namespace ordain {

// Returns the counterparts of the entries of `scenario.drawn`, and then of `faults.on`.
std::vector<std::string> sampled_words(const Scenario& scenario, const SwarmDraw& faults);

}  // namespace ordain
