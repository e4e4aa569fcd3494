// Binds the cluster file that the command line names to the protocol that runs it.
#pragma once

#include <string>
#include <vector>

#include "tools/programs/cluster_test.h"

namespace ordain::clusters {

// Runs the file's build step if that is needed. `variables` are the values of --var. Throws
// InputError.
programs::BoundCluster bind_cluster(const std::string& path,
                                    const std::vector<std::string>& variables);

}  // namespace ordain::clusters
