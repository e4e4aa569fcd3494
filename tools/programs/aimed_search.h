// The parts of `ordain test` that depend on the facts in servers' logs.
#pragma once

#include <map>
#include <string>
#include <vector>

#include "sim/scenario/scenario.h"

namespace ordain::programs {

// Without facts to aim at, the strategy is `random`, so that the seed alone reproduces a run.
std::string strategy_of_test(const Scenario& scenario);

// Returns a warning for each fact whose pattern never matched. One run may well lack a rare line,
// so only a missing election, or a fact that an invariant uses, counts there.
std::vector<std::string> unmatched_patterns(const Scenario& scenario,
                                            const std::map<std::string, uint64_t>& probes,
                                            uint64_t runs);

}  // namespace ordain::programs
