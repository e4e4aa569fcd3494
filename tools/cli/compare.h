// Protocols side by side: the same scenario, seeds and faults, each with its own protocol or
// configuration, and what it cost them.
#pragma once

#include <ordain/compare.h>

#include <functional>
#include <string>
#include <vector>

#include "sim/scenario/scenario.h"
#include "tools/cli/options.h"
#include "tools/cli/summary_files.h"

namespace ordain::cli {

// What --compare names: "raft", or with further settings "raft:{\"no_op\":false}".
using ContenderName = api::Variant;

// Splits at the commas outside JSON brackets and strings, and trims blanks.
std::vector<std::string> split_at_commas(const std::string& text);

// Each of the words holds one or more, with commas between; throws InputError.
std::vector<ContenderName> parse_contenders(const std::vector<std::string>& words);

struct Comparison {
  const Scenario& scenario;
  std::vector<ContenderName> contenders;
  uint64_t first = 0;
  uint64_t last = 0;  // the last seed, included
  Duration outage;    // silences that last longer count as unavailability
  const OutputOptions& output;
  SummaryFiles* files = nullptr;
  unsigned jobs = 1;
  std::function<std::string(uint64_t seed)> command{};  // that runs the scenario with a seed
  ScenarioRequest request{};
};

// The exit status: 1 if a run did not end as the scenario expects, 4 if all such runs are
// undecided, 130 if interrupted.
int compare(const Comparison& comparison);

}  // namespace ordain::cli
