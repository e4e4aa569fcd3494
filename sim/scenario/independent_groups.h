// Warns of "groups" that look like the replicated sites of one system but run as separate clusters,
// because they play no role of the scenario's protocol.
#pragma once

#include "sim/scenario/reading.h"
#include "sim/scenario/scenario.h"

namespace ordain {

// Adds a warning for each such entry of "groups". An entry that names its own "protocol" gets none.
void warn_of_independent_groups(const Scenario& scenario, Reading& reading);

}  // namespace ordain
