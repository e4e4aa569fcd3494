// Finds a program as a shell does.
#pragma once

#include <filesystem>
#include <string>

namespace ordain {

bool is_executable_file(const std::filesystem::path& path);

// Returns an empty path if PATH has no such program.
std::filesystem::path find_in_path(const std::string& name);

}  // namespace ordain
