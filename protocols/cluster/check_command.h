// Runs the user's command that checks a history, alone on a simulated machine.
#pragma once

#include <vector>

#include "protocols/cluster/layout.h"
#include "sim/check/property.h"

namespace ordain::cluster {

// Reports a violation of `consistent`, or why the command gave no verdict. Requires an operation.
void run_check_command(const std::vector<OpRecord>& history, const Layout& layout, uint32_t servers,
                       EngineRules rules, Report& report);

}  // namespace ordain::cluster
