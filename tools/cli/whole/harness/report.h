// The text and JSON that `ordain test` adds to the reports of `run` and `fuzz`.
#pragma once

#include <string>

#include "tools/cli/reports/fuzz_notices.h"
#include "tools/cli/run_report.h"
#include "tools/cli/terminal.h"
#include "tools/cli/whole/harness/command.h"
#include "tools/programs/harness_run.h"
#include "tools/report/pages/index_page.h"

namespace ordain::cli {

// The limits of a test's result.
struct TestScope {
  std::vector<std::string> untried{};  // the words of --faults that no run had
};

// What a report says of the whole test.
struct TestEnding {
  bool has_passed = false;
  TestScope scope;
  Blocks page_row;  // names the index or a failure's page, if there is one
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

  // `again` is the `ordain test` that repeats the run.
  virtual Document of_run(const programs::TestRun& test, const std::string& again, RunReport report,
                          const TestEnding& ending) const;
  // Describes the run of a campaign whose files are in the results folder.
  virtual Blocks rows_of_seed(const programs::TestRun& test, const std::string& again,
                              bool fails_always) const;
  virtual std::string summary_of(const FuzzReport& report) const {
    return report.conclusion.summary;
  }
  virtual Document of_campaign(const FuzzReport& report, const Blocks& seed_rows,
                               const TestEnding& ending) const;

  Blocks results_row() const;

 protected:
  const JobOf<TestCommand>& job_;
  const Palette& palette_ = job_.palette;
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
