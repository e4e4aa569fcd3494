// Replaces the placeholders in a cluster file's texts.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "sim/base/error.h"
#include "tools/programs/clusters/cluster_file.h"

namespace ordain::clusters {

// The node that a text is for. Without a role it is the set-up host, or the build.
struct Node {
  const Role* role = nullptr;
  uint32_t index = 1;

  std::string name() const {
    return role != nullptr ? role->node_name(index) : std::string(cluster::kSetupHost);
  }
  friend bool operator==(const Node&, const Node&) = default;
};

// Returns the server or client of this name; there may be more clients than the file says.
std::optional<Node> find_node(const ClusterFile& file, const std::string& name);

// Returns whether the role's name also resolves to its server, as "db" does to db1.
inline bool is_role_a_host_name(const ClusterFile& file, const Role& role) {
  return role.count == 1 && role.name != "localhost" && !find_node(file, role.name);
}

// Both throw InputError, with the template's place.
std::string expand(const Template& text, const ClusterFile& file, Node node);
std::vector<std::string> expand(const CommandTemplate& command, const ClusterFile& file, Node node);

// Passes each value through `quote`, with the part of the template that precedes it.
using Quoting = std::string (*)(const std::string& value, std::string_view before);
std::string expand_quoted(const Template& text, const ClusterFile& file, Node node, Quoting quote);

// Returns the error for a mistake in this template.
InputError mistake_in(const Template& text, const ClusterFile& file, const Problem& problem);

}  // namespace ordain::clusters
