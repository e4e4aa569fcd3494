#include <algorithm>

#include "sim/base/assert.h"
#include "sim/base/error.h"
#include "sim/scenario/scenario.h"
#include "sim/scenario/server_settings.h"

namespace ordain {
namespace {

// Of the planted bugs, those that need no line of the protocol's.
std::vector<Slip> slips_of(const ScenarioGroup& group, const Protocol& protocol) {
  std::vector<Slip> out;
  for (const MutantEntry& mutant : protocol.mutants) {
    const auto& on = group.plan.mutants;
    const bool planted = std::find(on.begin(), on.end(), mutant.name) != on.end();
    if (planted && mutant.slip != nullptr) out.push_back(mutant.slip);
  }
  return out;
}

GroupSpec spec_of(const ScenarioGroup& group, const Protocol& protocol) {
  GroupSpec out;
  out.name = group.name;
  out.protocol = group.protocol;
  out.servers = group.plan.servers;
  out.clients = group.plan.clients;
  out.quorum = protocol.quorum(group.plan);
  out.of_groups = group.of_groups;
  out.hosts = group.hosts;
  out.build = [build = protocol.build, plan = group.plan, configs = group.server_configs,
               slips = slips_of(group, protocol)] {
    std::vector<std::unique_ptr<NodeTable>> tables =
        build_with_server_configs(build, plan, configs);
    for (const auto& table : tables) table->plant(slips);
    return tables;
  };
  for (const PropertyEntry& property : protocol.properties) {
    // A probe that this configuration rules out is not there, rather than never hit.
    if (property.kind == PropertyKind::sometimes && !property.make(group.plan)) continue;
    for (const std::string& name : group.properties) {
      if (name != property.name) continue;
      out.properties.push_back([make = property.make, plan = group.plan] { return make(plan); });
    }
  }
  return out;
}

}  // namespace

void require_one_group(const Scenario& scenario, const std::string& what) {
  if (scenario.groups.size() == 1) return;
  throw InputError(scenario.source, Problem{"/groups", what + " takes a scenario of one group",
                                            "\"nodes\" instead of \"groups\"", ""});
}

RunSpec make_run_spec(const Scenario& scenario, const Registry& registry) {
  RunSpec out;
  out.scenario = scenario.name;
  out.groups.clear();
  for (const ScenarioGroup& group : scenario.groups) {
    const Protocol* protocol = registry.find(group.protocol);
    SIM_ASSERT(protocol != nullptr);
    out.groups.push_back(spec_of(group, *protocol));
  }
  out.network = scenario.network;
  out.disk = scenario.disk;
  out.machines = scenario.machines;
  out.clocks = scenario.clocks;
  out.faults = scenario.faults;
  out.swarm = scenario.swarm;
  out.duration = scenario.duration;
  out.liveness = scenario.liveness;
  out.limits = scenario.limits;
  out.max_down = scenario.max_down;
  out.fault_semantics = scenario.fault_semantics;
  if (!scenario.overrides.empty()) {
    out.overrides = std::make_shared<const Overrides>(scenario.overrides);
  }
  return out;
}

}  // namespace ordain
