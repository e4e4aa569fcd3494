// Starts the user's program under the runner, for the nodes of any number of runs.
#pragma once

#include <memory>
#include <string>
#include <vector>

#include "sim/core/program.h"

namespace ordain::programs {

// Only the command line supplies this, and never a file.
struct ProgramCommand {
  std::string bin;  // a path, or a name to look up in the working directory and then in PATH
  std::vector<std::string> arguments{};
  std::vector<std::string> environment{};  // "NAME=VALUE"
};

// Throws InputError if the program cannot be executed, or the runner does not work here. The nodes'
// folders are in one temporary folder, which goes with the launcher and its last program.
std::shared_ptr<ProgramLauncher> make_launcher(const ProgramCommand& command);

// Returns the hash that ProgramLauncher::files_read() gives, or "" if this is no readable file.
std::string hash_of_file(const std::string& path);

}  // namespace ordain::programs
