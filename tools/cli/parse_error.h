// What is wrong with a command line, said as for any other bad input: its place, the nearest
// spelling and one example; exit status 2.
#pragma once

#include <CLI/CLI.hpp>
#include <string>
#include <vector>

#include "sim/base/error.h"

namespace ordain::cli {

struct CommandError {
  Problem problem;
  std::string guide{};  // a valid command, and where to find others
};

// `arguments` are those after the program's name, and not empty.
CommandError explain(const CLI::App& app, const CLI::ParseError& error,
                     const std::vector<std::string>& arguments);

}  // namespace ordain::cli
