// The outcome of `ordain test`, and what its report adds to that of `fuzz`.
#pragma once

#include <string>

#include "tools/cli/fuzz_report.h"
#include "tools/cli/reports/fuzz_notices.h"
#include "tools/cli/run_report.h"
#include "tools/cli/terminal.h"
#include "tools/cli/whole/harness/command.h"
#include "tools/programs/harness_run.h"

namespace ordain::cli {

// Describes the run whose files are in the results folder.
struct ShownRun {
  Blocks rows{};
  std::string brief{};    // see Document::brief
  std::string members{};  // of the report's JSON object; empty if no run is described
  std::vector<std::string> warnings{};
};

struct TestOutcome {
  api::FuzzOutcome campaign;
  ShownRun shown{};
  std::string repro_folder{};
  std::vector<std::string> untried{};  // the words of --faults that no run had

  const ScenarioOutcome& tally() const { return campaign.campaign.scenarios.front(); }
  // A violation that the scenario expects is no pass of the program.
  bool has_passed() const { return campaign.conclusion.passed() && tally().failures.empty(); }
};

// The text of a test of servers and their clients. LoneCommandReport replaces it for a command.
class TestReport {
 public:
  // `results` is the results folder, or empty.
  TestReport(const JobOf<TestCommand>& job, std::string results)
      : job_(job), results_(std::move(results)) {}
  virtual ~TestReport() = default;

  // These announce a failure before the report, or return "".
  virtual std::string while_searching(const api::SavedFailure& saved) {
    return notices_.while_searching(saved);
  }
  std::string before_reruns(const api::SavedFailure& saved) {
    return notices_.before_reruns(saved);
  }

  // Returns ShownRun::rows. `again` is the `ordain test` that repeats the run.
  virtual Blocks rows_of_run(const programs::TestRun& test, RunReport run, const std::string& again,
                             bool fails_always) const;
  virtual Document document_of(const TestOutcome& test, FuzzReport campaign) const;

  Blocks results_row() const;

 protected:
  const JobOf<TestCommand>& job_;
  const std::string results_;

 private:
  FailureNotices notices_;
};

// Returns the value of --seed that repeats the scenario's run.
std::string seed_of_test(const TestCommand& command, const Scenario& scenario);

// Returns a paragraph for each stack. `stored` replays the run that is in the results folder.
Blocks stack_paragraphs(const programs::TestRun& test, const std::optional<CommandLine>& stored);

// Write members of an open object. `results` is the folder, or empty.
void write_test_members(JsonWriter& out, const programs::TestRun& test, const std::string& results);
void write_repro_members(JsonWriter& out, const api::SavedFailure& saved);

// Returns the line of --log-stderr, --log-net-send or --log-net-recv for the event.
std::string logged_line(const TraceEvent& event, const Names& names);

}  // namespace ordain::cli
