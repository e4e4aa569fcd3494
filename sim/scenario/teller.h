// The sentences of a scenario's protocols: what each fact says of the node that reported it.
#pragma once

#include <functional>
#include <string>

#include "sim/run/export/narrator.h"
#include "sim/scenario/scenario.h"

namespace ordain {

// "" for a fact that is told only with --verbose.
using Teller = std::function<std::string(const FactEvent&)>;
Teller teller(const Scenario& scenario, const Registry& registry);
// Why it is so, or what it is good for; "" where that is plain.
Teller explainer(const Scenario& scenario, const Registry& registry);
// Returns both, and the protocols' milestones, for a Narrator.
FactPhrases fact_phrases(const Scenario& scenario, const Registry& registry);

}  // namespace ordain
