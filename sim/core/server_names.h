// Servers that have host names, such as etcd1, instead of n1. They are real servers, named by a
// cluster file. NodeNaming::services lists their names after the services and one empty name.
#pragma once

#include <algorithm>
#include <span>
#include <string>
#include <vector>

#include "sim/core/group.h"

namespace ordain {

inline NodeNaming naming_with_hosts(const std::vector<std::string>& servers,
                                    std::vector<std::string> services) {
  services.emplace_back();
  services.insert(services.end(), servers.begin(), servers.end());
  return {true, std::move(services)};
}

inline std::span<const std::string> service_names(const NodeNaming& naming) {
  const std::vector<std::string>& all = naming.services;
  return {all.data(), static_cast<size_t>(std::find(all.begin(), all.end(), "") - all.begin())};
}

// Returns no names for servers that are numbered.
inline std::span<const std::string> server_names(const NodeNaming& naming) {
  const std::span<const std::string> all(naming.services.data(), naming.services.size());
  return all.subspan(std::min(service_names(naming).size() + 1, all.size()));
}

// Returns whether the nodes are those of a cluster file.
inline bool has_real_servers(const Groups& groups) {
  return groups.size() > 0 && !server_names(groups[0].naming).empty();
}

}  // namespace ordain
