// What `replay --expect-pass` loads and prints.
#pragma once

#include <ordain/replay.h>

#include <optional>
#include <string>

#include "sim/base/json_writer.h"
#include "tools/cli/job.h"
#include "tools/cli/options.h"
#include "tools/cli/terminal.h"

namespace ordain::cli {

// Returns the unshrunk repro beside a shrunk one, with the same settings. Warns if it is unusable.
std::optional<Scenario> load_original(const Job& job, const ScenarioOptions& given,
                                      const Scenario& shrunk);

std::string fix_outcome(const api::ReplayOutcome& outcome);

// Returns the command for the further run in which the violation recurs, if any. Warns of other
// violations in those runs.
std::optional<CommandLine> report_trials(const Job& job, const api::ReplayOutcome& outcome,
                                         const ScenarioOptions& given);

void write_trial_members(JsonWriter& out, const api::ReplayOutcome& outcome);

// Returns the row whose command looks for the failure of a program's repro with other seeds.
std::string search_row(const Job& job, const ScenarioOptions& given, const Scenario& repro);

// Returns the last row for the repros of a folder.
std::string total_row(const std::vector<api::Status>& results, const Palette& palette);

}  // namespace ordain::cli
