// The properties of all workloads. One that does not apply to a test's workload observes nothing.
#pragma once

#include <functional>
#include <memory>
#include <vector>

#include "protocols/maelstrom/config.h"
#include "sim/check/hears.h"
#include "sim/check/verdict/check_plan.h"
#include "sim/scenario/protocol.h"

namespace ordain::maelstrom {

std::vector<PropertyEntry> workload_properties(Settings (*settings_of)(const ClusterPlan&));

check::verdict::TestPlan test_plan(const Settings& settings);

}  // namespace ordain::maelstrom
