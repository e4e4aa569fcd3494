// Describes the shrunk run: as numbered steps, as plain lines for its repro, and as a diagram.
#pragma once

#include <string>
#include <vector>

#include "sim/explore/counterexample/numbered_steps.h"
#include "sim/explore/shrink/search.h"

namespace ordain::shrinking {

struct Explanation {
  std::vector<std::string> lines;  // each begins with a time; the last one has the violation
  std::string mermaid;
  uint64_t deliveries = 0;  // among the steps that are shown
  NumberedSteps steps{};
};

Explanation explain(Search& search, const Registry& registry);
// Requires that `violation` is one of the scenario's run.
Explanation explain(const Scenario& scenario, const Violation& violation, const Registry& registry);

}  // namespace ordain::shrinking
