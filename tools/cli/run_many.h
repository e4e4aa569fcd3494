// Many seeds of one scenario: what is unusual, and a summary.
#pragma once

#include <ordain/compare.h>

#include <functional>
#include <string>

#include "sim/run/export/names.h"
#include "sim/run/verify.h"
#include "sim/scenario/scenario.h"
#include "tools/cli/options.h"
#include "tools/cli/reports/result_line.h"
#include "tools/cli/summary_files.h"

namespace ordain::cli {

struct ManyRuns {
  const Scenario& scenario;
  uint64_t first = 0;
  uint64_t last = 0;  // the last seed, included
  bool verify = false;
  std::function<std::string(uint64_t seed)> command;  // that runs a seed again
  const OutputOptions& output;
  SummaryFiles* files = nullptr;
  unsigned jobs = 1;
  Duration time{};  // 0: no limit
  bool until_failure = false;
  ScenarioRequest request{};
};

// The exit status: 3 if a run was nondeterministic, 1 if one did not end as expected, 130 if
// interrupted; what was done until then is reported.
int run_many(const ManyRuns& many);

// Returns "NAME, seeds 1 to 20: 58 passed, 2 failed".
std::string runs_summary(const std::string& name, api::Seeds seeds,
                         const std::vector<const api::Measurements*>& groups,
                         const Conclusion& conclusion);
// Returns "seed 7: election_safety violated at ...".
std::string failed_seed_text(const RunResult& result, const Scenario& scenario);
// Writes the members "unexpected", "failures", "verified" and "nondeterministic".
void write_failed_seeds(JsonWriter& out, const api::SeedsOutcome& outcome);

std::string divergence_text(const Divergence& divergence, const Names& names);

}  // namespace ordain::cli
