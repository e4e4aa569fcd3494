// The runner starts some scripts' interpreters itself, because the kernel would give them the
// script's real path.
#pragma once

#include <string>
#include <vector>

#include "tools/programs/runner/tracee.h"

namespace ordain::runner {

// Returns the interpreter of the file's #! line and its argument, if any; or nothing.
std::vector<std::string> interpreter_words(const std::string& real_path);

// Gives a new image the name that it would have if the kernel had executed `path`.
void name_process(Tracee& tracee, const std::string& path);

}  // namespace ordain::runner
