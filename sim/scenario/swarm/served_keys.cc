#include "sim/scenario/swarm/served_keys.h"

#include "sim/scenario/group_reader.h"

namespace ordain::default_swarm {

std::vector<std::string> served_keys(const Scenario& drawn, const Registry& registry) {
  constexpr const char* kSetting = "liveness_keys";
  const Value* clients = drawn.tree.find("clients");
  if (clients == nullptr || clients->find(kSetting) != nullptr) return {};
  const ScenarioGroup& group = drawn.groups.back();
  if (!drawn.liveness.on || drawn.story || group.plan.clients == 0) return {};
  if (drawn.liveness.grace.ns == 0) return {};  // a deadline was not chosen for further requests
  const Protocol& protocol = *registry.find(group.protocol);
  const WorkloadEntry* workload = find_entry(protocol.workloads, group.plan.workload);
  if (!protocol.strict_campaigns.under(drawn.rules()) || workload == nullptr ||
      !workload->options || workload->options->find(kSetting) == nullptr)
    return {};
  // These are all the keys of a default workload.
  return {std::string("/clients/") + kSetting + "=8"};
}

}  // namespace ordain::default_swarm
