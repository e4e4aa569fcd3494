// The part of a cluster's report that names the tested programs and packages.
#pragma once

#include <optional>
#include <string>

#include "sim/base/json_writer.h"
#include "tools/cli/document_text.h"
#include "tools/programs/prepared_cluster.h"

namespace ordain::cli {

// Without a cluster, these produce nothing. The first has no paths of this host, and is for pages.
std::string software_summary(const std::optional<programs::ClusterDefaults>& cluster);
Blocks software_lines(const std::optional<programs::ClusterDefaults>& cluster);
void write_software_members(JsonWriter& out,
                            const std::optional<programs::ClusterDefaults>& cluster);

}  // namespace ordain::cli
