// The state that a single run and a campaign of `ordain test` share.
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
#include "tools/report/pages/index_page.h"

namespace ordain::cli {

struct FirstRun;
struct SeedReport;

class TestJob : public JobOf<TestCommand> {
 public:
  TestJob(TestCommand& parsed, Printer& to);

 private:
  Report execute() override;

  // one_run.cc
  Report one_run();
  programs::TestRun simulate(const Scenario& seeded, const Conclusion* campaign = nullptr,
                             const std::string& repro = "");
  void save_early(programs::TestRun& test);
  void add_reruns(programs::TestRun& test, const std::string& of_campaign);

  // campaign.cc
  Report many_runs();
  void set_commands(api::FuzzOutcome& outcome) const;
  api::FuzzOutcome search(FirstRun& first);
  std::optional<SeedReport> describe_in_time(api::FuzzOutcome& campaign, int64_t spent_ms);
  SeedReport describe_seed(const api::FuzzOutcome& campaign);
  SeedReport report_seed(const programs::TestRun& test, const std::string& again,
                         bool fails_always = false) const;
  RunWatch watch_first_run(FirstRun& first);
  Save index_of(const api::FuzzOutcome& campaign);

  // environment.cc
  void try_environment(const DistinctFailure& found, const std::string& repro);
  Report test_in_fitting_environment();
  Report report_missing(const std::vector<std::string>& variables);

  // job.cc
  TestScope scope_of(const Evidence& evidence, const std::map<std::string, uint64_t>& probes) const;
  void set_date(const std::string& date);
  void settle_scenario();
  void settle_in_time();
  void isolate_failed_start();
  std::vector<std::string> warnings_of(const programs::TestRun& test) const;
  api::TestRuns test_runs(const std::vector<programs::NodeStack>& known_stacks = {});
  void warn_of(const std::vector<std::string>& texts) const;
  void warn_of_named_faults(const Conclusion& conclusion) const;
  void set_deadline(const std::string& verdict);
  Report report_for_store(Document document, const Members& members) const;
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
