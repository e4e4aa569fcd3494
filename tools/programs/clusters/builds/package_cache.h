// Fetches packages into the cache, and checks an entry before each use.
#pragma once

#include <vector>

#include "tools/programs/clusters/cluster_file.h"

namespace ordain::clusters {

// Provides packages of one source in one folder. Sets their roots, prefixes and versions, and adds
// to the file's search paths. Throws InputError and Interrupted.
void fetch_together(ClusterFile& file, const std::vector<Package*>& group);

// Returns the path of that folder within the cache, unless it had to be fetched again while in use.
std::string usual_cache_name(const std::vector<Package*>& group);

}  // namespace ordain::clusters
