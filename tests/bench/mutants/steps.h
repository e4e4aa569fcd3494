// The acceptance test of shrinking by steps: one failure of every mutant is shrunk with the mutant
// hidden from the shrinker (tests/support/hidden_mutant.h).
//
// The failure is the longest among the first three of the mutant's swarm, if its first seeds have
// one, or else of its own scenario. Each result is saved as text, loaded, and run with and without
// the mutant.
#pragma once

#include "tests/bench/mutants/campaigns.h"

namespace ordain::bench {

inline constexpr uint64_t kEveryMutant = uint64_t{1} << 32;  // Plan::hidden for `--hidden all`

// Prints each result with the passes that improved it, and the totals. Returns whether the totals
// meet their goals.
bool judge_steps(const std::vector<Row>& rows, const Plan& plan);

}  // namespace ordain::bench
