// Hashes and copies a file that may be far larger than its disk, without reading its holes.
#pragma once

#include <sys/stat.h>

#include <string>

namespace ordain::clusters {

bool is_mostly_holes(const struct stat& status);

// Returns "" if the file is unreadable. The hash is not that of hash_of_file().
std::string hash_of_sparse_file(const std::string& path);

// Copies any regular file. Throws filesystem_error.
void copy_with_holes(const std::string& from, const std::string& to);

}  // namespace ordain::clusters
