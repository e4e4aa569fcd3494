// The parts of a lone command's report that `test` and `replay` share.
#pragma once

#include <string>

#include "sim/scenario/scenario.h"
#include "tools/cli/terminal.h"

namespace ordain::cli {

// Returns the paragraph that says how the run of this seed ended. `reason` is that of its
// violation, or why it is undecided.
std::string command_end_text(uint64_t seed, const std::string& reason, const Palette& palette);

// Returns the row that opens a saved run in a debugger. `replay` is the command that repeats it.
std::string command_debug_row(const std::string& replay, const Palette& palette);

// Returns the `ordain test` that searches for a failure of this scenario with many seeds.
std::string command_search(const Scenario& scenario);

}  // namespace ordain::cli
