// `ordain run`, loaded. Each kind of work has its own file.
#pragma once

#include <ordain/compare.h>

#include <optional>
#include <string>
#include <vector>

#include "tools/cli/job.h"
#include "tools/cli/node_state.h"
#include "tools/cli/options/shared_options.h"
#include "tools/cli/reports/summary_files.h"
#include "tools/cli/told_run.h"

namespace ordain::cli {

struct RunCommand : Command {
  ToldRunOptions told;
  StateOptions state;
  SeriesOptions series;
  unsigned jobs = 0;
  bool until_failure = false;
  bool verify = false;
  std::vector<std::string> contenders;
  std::vector<std::string> sweep;
  std::string junit;
  uint64_t outage_ms = 250;

  bool has_many_seeds() const { return series.runs > 0 || series.seeds || series.time; }
  Duration outage() const { return milliseconds(static_cast<int64_t>(outage_ms)); }
};

struct ListedScenario {
  ScenarioOptions source;
  Scenario scenario;
  api::Seeds seeds{};
};

class RunJob;

Report run_once(RunJob& job);     // or show a node's state in that run
Report run_many(RunJob& job);     // seeds of one scenario
Report run_several(RunJob& job);  // scenarios, each with the result that it would get alone
Report run_sweep(RunJob& job);    // also a CSV table with a row for each seed
Report run_comparison(RunJob& job);

class RunJob : public JobOf<RunCommand> {
 public:
  RunJob(RunCommand& parsed, Printer& to);

  const Scenario& loaded() const { return scenarios.front().scenario; }
  api::Seeds seeds() const { return scenarios.front().seeds; }
  // Returns the command that runs one seed of a scenario.
  CommandLine seed_command(uint64_t seed, size_t scenario = 0) const;
  api::SeedsOptions seeds_options(ProgressDisplay& display) const;
  Warnings warnings_of(const std::vector<Problem>& problems, const Conclusion& conclusion,
                       size_t scenario = 0) const;

  std::vector<ListedScenario> scenarios;
  std::vector<api::Variant> variants;  // of --compare
  std::optional<SummaryFiles> files;
  unsigned jobs = 1;

 private:
  Report execute() override;
  Report report_crash(const platform::Death& death) override;
  void load_several();
  void load_comparison();
  void load_series();

  Report (*work_)(RunJob&) = run_once;
};

// Reports a run that has crashed or hung its worker.
Report report_lost_run(RunJob& job, const api::RunOutcome& run, const Scenario& repro);

// Each of the words holds one or more, with commas between; throws InputError.
std::vector<api::Variant> parse_contenders(const std::vector<std::string>& words);
// Returns "NAME, seeds 1 to 20: 58 passed, 2 failed".
std::string runs_summary(const std::string& name, api::Seeds seeds,
                         const std::vector<const api::Measurements*>& groups,
                         const Conclusion& conclusion);
// Returns the command that repeats the run of this reason.
inline std::string with_verify(const CommandLine& run, const VerdictReason& reason) {
  return (reason.rule == VerdictRule::determinism ? run.with("--verify") : run).text();
}
// Writes the members "unexpected", "failures", "verified" and "nondeterministic".
void write_failed_seeds(JsonWriter& out, const api::SeedsOutcome& outcome);

}  // namespace ordain::cli
