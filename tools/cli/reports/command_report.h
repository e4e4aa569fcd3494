// The parts of a lone command's report that `test` and `replay` share.
#pragma once

#include <ordain/api.h>

#include <string>

#include "tools/cli/document_text.h"
#include "tools/files/command_line.h"

namespace ordain::cli {

inline std::string command_last(const CommandLine& line) {
  return line.text(CommandLine::LoneCommand::last);
}

// Returns the value of --faults that gives a command this scenario's faults, or "" for none.
std::string faults_of_command(const Scenario& scenario);

// Returns the paragraph that says how the run of this seed ended. `reason` is that of its
// violation, or why it is undecided.
Blocks command_end_text(uint64_t seed, const std::string& reason);

// Returns the row that opens a saved run in a debugger. `replay` is the command that repeats it.
Blocks command_debug_row(const CommandLine& replay);

// Returns the text below the headline of `replay`, or nothing for a pass. A lone command has no
// timeline or statistics that are worth reading.
Blocks replayed_command_text(const api::RunOutcome& run, const Blocks& stack_rows,
                             const CommandLine& replay);

}  // namespace ordain::cli
