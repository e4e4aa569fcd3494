// The parts of `ordain test` that depend on the facts in servers' logs.
#pragma once

#include <string>

#include "sim/scenario/scenario.h"

namespace ordain::programs {

// Without facts to aim at, the strategy is `random`, so that the seed alone reproduces a run.
std::string strategy_of_test(const Scenario& scenario);

}  // namespace ordain::programs
