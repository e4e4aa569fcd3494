// Lets another project's program find the explorer and the plotting library.
#pragma once

#include <string>

namespace ordain {

// Returns the package's share/ordain or a source tree's build folder, or "" in the `ordain` program
// itself. <ordain/main.h> sets it from a definition that the target ordain::ordain provides.
inline std::string& data_folder() {
  static std::string folder;
  return folder;
}

}  // namespace ordain
