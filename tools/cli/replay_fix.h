// What `replay --expect-pass` prints.
#pragma once

#include <ordain/replay.h>

#include <optional>
#include <string>

#include "sim/base/json_writer.h"
#include "tools/cli/job.h"
#include "tools/cli/options.h"
#include "tools/cli/terminal.h"

namespace ordain::cli {

std::string fix_outcome(const api::ReplayOutcome& outcome);

// The further run that has kept the check from passing.
struct DecidingRun {
  ScenarioOptions source;
  CommandLine command;
  bool has_violation = false;
};
std::optional<DecidingRun> deciding_run(const Job& job, const api::ReplayOutcome& outcome,
                                        const ScenarioOptions& given);

void write_trial_members(JsonWriter& out, const api::ReplayOutcome& outcome);

// Returns the last row for the repros of a folder.
Blocks total_row(const std::vector<api::Status>& results);

}  // namespace ordain::cli
