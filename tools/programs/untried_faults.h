// Finds the kinds of fault about which a passing test says nothing.
#pragma once

#include <map>
#include <string>
#include <vector>

#include "sim/scenario/scenario.h"

namespace ordain::programs {

// Returns the words of --nemesis that apply to the test, and whose faults no run has had.
// `injected` is the Evidence::faults of its runs.
std::vector<std::string> untried_faults(const Scenario& scenario,
                                        const std::map<std::string, uint64_t>& injected);

}  // namespace ordain::programs
