// A role for groups that each are one node of a larger protocol, replicated (server.h).
#pragma once

#include <memory>
#include <string>
#include <utility>
#include <vector>

#include "protocols/replicated/server.h"
#include "sim/scenario/add_nodes.h"
#include "sim/scenario/protocol.h"

namespace ordain::replicated {

// Returns the plan's settings of Raft, with a node's disk as the state machine.
raft::Config log_config(const ClusterPlan& plan);

// `config_of` makes the node's configuration from the plan of the whole. Settings, facts and
// properties are Raft's, which must be registered.
template <class N>
Protocol role(const Registry& registry, std::string name, std::string about,
              typename N::Config (*config_of)(const ClusterPlan& whole)) {
  Protocol out = *registry.find("raft");
  out.name = std::move(name);
  out.about = std::move(about);
  out.workloads.clear();
  out.actions.clear();
  out.config_for_story = nullptr;
  out.mutants.clear();
  std::erase_if(out.properties, [](const PropertyEntry& entry) { return entry.on_request; });
  out.servers_differ = nullptr;
  out.role_only = true;
  out.key_facts.clear();
  out.role_of = [](const NodeTable& table, uint32_t slot) -> std::string_view {
    const auto* server = state_as<Server<N>>(table, slot);
    return server != nullptr ? enum_name(server->log.role) : "";
  };
  out.build = [config_of](const ClusterPlan& plan) {
    auto config = std::make_shared<typename Server<N>::Config>();
    config->log = log_config(plan);
    if (plan.whole) config->node = config_of(*plan.whole);
    std::vector<std::unique_ptr<NodeTable>> tables;
    add_nodes<Server<N>>(std::move(config), plan.servers, tables);
    return tables;
  };
  return out;
}

}  // namespace ordain::replicated
