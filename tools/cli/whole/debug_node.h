// `replay --debug`.
#pragma once

#include <optional>
#include <string>

#include "tools/cli/job.h"
#include "tools/cli/terminal.h"
#include "tools/programs/debug_moment.h"
#include "tools/programs/failure_evidence.h"

namespace ordain::cli {

struct DebugOptions {
  std::string node;  // empty: no debugger is wanted
  std::string command;
  std::optional<uint64_t> event{};
};

// Prints where the node stands, and runs the debugger. Throws InputError if that fails.
void debug_node(const Job& job, const PreparedRun& prepared, const DebugOptions& options);

}  // namespace ordain::cli
