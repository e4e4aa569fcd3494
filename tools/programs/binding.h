// Binds the program that the command line names to the protocol that runs it.
#pragma once

#include <string>
#include <vector>

#include "sim/scenario/protocol.h"

namespace ordain::programs {

// Returns the protocol "maelstrom" with this program as its servers. Each of `variables` is
// NAME=VALUE, or NAME for the value that this process has. Throws InputError.
Protocol bind_program(const std::string& bin, const std::vector<std::string>& arguments,
                      const std::vector<std::string>& variables);

}  // namespace ordain::programs
