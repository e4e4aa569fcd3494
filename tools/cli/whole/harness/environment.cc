// Keeps a lone command from failing merely because it lacks its caller's date or variables.
#include <utility>

#include "protocols/cluster/start_date.h"
#include "sim/base/strings.h"
#include "sim/base/text.h"
#include "sim/explore/campaign/seed_token.h"
#include "tools/cli/reports/command_report.h"
#include "tools/cli/reports/json_report.h"
#include "tools/cli/whole/harness/job.h"
#include "tools/files/own_files.h"
#include "tools/programs/clusters/environment_trial.h"

namespace ordain::cli {
namespace {

// Abandons a run or a campaign whose failures are not the command's.
struct UnfitEnvironment : std::exception {
  explicit UnfitEnvironment(clusters::MissingEnvironment found) : missing(std::move(found)) {}
  clusters::MissingEnvironment missing;
};

}  // namespace

// Called at each new failure, so that a campaign does not first spend its time on false ones. A
// token, like a repro, stands for a run of the past.
void TestJob::try_environment(const DistinctFailure& found, const std::string& repro) {
  if (!is_lone_command() || is_seed_token(command.seed.text) ||
      found.first.verdict != Verdict::violation || std::exchange(has_tried_environment_, true))
    return;
  const bool is_first = found.first.seed() == scenario_.seed;
  if (!is_first && repros_.workers.jobs == 1) return;  // the first seed has not failed
  const TimeLimit limit(time_, milliseconds(stopwatch_.ms()));
  api::Control control = display_.control();
  control.stop = [&] { return interrupted() || limit.has_ended(TimeLimit::Work::shrinking); };
  auto missing =
      clusters::find_missing_environment(registry, plan_, is_first, repros_.workers, control);
  if (!missing) return;
  if (!repro.empty()) remove_if_own(repro);
  throw UnfitEnvironment(std::move(*missing));
}

Report TestJob::test_in_fitting_environment() {
  const auto test = [&] {
    return report_on(command.is_campaign() ? search_in_workers() : search_in_process());
  };
  try {
    return test();
  } catch (const UnfitEnvironment& unfit) {
    display_.finish();
    if (!unfit.missing.variables.empty()) return report_missing(unfit.missing.variables);
    set_date(unfit.missing.date);
  }
  if (!output.quiet) {
    display_.note("the command fails on " + std::string(cluster::kDayOfDefaultDate) +
                  " and passes today, so it gets --date " + command.flags.date + "\n");
  }
  results_->clear_logs();
  if (time_.ns > 0) time_ = std::max(time_ - milliseconds(stopwatch_.ms()), Duration{1});
  return test();
}

// Their values may be secrets, which the command could print, so only the user passes them on.
Report TestJob::report_missing(const std::vector<std::string>& variables) {
  const bool is_typed = program.names_command();
  const std::string them = variables.size() == 1 ? "it" : "them";
  Conclusion conclusion;
  conclusion.add({VerdictRule::limits,
                  "the command fails without your " + join(variables, " and ") +
                      ", and passes with " + them + "; " +
                      (is_typed ? "pass " + them + " on with --env"
                                : "set " + them + R"( in the file .env, or in the job's "env")")});
  CommandLine next = scenario_command();
  if (command.series.runs > 0) next = next.with("--runs", std::to_string(command.series.runs));
  if (command.series.time) next = next.with("--time", command.given.at("--time").back());
  for (const std::string& name : variables) next = next.with("--env", name);
  Report out =
      report_for_store({conclusion, command_row("next", is_typed ? command_last(next) : "")},
                       [&](JsonWriter& json) { json.field("missing_variables", variables); });
  junit_.add_junit(out, "ordain test", [&] {
    return std::vector{junit_suite(registry, scenario_, conclusion, 0, {})};
  });
  return deliver(std::move(out));
}

}  // namespace ordain::cli
