// Executes `ordain test` with parsed options, and prints its report.
#pragma once

#include <string>

#include "tools/cli/whole/harness_options.h"

namespace ordain::cli {

// Returns the exit status. `typed` is the command that repeats the test, without its seed.
int execute_test(const TestOptions& options, const BoundProgram& bound, std::string typed);

}  // namespace ordain::cli
