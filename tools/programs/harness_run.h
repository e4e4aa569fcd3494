// One run of `ordain test`, with the figures and files that Maelstrom's users expect of it.
#pragma once

#include <ordain/api.h>

#include <string>
#include <vector>

#include "protocols/maelstrom/statistics.h"
#include "sim/base/json_writer.h"
#include "sim/explore/campaign/watched_run.h"
#include "sim/run/measure.h"
#include "tools/programs/debuggers.h"
#include "tools/programs/results_folder.h"
#include "tools/report/pages/run_record.h"
#include "tools/report/run_plots.h"

namespace ordain::programs {

struct TestRun {
  api::RunOutcome run;
  bool verified = false;
  maelstrom::Statistics statistics{};
  // The distinct remarks that Ordain has added to the nodes' logs, such as refused system calls.
  std::vector<std::string> remarks{};
  RunMeasures measures{};
  std::vector<NodeStack> stacks{};  // the run's own, and those of a campaign's other failures
  api::SavedFailure saved{};        // of a single test
  report::RunPlots plots{};
  std::optional<report::RunRecord> record{};  // if the test has a results folder

  // Returns the number with two decimals; "0.00" if there was no operation.
  std::string per_operation(uint64_t messages) const;
  void write_statistics(JsonWriter& out) const;  // as one object
};

// Runs the scenario's seed, and calls `on_result` before any slow work. Writes scenario.json,
// history.edn, node-logs/ and the diagrams. Throws as api::run() does; after an interrupt, the
// folder has the logs and the history so far.
TestRun run_test(const Registry& registry, const Scenario& scenario, api::RunOptions options,
                 ResultsFolder& results, const std::function<void(TestRun&)>& on_result);

// Does the same for the scenario's seed while a campaign runs it, with the callbacks of `options`.
// It completes the files, and calls `on_pass`, only if the run passes.
RunWatch watch_test(const Registry& registry, const Scenario& scenario,
                    const api::RunOptions& options, ResultsFolder& results,
                    const std::function<void(TestRun&)>& on_pass);

// These two do for a single test what a campaign does for its failures. The first saves a
// violation as it was found. The second verifies and shrinks it, and throws Interrupted.
void save_violation(const Registry& registry, TestRun& test, const api::ReproOptions& repros);
void examine_test(const Registry& registry, TestRun& test, const api::TestRuns& options);

// Returns the scenario's text, with its seed.
std::string text_with_seed(const Scenario& scenario);

}  // namespace ordain::programs
