// The parts of a run's report that differ if --seed is a token.
#pragma once

#include <ordain/run.h>

#include <string>

#include "tools/cli/told_run.h"

namespace ordain::cli {

// Returns the command to which --why appends its counterfactual's settings. A token allows no
// further settings, so its run is saved in a temporary file.
std::string variable_command(const api::RunOutcome& run, const std::string& seed,
                             const std::string& command);

// Reports a run that has crashed or hung its worker, and returns the exit status.
int report_lost_run(const api::RunOutcome& run, const Scenario& repro,
                    const ToldRunOptions& options, const std::string& junit,
                    const std::string& command);

}  // namespace ordain::cli
