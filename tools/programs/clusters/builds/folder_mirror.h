// Keeps the nodes' copy of a build up to date.
#pragma once

#include "tools/programs/clusters/builds/cache_entry.h"
#include "tools/programs/clusters/builds/snapshot.h"

namespace ordain::clusters {

// Gives the entry's folder the wanted files, and copies only those that differ. Returns false if
// that would change the files of a running command. Throws filesystem_error and Interrupted.
bool update_mirror(const CacheEntry& mirror, const Snapshot& wanted,
                   const std::function<std::filesystem::path(const std::string&)>& original_of);

}  // namespace ordain::clusters
