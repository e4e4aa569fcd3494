// The entry point of the whole program: the simulator with programs, labs and sockets.
#pragma once

#include "tools/cli/subcommands.h"

namespace ordain::cli {

extern const WholeProgram kWholeProgramFunctions;

}  // namespace ordain::cli
