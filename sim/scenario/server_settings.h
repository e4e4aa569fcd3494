// Reads "servers": protocol settings that replace those of "config" on single servers.
//
//   "servers": {"n3": {"election_timeout": ["600ms", "900ms"]}, "west": {"heartbeat": "80ms"}}
#pragma once

#include "sim/scenario/scenario.h"

namespace ordain {

inline constexpr size_t kMaxServerConfigs = 64;  // different ones in a group

// Fills ScenarioGroup::server_configs. `configs` holds the "config" of each group, or null.
// Requires that the groups were read without a problem.
void read_server_settings(const At& at, const std::vector<const Value*>& configs,
                          const Registry& registry, std::vector<ScenarioGroup>& groups,
                          Reading& reading);

// Builds a group's nodes with `build`, each server with its own configuration.
std::vector<std::unique_ptr<NodeTable>> build_with_server_configs(
    const decltype(Protocol::build)& build, const ClusterPlan& plan,
    const std::vector<ServerConfig>& configs);

}  // namespace ordain
