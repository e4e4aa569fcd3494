// The text and JSON that `ordain test` adds to the reports of `run` and `fuzz`.
#pragma once

#include <string>

#include "tools/cli/terminal.h"
#include "tools/programs/harness_run.h"

namespace ordain::cli {

// Returns the lines for operations by function, the evidence, messages and stable latencies.
std::string workload_lines(const programs::TestRun& test, const Palette& palette);

// Returns a paragraph for each stack. `results` is the folder, or empty.
std::string stack_paragraphs(const programs::TestRun& test, const std::string& results,
                             const Palette& palette);

// Returns the line that names these words of --nemesis, or "" if there are none.
std::string untried_lines(const std::vector<std::string>& faults, const Groups& nodes,
                          const Palette& palette);

// Returns the advice that follows a single passing run.
std::string next_step_line(const programs::TestRun& test, const Palette& palette);

// Write members of an open object. `results` is the folder, or empty.
void write_test_members(JsonWriter& out, const programs::TestRun& test, const std::string& results);
void write_repro_members(JsonWriter& out, const api::SavedFailure& saved);

// Returns the line of --log-stderr, --log-net-send or --log-net-recv for the event.
std::string logged_line(const TraceEvent& event, const Names& names);

}  // namespace ordain::cli
