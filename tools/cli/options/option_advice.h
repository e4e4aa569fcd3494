// Finds what an unknown option was meant to do: another option, a key of the scenario, or a fault.
#pragma once

#include <CLI/CLI.hpp>
#include <string>
#include <vector>

#include "sim/base/error.h"

namespace ordain::cli {

struct OptionErrors {
  std::vector<Problem> problems;
  std::string guide;  // a valid command, if an option got no suggestion
};

// Returns a problem for each unknown option, with a replacement that try_command() accepts. If
// there is such an option, the errors of the other arguments follow.
OptionErrors unknown_options(const CLI::App& app, const CLI::App& verb,
                             const std::vector<std::string>& arguments);

}  // namespace ordain::cli
