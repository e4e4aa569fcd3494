// Finds out whether a lone command fails only because it lacks its caller's date or variables.
#pragma once

#include <ordain/api.h>

#include <ctime>
#include <optional>
#include <string>
#include <vector>

#include "tools/programs/harness_steps.h"

namespace ordain::clusters {

// Returns the value of --date for this time.
std::string date_text(std::time_t time);

struct MissingEnvironment {
  std::string date{};                    // today's, or "" if the command does not need it
  std::vector<std::string> variables{};  // their names
};

// Returns what the command lacks, if several seeds from the plan's on all fail without it, and
// all pass with it. Returns nothing once `control` stops it. Each run has its own process, and
// only its verdict leaves that.
std::optional<MissingEnvironment> find_missing_environment(const Registry& registry,
                                                           const programs::TestPlan& plan,
                                                           bool has_first_seed_failed,
                                                           const WorkerLimits& workers,
                                                           const api::Control& control);

}  // namespace ordain::clusters
