// The acceptance test of shrinking: failures are shrunk with their mutant hidden from the shrinker
// (tests/support/hidden_mutant.h), and each result must pass once the mutant is removed.
//
// The protocol families take turns, and each takes its mutants in order. Every fourth failure
// belongs to a mutant that breaks a liveness property. A mutant gives its failing seeds in order,
// from its own scenario or, for every third failure, from its protocol's swarm. No failure is
// discarded.
#pragma once

#include "tests/bench/mutants/campaigns.h"

namespace ordain::bench {

// Shrinks plan.hidden failures, and prints each result and the median sizes. Returns whether all
// results pass, a fifth are liveness failures, and the median is within plan.median_events.
bool judge_hidden(const std::vector<Row>& rows, const Plan& plan);

}  // namespace ordain::bench
