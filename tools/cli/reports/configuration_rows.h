// The rows that end a report if the configured network, and no bug, may have caused its result.
#pragma once

#include <string>

#include "sim/explore/campaign/run_summary.h"
#include "tools/cli/job.h"

namespace ordain::cli {

// The run is one of the scenario `loaded` from `source`, and did not pass. These make further runs,
// but only for a text report.
std::string configuration_rows(const Job& job, const ScenarioOptions& source,
                               const Scenario& loaded, const RunResult& run);
std::string configuration_rows(const Job& job, const ScenarioOptions& source,
                               const Scenario& loaded, const RunSummary& run);

}  // namespace ordain::cli
