// Lets a workload's table declare the timers of its clients that only a setting turns on. Internal.
#pragma once

#include <string_view>
#include <vector>

#include "sim/scenario/protocol.h"

namespace ordain {

class DeclaresDisabledTimers {
 public:
  virtual ~DeclaresDisabledTimers() = default;
  // Returns those that the plan's settings leave off. A campaign does not expect them to fire.
  virtual std::vector<std::string_view> disabled_timers(const ClusterPlan& plan) const = 0;
};

inline std::vector<std::string_view> disabled_client_timers(const Protocol& protocol,
                                                            const ClusterPlan& plan) {
  for (const WorkloadEntry& workload : protocol.workloads) {
    if (workload.name != plan.workload) continue;
    if (const auto* table = dynamic_cast<const DeclaresDisabledTimers*>(workload.options.get()))
      return table->disabled_timers(plan);
  }
  return {};
}

}  // namespace ordain
