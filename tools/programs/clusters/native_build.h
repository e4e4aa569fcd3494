// The build step of a cluster file. Its results are cached by the hash of its command and inputs.
#pragma once

#include <string>

#include "tools/programs/clusters/cluster_file.h"

namespace ordain::clusters {

// Returns the folder of the results, after running the command if they are not there yet. Throws
// InputError with the end of the command's output if it fails.
std::string build_natively(ClusterFile file);

}  // namespace ordain::clusters
