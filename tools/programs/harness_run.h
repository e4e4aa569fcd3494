// One run of `ordain test`, with the figures and files that Maelstrom's users expect of it.
#pragma once

#include <ordain/api.h>

#include <memory>
#include <string>
#include <vector>

#include "protocols/maelstrom/statistics.h"
#include "sim/base/json_writer.h"
#include "sim/run/measure.h"
#include "tools/programs/debuggers.h"
#include "tools/programs/results_folder.h"
#include "tools/programs/setup_findings.h"
#include "tools/report/run_plots.h"

namespace ordain::programs {

struct TestRun {
  api::RunOutcome run;  // with its record, if the test has a results folder
  maelstrom::Statistics statistics{};
  // The distinct remarks that Ordain has added to the nodes' logs, such as refused system calls.
  std::vector<std::string> remarks{};
  RunMeasures measures{};
  std::vector<NodeStack> stacks{};  // the run's own, and those of a campaign's other failures
  std::string missing_debugger{};   // see StackSearch
  api::SavedFailure saved{};        // its first failure
  ScenarioOutcome tally{};          // of this run alone, if TestRecorder::run() has made it
  report::RunPlots plots{};
  SetupFindings setup{};  // empty unless the set-up may explain the result

  // Returns the number with two decimals; "0.00" if there was no operation.
  std::string per_operation(uint64_t messages) const;
  void write_statistics(JsonWriter& out) const;  // as one object
};

class TestObserver;

// Records the run of the scenario's seed: its figures, scenario.json, history.edn, node-logs/ and
// the diagrams. The arguments must outlive it.
class TestRecorder {
 public:
  TestRecorder(const Registry& registry, const Scenario& scenario, ResultsFolder& results);
  ~TestRecorder();
  TestRecorder(const TestRecorder&) = delete;
  TestRecorder& operator=(const TestRecorder&) = delete;

  // Makes the run, and calls `on_result` before any slow work. Throws as api::run() does; after an
  // interrupt, the folder has the logs and the history so far.
  TestRun run(api::RunOptions options, const std::function<void(TestRun&)>& on_result);

  // These observe a campaign's run instead.
  const Names& names() const { return out_.run.names; }
  void take(const TraceEvent& event);
  TestRun finish(const RunResult& result);

 private:
  TestRun write_files();

  const Registry& registry_;
  const Scenario& scenario_;
  ResultsFolder& results_;
  PreparedRun prepared_;
  TestRun out_;
  std::unique_ptr<TestObserver> observer_;
  std::vector<OpRecord> history_;  // from the events, because an interrupted run has no result
};

// Returns a campaign with the run's first violation, because only that one gets a repro.
CampaignOutcome first_violation_of(const TestRun& test);

// Ends a single test as a campaign of one run ends. It repeats a run without a violation only if
// the options ask for that. Throws Interrupted.
void conclude_single_run(const Registry& registry, TestRun& test, const api::TestRuns& options);

// Returns the scenario's text, with its seed.
std::string text_with_seed(const Scenario& scenario);

}  // namespace ordain::programs
