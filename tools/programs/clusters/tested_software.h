// Identifies the programs that a cluster file runs.
#pragma once

#include "tools/programs/clusters/cluster_file.h"

namespace ordain::clusters {

// Lists the servers' programs and the packages in `file.defaults`, and warns of a version manager's
// shim. Requires that all programs exist. Throws InputError if a program of the system would stand
// in for a pinned package.
void identify_software(ClusterFile& file);

}  // namespace ordain::clusters
