// The properties of all workloads. One that does not apply to a test's workload observes nothing.
#pragma once

#include <functional>
#include <memory>
#include <vector>

#include "protocols/maelstrom/config.h"
#include "sim/check/hears.h"
#include "sim/check/verdict/check_plan.h"

namespace ordain::maelstrom {

struct WorkloadProperty {
  PropertyText text;
  std::function<std::unique_ptr<Property>(const Settings&)> make;
  std::function<bool(const Settings&)> applies;
};

std::vector<WorkloadProperty> workload_properties();

check::verdict::TestPlan test_plan(const Settings& settings);

}  // namespace ordain::maelstrom
