// Refuses the options that a command would ignore. Each function throws InputError.
#pragma once

#include <string>

#include "tools/cli/options/command.h"

namespace ordain::cli {

// Refuses the first of `options`, a list with spaces, that was given: "it has no effect REASON".
void refuse_options(const Command& command, const std::string& options, const std::string& reason,
                    const std::string& advice = "remove it");

// Refuses an option that is empty, that needs another one, or that another one overrides.
void refuse_idle_options(const Command& command);

}  // namespace ordain::cli
