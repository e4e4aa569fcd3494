// Keeps a copy of a build's folder up to date. Both functions throw filesystem_error.
#pragma once

#include <string>

namespace ordain::clusters {

bool is_mirror_current(const std::string& source, const std::string& mirror);

// Copies only the files that have changed. It also completes an update that was interrupted.
void update_mirror(const std::string& source, const std::string& mirror);

}  // namespace ordain::clusters
