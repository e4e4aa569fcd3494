// Turns the command that the user typed into one that works from a node's folder.
#pragma once

#include <filesystem>
#include <string>
#include <vector>

#include "tools/programs/launcher.h"

namespace ordain::programs {

// Returns the program's absolute path and its arguments, in which existing relative paths have
// become absolute. Throws InputError if the program cannot be executed.
std::vector<std::string> absolute_arguments(const ProgramCommand& command);

// Makes those words absolute that are paths in the folder.
std::vector<std::string> with_absolute_paths(const std::vector<std::string>& words,
                                             const std::filesystem::path& folder);

}  // namespace ordain::programs
