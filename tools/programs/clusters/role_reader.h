// Reads the roles and the clients of a cluster file.
#pragma once

#include <string>

#include "sim/scenario/reading.h"
#include "tools/programs/clusters/cluster_file.h"

namespace ordain::clusters {

// Both add the hashes of template files to `file`.
Role read_role(const std::string& name, const At& at, ClusterFile& file, Reading& reading);
void read_clients(const At& at, ClusterFile& file, Reading& reading);

}  // namespace ordain::clusters
