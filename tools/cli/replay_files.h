// What `replay` does about files that differ from those of a program's saved run.
#pragma once

#include <ordain/replay.h>

#include <string>
#include <vector>

#include "tools/cli/job.h"

namespace ordain::cli {

// Warns of the program's files that differ from those of the saved run, and returns them.
// `expected` says that the user is checking a fix.
std::vector<std::string> report_changed_files(const Job& job, const api::ReplayOutcome& outcome,
                                              bool expected);

// Hides files from the job's later runs, with a warning, if a lone command's saved run recurs only
// without them. Returns whether it has. `first` is the replay with all files; null: make it now.
bool hide_newer_files(const Job& job, const Scenario& repro, const api::ReplayOptions& options,
                      const api::ReplayOutcome* first);

}  // namespace ordain::cli
