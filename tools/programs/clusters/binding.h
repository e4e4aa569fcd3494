// Binds the cluster file that the command line names to the protocol that runs it.
#pragma once

#include <string>
#include <vector>

#include "tools/programs/prepared_cluster.h"

namespace ordain::clusters {

// Runs the file's build step if that is needed. `variables` are the values of --var. Throws
// InputError.
programs::BoundCluster bind_cluster(const std::string& path,
                                    const std::vector<std::string>& variables);

// Checks the file and its programs, but runs nothing, so it skips the programs that the build step
// makes. A missing program that one of the file's packages may provide is a warning.
void check_cluster(const std::string& path, const std::vector<std::string>& variables);

// Returns the data of a packet between two nodes, or "" for any other payload.
std::string packet_data(const Payload& payload);

}  // namespace ordain::clusters
