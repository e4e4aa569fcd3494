// The one question behind "nothing outside this folder is read or written".
#pragma once

#include <algorithm>
#include <filesystem>

namespace ordain {

// Whether `path` is `folder` or below it; both real, without links.
inline bool lies_in(const std::filesystem::path& folder, const std::filesystem::path& path) {
  return std::mismatch(folder.begin(), folder.end(), path.begin(), path.end()).first ==
         folder.end();
}

}  // namespace ordain
