// The variables that a lone command gets from its caller: those that locate code and toolchains.
#pragma once

#include <string>
#include <vector>

#include "tools/files/saved_program.h"
#include "tools/programs/clusters/cluster_file.h"

namespace ordain::clusters {

// Records their names among the file's hashes. A saved run gets the names that it has recorded, so
// that another machine's variables do not change it. Call this once the packages are fetched.
void select_caller_variables(ClusterFile& file, const SavedProgram& saved);

// Returns NAME=VALUE for each of them, and for the names that try_caller_variables() has got.
std::vector<std::string> caller_variables(const ClusterFile& file, EngineRules rules);

// Returns the names of all variables of this process that a trial may pass on, in sorted order.
std::vector<std::string> exported_variables();
// Passes these on to every later command. Call it only in a process whose runs are discarded.
void try_caller_variables(std::vector<std::string> names);

}  // namespace ordain::clusters
