// Finds out what this computer allows the runner to do.
#pragma once

#include <string>

namespace ordain::runner {

// Tries each kernel feature on a child process. Returns "", or what is missing and what to change.
std::string probe_kernel();

// The runner does without any one of these features. A default container has only the last.
bool has_pidfd_getfd();
bool can_disable_randomisation();
bool can_move_heap();

// Raises this process's limit of open files as far as it may. Each program needs about eight.
void allow_many_descriptors();

}  // namespace ordain::runner
