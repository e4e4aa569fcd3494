// Lists a folder in an order that does not depend on the file system.
#pragma once

#include <algorithm>
#include <filesystem>
#include <vector>

namespace ordain {

// Returns a folder's entries in the order of their names, or none if it cannot be read.
inline std::vector<std::filesystem::path> sorted_entries(const std::filesystem::path& folder) {
  std::vector<std::filesystem::path> out;
  std::error_code error;
  std::filesystem::directory_iterator entry(folder, error);
  for (; !error && entry != decltype(entry)(); entry.increment(error)) out.push_back(*entry);
  std::sort(out.begin(), out.end());
  return out;
}

}  // namespace ordain
