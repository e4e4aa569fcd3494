// One run of `ordain test`, with the figures and files that Maelstrom's users expect of it.
#pragma once

#include <ordain/fuzz.h>
#include <ordain/run.h>

#include <string>
#include <vector>

#include "protocols/maelstrom/statistics.h"
#include "sim/base/json_writer.h"
#include "tools/programs/results_folder.h"

namespace ordain::programs {

struct TestRun {
  api::RunOutcome run;
  bool verified = false;
  maelstrom::Statistics statistics{};
  uint64_t client_messages = 0;  // sent by or to a client
  uint64_t server_messages = 0;  // all others, including those of services
  // The distinct remarks that Ordain has added to the nodes' logs, such as refused system calls.
  std::vector<std::string> remarks{};

  // Returns the number with two decimals; "0.00" if there was no operation.
  std::string per_operation(uint64_t messages) const;
  void write_statistics(JsonWriter& out) const;  // as one object
};

// Runs the scenario's seed, and verifies it if it violates a property. Writes scenario.json,
// history.edn, node-logs/ and, if Chart.js is installed, plots.html. Throws as api::run() does.
TestRun run_test(const Registry& registry, const Scenario& scenario, api::RunOptions options,
                 ResultsFolder& results);

// Saves and shrinks the run's violation, as a campaign does. Requires that it has one.
api::SavedFailure save_test_failure(const Registry& registry, const api::RunOutcome& run,
                                    const api::ReproOptions& options, const api::Control& control);

// Compares a cold start with a copy in each run of a campaign, and records the results in it.
void verify_all_runs(const Registry& registry, api::FuzzOutcome& outcome,
                     const api::Control& control);

// Returns the scenario's text, with its seed.
std::string text_with_seed(const Scenario& scenario);

}  // namespace ordain::programs
