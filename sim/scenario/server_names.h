// The names that a scenario gives to servers that are programs, with "node_names" in its "config".
#pragma once

#include <string>
#include <vector>

#include "sim/core/group.h"

namespace ordain {

struct ClusterPlan;
struct Protocol;

// Returns the protocol's naming, with the plan's names if it has any.
NodeNaming naming_of(const Protocol& protocol, const ClusterPlan& plan);

// Returns why a scenario cannot use these names for its servers, or "".
std::string problem_with_names(const std::vector<std::string>& names,
                               const std::vector<std::string>& services);

}  // namespace ordain
