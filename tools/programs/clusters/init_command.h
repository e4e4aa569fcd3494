// Runs a command before any run, such as a role's `init`, whose folder every run then starts with.
#pragma once

#include <memory>
#include <optional>
#include <string>
#include <string_view>

#include "tools/programs/clusters/placeholders.h"

namespace ordain::clusters {

// Runs the launcher's command `id` alone on the node's machine, with a fixed seed and date, so that
// a replay gets the same folder. Throws InputError unless the command exits with 0.
std::shared_ptr<const FileImage> run_init(const ClusterFile& file, Node node, const std::string& id,
                                          const cluster::Layout& layout, EngineRules rules);

// Runs the node's own command in the same way. Returns all that it prints, if it exits with 0.
// Unless `until` is empty, a step that prints that text is the last one.
std::optional<std::string> output_of_node(Node node, const cluster::Layout& layout,
                                          std::string_view until);

}  // namespace ordain::clusters
