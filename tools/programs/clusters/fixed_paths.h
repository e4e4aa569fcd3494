// Makes a cluster's runs independent of the user's folders, and says what else selects them.
#pragma once

#include <string>

#include "tools/programs/clusters/cluster_file.h"

namespace ordain::clusters {

// Each "_" is a folder above the project, because runtimes resolve ".." by removing a name.
inline constexpr char kProjectInNode[] = "/_/_/_/_/ordain-project";

// Returns the file with the folders that its nodes see. Requires its packages and its build.
ClusterFile with_fixed_paths(ClusterFile file);

// Returns the file's mounts, and one for a program such as {{dir}}/../target/server.
runner::Mounts mounts_for(const ClusterFile& file, const std::string& program);

ProgramSelection selection_of(const ClusterFile& file);

}  // namespace ordain::clusters
