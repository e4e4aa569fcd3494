// Finds what an unknown option was meant to do: another option, a key of the scenario, or a fault.
#pragma once

#include <CLI/CLI.hpp>
#include <string>
#include <vector>

namespace ordain::cli {

// Returns the long options, with their dashes.
std::vector<std::string> options_of(const CLI::App& verb);

// Returns a sentence that names the subcommands with this option, or "" if there are none.
std::string owners_of_option(const CLI::App& app, const std::string& option);

// Returns one suggestion for the option at `index` of the arguments, or "".
std::string option_advice(const CLI::App& app, const CLI::App& verb,
                          const std::vector<std::string>& arguments, size_t index);

}  // namespace ordain::cli
