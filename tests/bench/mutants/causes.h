// Measures how often the steps that `--why` shows include one in which the bug acted.
#pragma once

#include "tests/bench/mutants/campaigns.h"

namespace ordain::bench {

// Takes plan.causes mutants, spread evenly, each in its own scenario and hidden from the shrinker.
// A step is faulty if it goes otherwise without the mutant (planted_steps.h). Prints each result,
// and returns whether a faulty step is shown for three of four mutants.
bool judge_causes(const std::vector<Row>& rows, const Plan& plan);

}  // namespace ordain::bench
