// `replay --debug` for a C++ node.
#pragma once

#include "tools/cli/whole/debug_node.h"

namespace ordain::cli {

// Prints where the node stands, and runs the debugger. Throws InputError if that fails.
void debug_handler(const Job& job, const PreparedRun& prepared, const DebugOptions& options);

}  // namespace ordain::cli
