// Finds what an unknown option was meant to do: another option, a key of the scenario, or a fault.
#pragma once

#include <CLI/CLI.hpp>
#include <string>
#include <vector>

#include "sim/base/error.h"

namespace ordain::cli {

// Returns a problem for each unknown option. It suggests a replacement that try_command() accepts,
// or else lists the common options with an example.
std::vector<Problem> unknown_options(const CLI::App& app, const CLI::App& verb,
                                     const std::vector<std::string>& arguments);

}  // namespace ordain::cli
