// The shared libraries that this program needs.
#pragma once

#include <string>
#include <vector>

namespace ordain::platform {

// Returns the paths of the loaded libraries and of the dynamic loader. There are none in a static
// program, or in the fallback.
std::vector<std::string> loaded_libraries();

}  // namespace ordain::platform
