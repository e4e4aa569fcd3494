// Decides whether a file's packages of conda-forge share one environment.
#pragma once

#include <vector>

#include "tools/files/saved_program.h"
#include "tools/programs/clusters/cluster_file.h"

namespace ordain::clusters {

// The packages share an environment, unless they conflict, or sharing lowers a program's version
// although no package needs another. A saved run gets the arrangement that it had. Throws
// InputError and Interrupted.
void fetch_conda_group(ClusterFile& file, const std::vector<Package*>& group,
                       const SavedProgram& saved);

}  // namespace ordain::clusters
