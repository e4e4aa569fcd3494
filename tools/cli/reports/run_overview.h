// A run at a glance: its lane chart and its key events.
#pragma once

#include <ordain/run.h>

#include <string>
#include <vector>

#include "sim/check/summary.h"
#include "tools/cli/document_text.h"
#include "tools/cli/terminal.h"

namespace ordain::cli {

// Outside a story, only a timeline's messages and log lines explain why a program has not passed.
bool needs_timeline(const api::RunOutcome& run);

// Fills what `rest`, the remainder of the report, leaves of a screen of 40 lines. Only a story's
// own events, or a long output of a job, can make the report longer. Requires the run's record.
// `summary` may be null.
std::string overview_text(const api::RunOutcome& run, const std::vector<SummaryBar>& tasks,
                          const ordain::detail::BundledSummary* summary, const std::string& rest,
                          const Palette& palette);

// These rows qualify the faults of a run, and are usually empty.
Blocks late_crashes_row(const api::RunOutcome& run, const std::vector<SummaryBar>& tasks);
Blocks stress_row(const api::RunOutcome& run);

}  // namespace ordain::cli
