// Warns of options that have no effect in a command. They are no errors, since scripts pass them.
#pragma once

#include <CLI/CLI.hpp>
#include <string>

namespace ordain::cli {

// Warns of those of `options`, a list with spaces, that were given: "--x is ignored REASON".
void warn_if_given(const CLI::App& verb, const char* options, const std::string& reason);

// Warns of each option that needs another one, or that another one overrides.
void warn_of_idle_options(const CLI::App& verb);

}  // namespace ordain::cli
