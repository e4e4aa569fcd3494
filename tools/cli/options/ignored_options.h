// Warns of options that have no effect in a command. They are no errors, since scripts pass them,
// unless they ask for a check: both functions then throw InputError.
#pragma once

#include <string>

#include "tools/cli/options/command.h"
#include "tools/files/warning_sink.h"

namespace ordain::cli {

// Returns a warning for those of `options`, a list with spaces, that were given: "--x is ignored
// REASON".
Warnings ignored_options(const Command& command, const char* options, const std::string& reason);

// Returns a warning for each option that needs another one, or that another one overrides.
Warnings idle_options(const Command& command);

}  // namespace ordain::cli
