// Keeps a copy of a build's folder up to date. All functions throw filesystem_error.
#pragma once

#include <cstdint>
#include <set>
#include <string>

namespace ordain::clusters {

bool is_mirror_current(const std::string& source, const std::string& mirror);

bool has_unmirrored_names(const std::string& source, const std::string& mirror);

// Hashes the names, sizes and times of the mirror's files, to notice a later change.
uint64_t stamp_of_mirror(const std::string& mirror);

// Copies only the files that have changed. It also completes an update that was interrupted.
// With `only`, it leaves all other relative paths as they are.
void update_mirror(const std::string& source, const std::string& mirror,
                   const std::set<std::string>* only = nullptr);

}  // namespace ordain::clusters
