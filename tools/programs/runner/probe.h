// Finds out what this computer allows the runner to do.
#pragma once

#include <string>

namespace ordain::runner {

// Tries each kernel feature on a child process. Returns "", or what is missing and what to change.
std::string probe_kernel();

bool probe_cpuid_faulting();

// Raises this process's limit of open files as far as it may. Each program needs about eight.
void allow_many_descriptors();

}  // namespace ordain::runner
