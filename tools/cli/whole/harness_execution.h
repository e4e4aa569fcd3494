// The state that a single run and a campaign of `ordain test` share.
#pragma once

#include <memory>

#include "tools/cli/options.h"
#include "tools/cli/output_errors.h"
#include "tools/cli/progress.h"
#include "tools/cli/reports/fuzz_notices.h"
#include "tools/cli/run_many.h"
#include "tools/cli/story.h"
#include "tools/cli/whole/harness_command.h"
#include "tools/cli/whole/lone_command_report.h"
#include "tools/process/interrupt.h"
#include "tools/programs/clusters/setup_observer.h"
#include "tools/programs/harness_run.h"
#include "tools/programs/harness_steps.h"
#include "tools/report/pages/index_page.h"

namespace ordain::cli {

struct FirstRun;
struct RunReport;
struct SeedReport;

// One execution of the command. Its constructor opens every output.
class TestCommand {
 public:
  TestCommand(const TestOptions& options, const BoundProgram& bound, std::string typed);
  int execute();

 private:
  // harness_one_run.cc. Each write_index() returns the line that names a failure's page, if any.
  int one_run();
  programs::TestRun simulate(const Scenario& seeded, const Conclusion* campaign = nullptr);
  void save_early(programs::TestRun& test);
  void add_reruns(programs::TestRun& test);
  std::string write_index(const programs::TestRun& test, const report::TestScope& scope);
  std::string run_text(const programs::TestRun& test, RunReport report,
                       const report::TestScope& scope, const std::string& page_line) const;

  // harness_campaign.cc
  int many_runs();
  api::FuzzOutcome search(FirstRun& first);
  std::optional<SeedReport> describe_in_time(api::FuzzOutcome& campaign, int64_t spent_ms);
  SeedReport describe_seed(const api::FuzzOutcome& campaign);
  SeedReport report_seed(const programs::TestRun& test, const std::string& again) const;
  RunWatch watch_first_run(FirstRun& first);
  std::string write_index(const api::FuzzOutcome& campaign, const report::TestScope& scope);

  // harness_command.cc
  report::TestScope scope_of(const Evidence& evidence) const;
  void settle_scenario();
  void settle_in_time();
  void isolate_failed_start();
  std::vector<std::string> warnings_of(const programs::TestRun& test) const;
  api::TestRuns test_runs(const std::vector<programs::NodeStack>& known_stacks = {});
  void warn_of_named_faults(const Evidence& evidence) const;
  void warn_of_patterns(const std::map<std::string, uint64_t>& probes, uint64_t runs) const;
  void set_deadline(const std::string& verdict);
  void write_output(const std::function<void()>& write) { output_errors_.attempt(write); }
  int exit_status(api::Status status);
  bool is_logged(EventKind kind) const;
  std::string own_seed() const;
  std::string seed_command() const { return with_command_last(typed_ + " --seed " + own_seed()); }
  std::string results_line() const;
  void finish(const std::string& json, const std::string& text);

  const Stopwatch stopwatch_;
  const TestOptions& options_;
  const OutputOptions& output_;
  const Palette palette_;
  const std::string typed_;  // the command, without its seed
  const programs::TestPlan plan_;
  bool until_failure_ = options_.until_failure;
  Duration time_ = options_.time.empty() ? Duration{} : read_duration("--time", options_.time);
  Scenario scenario_;
  RunOutputs files_;
  SummaryFiles junit_;
  std::unique_ptr<programs::ResultsFolder> results_;
  std::optional<LoneCommandReport> command_report_;  // replaces the report of servers and clients
  api::ReproOptions repros_;
  std::optional<api::ReproFolder> repro_folder_;
  std::optional<programs::ResultsFolder> hidden_repros_;  // of a lone command without a store
  ProgressDisplay display_;
  FailureNotices notices_;
  bool fails_always_ = false;  // the campaign of a lone command does
  std::optional<Names> names_;
  std::optional<Story> story_;
  programs::SetupObserver setup_;  // of the run that simulate() makes
  std::optional<OutputFile> scenario_file_;
  std::optional<InterruptDeadline> deadline_;
  OutputErrors output_errors_;
  size_t saved_failures_ = 0;
  std::vector<programs::NodeStack> stacks_;  // of the saved failures
};

}  // namespace ordain::cli
