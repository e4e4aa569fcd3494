// The user's folder for builds, packages and the key of saved hashes.
#pragma once

#include <cstdlib>
#include <filesystem>
#include <string>
#include <utility>

namespace ordain {

// Returns "" if the environment names none.
inline std::string cache_folder() {
  for (const auto& [variable, below] : {std::pair{"XDG_CACHE_HOME", ""}, {"HOME", ".cache"}}) {
    const char* value = std::getenv(variable);
    if (value != nullptr && *value == '/') return std::filesystem::path(value) / below / "ordain";
  }
  return {};
}

}  // namespace ordain
