#include "tools/process/search_path.h"

#include <unistd.h>

#include <cstdlib>
#include <sstream>

namespace ordain {

bool is_executable_file(const std::filesystem::path& path) {
  std::error_code ignored;
  return std::filesystem::is_regular_file(path, ignored) && access(path.c_str(), X_OK) == 0;
}

std::filesystem::path find_in_path(const std::string& name) {
  const char* path = std::getenv("PATH");
  std::istringstream folders(path != nullptr ? path : "/usr/bin:/bin");
  for (std::string folder; std::getline(folders, folder, ':');) {
    if (auto found = std::filesystem::path(folder) / name; is_executable_file(found)) return found;
  }
  return {};
}

}  // namespace ordain
