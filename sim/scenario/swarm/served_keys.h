// Makes a run check that the workload's own keys are served after healing. Most clients use these
// keys for their liveness requests anyway. Those of the commit protocols do so only on request.
#pragma once

#include <string>
#include <vector>

#include "sim/scenario/scenario.h"

namespace ordain::default_swarm {

// Returns the --set options that switch the check on for a run with these drawn settings. Returns
// none if its clients have no such setting, or its protocol lacks `strict_campaigns`.
std::vector<std::string> served_keys(const Scenario& drawn, const Registry& registry);

}  // namespace ordain::default_swarm
