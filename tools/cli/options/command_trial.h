// Tries a command without running it, so that an error suggests only commands that work.
#pragma once

#include <CLI/CLI.hpp>
#include <optional>
#include <string>
#include <vector>

#include "sim/base/error.h"

namespace ordain::cli {

// Parses the arguments, and loads the scenarios with the options.
// Returns the first problem, if there is one. It starts no program, reads no pipe and writes no
// file.
std::optional<Problem> try_command(const std::vector<std::string>& arguments);

// Returns whether the command has --bin or --cluster. A trial binds neither, so its problems may
// then not be the command's.
bool names_program(const CLI::App& verb);

}  // namespace ordain::cli
