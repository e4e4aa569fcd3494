// `ordain run A B ...`: a line for each scenario, and one result for all of them.
#pragma once

#include <vector>

#include "tools/api/seeds.h"
#include "tools/cli/options.h"
#include "tools/cli/summary_files.h"

namespace ordain::cli {

struct ListedScenario {
  ScenarioOptions source;
  Scenario scenario;
  api::Seeds seeds;
};

struct SeveralScenarios {
  std::vector<ListedScenario> scenarios{};
  bool has_many_seeds = false;
  bool verify = false;
  bool until_failure = false;  // ends each scenario's seeds, and not the list
  unsigned jobs = 1;
};

// Each scenario gets the result that it would get alone. Returns the exit status.
int run_several(const SeveralScenarios& several, const OutputOptions& output, SummaryFiles& files);

}  // namespace ordain::cli
