// The report of a failure, in every subcommand: the violation, the steps that lead to it, one
// command that replays them, and the page.
#pragma once

#include <ordain/fuzz.h>

#include <string>

#include "tools/cli/document_text.h"
#include "tools/files/command_line.h"
#include "tools/programs/debuggers.h"

namespace ordain {
class OutputFile;
}

namespace ordain::cli {

struct RunReport;

// Returns the property, followed by `where`, and the reason. If there are `steps`, the reason is
// that of their run, whose nodes and values may differ from those of `found`.
Blocks violated_rows(const Violation& found, const std::string& where, const NumberedSteps& steps);
// Returns "on n1 at 0.105s, event 119", which is likewise of the steps' run if there are any.
std::string place_of(const Violation& found, const NumberedSteps& steps, const Groups& nodes);

// These two show SavedFailure::last_states, if it has any.
Blocks last_state_lines(const api::SavedFailure& saved);
void write_last_states(JsonWriter& out, const api::SavedFailure& saved);  // one member

// `replay` is the command that repeats the run, if there is one.
Blocks stack_lines(const programs::NodeStack& stack, const std::optional<CommandLine>& replay);
void write_stacks(JsonWriter& out, const std::vector<programs::NodeStack>& stacks);  // one member

// Returns a row with the command that opens the violating step in a debugger. `replay` repeats the
// run of the steps. Returns "" unless there are steps of C++ nodes.
Blocks debug_row(const CommandLine& replay, const NumberedSteps& steps);

// Returns a row with the path of the page, or else with the option that writes one.
Blocks page_row(const std::string& path);
// Begins the failure's card in an index, with a link to its page.
Blocks failure_section(const api::SavedFailure& saved);
// Runs the scenario's own seed again for its page. `plots` is HTML for the same run.
void write_failure_page(const Document& document, const Registry& registry, OutputFile& file,
                        const Scenario& failing, const NumberedSteps& steps,
                        const std::string& command, const std::string& plots = "");

// Returns the rows of a single run that say what it has violated.
Blocks violation_rows(const RunReport& report);

}  // namespace ordain::cli
