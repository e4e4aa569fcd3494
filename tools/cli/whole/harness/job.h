// `ordain test`: one of two searches gives a TestOutcome, and report_on() ends the test.
#pragma once

#include <memory>

#include "tools/cli/options.h"
#include "tools/cli/progress.h"
#include "tools/cli/reports/fuzz_notices.h"
#include "tools/cli/reports/summary_files.h"
#include "tools/cli/story.h"
#include "tools/cli/whole/harness/lone_command_report.h"
#include "tools/process/interrupt.h"
#include "tools/programs/clusters/setup_observer.h"
#include "tools/programs/harness_run.h"
#include "tools/programs/harness_steps.h"

namespace ordain::cli {

struct FirstRun;

class TestJob : public JobOf<TestCommand> {
 public:
  TestJob(TestCommand& parsed, Printer& to);

 private:
  Report execute() override;

  // shown_run.cc
  TestOutcome search_in_process();
  programs::TestRun simulate(const Scenario& seeded, const Conclusion* campaign = nullptr,
                             const std::string& repro = "");
  void save_early(programs::TestRun& test);
  void add_reruns(programs::TestRun& test, const std::string& of_campaign);
  ShownRun describe(const programs::TestRun& test, const std::string& again,
                    bool fails_always = false) const;
  ShownRun describe_simulated(programs::TestRun& test, const api::FuzzOutcome& campaign,
                              const api::SavedFailure* saved);

  // campaign.cc
  TestOutcome search_in_workers();
  void set_commands(api::FuzzOutcome& outcome) const;
  api::FuzzOutcome search(FirstRun& first);
  ShownRun describe_in_time(api::FuzzOutcome& campaign, int64_t spent_ms);
  ShownRun describe_seed(const api::FuzzOutcome& campaign);
  RunWatch watch_first_run(FirstRun& first);

  // environment.cc
  void try_environment(const DistinctFailure& found, const std::string& repro);
  Report test_in_fitting_environment();
  Report report_missing(const std::vector<std::string>& variables);

  // job.cc
  std::vector<std::string> untried_faults(const ScenarioOutcome& tally) const;
  void set_date(const std::string& date);
  void settle_scenario();
  void settle_in_time();
  void isolate_failed_start();
  api::TestRuns test_runs(const std::vector<programs::NodeStack>& known_stacks = {});
  void warn_of(const std::vector<std::string>& texts) const;
  void set_deadline(const std::string& verdict);
  Report report_for_store(Document document, const Members& members) const;
  Report report_on(TestOutcome test);
  Report deliver(Report report);
  Report report_errors(int status);
  bool is_logged(EventKind kind) const;
  CommandLine scenario_command() const;
  CommandLine seed_command(const std::string& seed) const;
  std::string own_command() const;  // with the scenario's own seed

  programs::TestPlan plan_;  // making it binds the program, which may build it
  const Stopwatch stopwatch_;
  Duration time_ = command.series.time.value_or(Duration{});
  Scenario scenario_ = plan_.load(registry);
  RunOutputs files_{*this, command.files, scenario_};
  SummaryFiles junit_{"", command.junit};
  std::unique_ptr<programs::ResultsFolder> results_;
  std::unique_ptr<TestReport> report_;
  api::ReproOptions repros_;
  std::optional<api::ReproFolder> repro_folder_;
  std::optional<programs::ResultsFolder> hidden_repros_;  // of a lone command without a store
  ProgressDisplay display_;
  std::optional<Names> names_;
  std::optional<Story> story_;
  programs::SetupObserver setup_;  // of the run that simulate() makes
  std::optional<OutputFile> scenario_file_;
  std::optional<InterruptDeadline> deadline_;
  Save page_;  // of --report
  size_t saved_failures_ = 0;
  bool has_tried_environment_ = false;
  std::vector<programs::NodeStack> stacks_;  // of the saved failures
};

}  // namespace ordain::cli
