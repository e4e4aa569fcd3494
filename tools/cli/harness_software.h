// The part of a cluster's report that names the tested programs and packages.
#pragma once

#include <optional>
#include <string>

#include "sim/base/json_writer.h"
#include "tools/cli/terminal.h"
#include "tools/programs/prepared_cluster.h"

namespace ordain::cli {

// Without a cluster, both produce nothing.
std::string software_lines(const std::optional<programs::ClusterDefaults>& cluster,
                           const Palette& palette);
void write_software_members(JsonWriter& out,
                            const std::optional<programs::ClusterDefaults>& cluster);

}  // namespace ordain::cli
