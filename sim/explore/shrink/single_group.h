// Turns a scenario with groups into one of a single group.
#pragma once

#include <string>

#include "sim/scenario/scenario.h"

namespace ordain::shrinking {

// Lists each group by its own name: {"shard": {"count": 2}} becomes {"shard1": {}, "shard2": {}}.
Value groups_by_name(const Value& groups);

// Returns the scenario of this group alone, without the faults and overrides of other groups.
Value group_alone(Value tree, const std::string& name, const Groups& all);

}  // namespace ordain::shrinking
