// The rows that end a report if the configured network, and no bug, may have caused its result.
#pragma once

#include <string>
#include <vector>

#include "tools/cli/job.h"

namespace ordain::cli {

// The run is one of the scenario `loaded` from `source`, and did not pass. These make further runs,
// but only for a text report.
Blocks configuration_rows(const Job& job, const ScenarioOptions& source, const Scenario& loaded,
                          const RunResult& run);

struct FailedSeed {
  uint64_t seed = 0;
  std::vector<Violation> violations{};  // none: the runs together are undecided
  bool has_lost_message = false;
};
// The same for one of several runs, whose violations come from its summary.
Blocks configuration_rows(const Job& job, const ScenarioOptions& source, const Scenario& loaded,
                          const FailedSeed& run);

}  // namespace ordain::cli
