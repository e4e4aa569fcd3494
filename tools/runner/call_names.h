// The names of system calls, for reports.
#pragma once

#include <string>

namespace ordain::runner {

// Knows the calls that the runner may refuse. Returns "system call 123" for others.
std::string call_name(long number);

}  // namespace ordain::runner
