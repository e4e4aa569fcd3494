// Provides the "packages" of a cluster file, from Debian or conda-forge.
#pragma once

#include <string>
#include <vector>

#include "tools/files/saved_program.h"
#include "tools/programs/clusters/cluster_file.h"

namespace ordain::clusters {

// Fills `file.packages` from its entries and variables. It fetches nothing. Throws InputError.
void resolve_packages(ClusterFile& file);

// Unpacks the packages that have a source into the cache, unless they are there, and sets their
// prefixes and the file's search paths. Throws InputError and Interrupted.
void fetch_packages(ClusterFile& file, const SavedProgram& saved);

// Adds the file's search paths to a command's "NAME=VALUE" settings, behind its own folders.
void add_search_paths(const ClusterFile& file, std::vector<std::string>& environment);

// Returns the names of the packages that the user installs, separated by spaces.
std::string packages_to_install(const ClusterFile& file);

}  // namespace ordain::clusters
