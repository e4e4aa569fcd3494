// Checks that a program can start as its user and with its hidden paths, and prepares for that.
#pragma once

#include <string>
#include <vector>

#include "tools/programs/launcher.h"
#include "tools/programs/runner/runner.h"

namespace ordain::programs {

// Gives the user the `scratch` folder, and hides that folder as well. Throws InputError.
runner::Isolation prepare_isolation(const ProgramCommand& command, const std::string& scratch);

// Like absolute_arguments(), but searches PATH as the user. Throws InputError if the program, or a
// file among its arguments, is hidden or closed to the user.
std::vector<std::string> isolated_arguments(const ProgramCommand& command,
                                            const runner::Isolation& isolation);

}  // namespace ordain::programs
