// Starts a lab's driver. It runs as the caller, so its files need not be readable for students.
#pragma once

#include "sim/scenario/protocol.h"

namespace ordain::grader {

// `file` is a Python module, which gets the helper libraries, or an executable. Throws InputError.
std::shared_ptr<ProgramLauncher> driver_launcher(const std::string& file);

// Adds the driver to the result of programs::bind_program(). Throws InputError.
Protocol bind_driver(const Protocol& bound, const std::string& file);

}  // namespace ordain::grader
