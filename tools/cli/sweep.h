// `run --sweep`, and `run --format csv` over seeds: parses the keys and prints the result.
#pragma once

#include <ordain/sweep.h>

#include <string>
#include <vector>

#include "tools/cli/options.h"
#include "tools/cli/run_many.h"

namespace ordain::cli {

struct SweepCommand {
  const Scenario& scenario;
  const ScenarioOptions& source;  // that loaded the scenario
  std::vector<std::string> keys;  // "/network/loss=1%,5%"; without any, CSV has a row for each seed
  api::Seeds seeds;
  Duration outage;
  bool verify = false;
  const OutputOptions& output;
  SummaryFiles& files;
  unsigned jobs = 1;
};

// Returns the exit status, as run_many() does.
int run_sweep(const SweepCommand& command);

}  // namespace ordain::cli
