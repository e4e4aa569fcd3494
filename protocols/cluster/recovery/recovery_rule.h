// The rule `recovery`, for the runs that `recovers` does not decide, such as those without faults.
#pragma once

#include <cstdint>
#include <string>

#include "protocols/cluster/recovery/availability.h"
#include "sim/base/rule_versions.h"

namespace ordain::cluster {

// Returns an objection if the cluster, a function, a client or a key stays unavailable, or else "".
std::string objection_to_recovery(const Availability& table, uint32_t first_client,
                                  EngineRules rules);

}  // namespace ordain::cluster
