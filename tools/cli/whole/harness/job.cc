#include "tools/cli/whole/harness/job.h"

#include <ordain/load.h>

#include <ctime>
#include <utility>

#include "protocols/cluster/jobs/interference.h"
#include "sim/base/error.h"
#include "sim/base/quirks/scenarios.h"
#include "sim/base/strings.h"
#include "sim/base/text.h"
#include "sim/explore/campaign/seed_token.h"
#include "sim/scenario/in_vain.h"
#include "sim/scenario/lone_command.h"
#include "tools/api/run_steps.h"
#include "tools/api/with_seed.h"
#include "tools/cli/options/fault_options.h"
#include "tools/cli/options/shared_options.h"
#include "tools/cli/reports/command_report.h"
#include "tools/cli/scenario_files.h"
#include "tools/cli/whole/harness/software.h"
#include "tools/process/run_deadline.h"
#include "tools/programs/aimed_search.h"
#include "tools/programs/clusters/environment_trial.h"
#include "tools/programs/failure_evidence.h"
#include "tools/programs/nemesis.h"
#include "tools/programs/runner/code/sites.h"
#include "tools/programs/store_files.h"
#include "tools/programs/worker_faults.h"
#include "tools/report/pages/index_page.h"

namespace ordain::cli {
namespace {

// Printed commands get the date itself, so that they repeat the run.
void give_date(TestCommand& command, const std::string& date) {
  command.flags.date = date;
  command.given["--date"] = {date};
}

programs::TestPlan bind_test(JobOf<TestCommand>& job) {
  TestCommand& command = job.command;
  settle_test_flags(command, job.printer);
  job.bind();
  // It is rounded up, because the build may have just issued a certificate.
  if (command.flags.date == "now") give_date(command, clusters::date_text(std::time(nullptr) + 1));
  programs::TestPlan out{command.flags, command.settings, job.cluster, {}, job.warn};
  if (is_seed_token(command.seed.text) && !command.is_campaign()) {
    const SeedToken token = read_seed_token(command.seed.text);
    out.seed = token.seed;
    out.flags.rules = token.rules;
  } else if (!command.seed.text.empty()) {
    out.seed = command.seed.value_or(0);
  }
  return out;
}

Duration run_time_of_test(const std::optional<Duration>& given) {
  const Duration time = given.value_or(programs::kProgramRunTime);
  if (programs::kProgramRunTime <= time && time <= kMaxDuration * 24) return time;
  throw InputError("--run-time",
                   Problem{"", format_duration(time) + " is not allowed", "10m to 24h",
                           "to set the length of a run, use --time-limit"});
}

// The default folder is no reason to refuse a test, unlike one that the user has named.
std::unique_ptr<programs::ResultsFolder> open_results(const TestCommand& options,
                                                      const std::string& name, const Warn& warn) {
  const std::string store = options.store.empty() ? "store" : options.store;
  try {
    return std::make_unique<programs::ResultsFolder>(options.no_store ? "" : store, name);
  } catch (const InputError& error) {
    if (!options.store.empty()) throw;
    warn({"no results are kept: " + error.problems().front().text()});
    return std::make_unique<programs::ResultsFolder>("", name);
  }
}

}  // namespace

TestJob::TestJob(TestCommand& parsed, Printer& to)
    : JobOf(parsed, to),
      plan_(bind_test(*this)),
      results_(open_results(command, scenario_.name, warn)),
      report_(is_lone_command() ? std::make_unique<LoneCommandReport>(*this, results_->path())
                                : std::make_unique<TestReport>(*this, results_->path())),
      display_(output.quiet || command.log_stderr || command.log_net_send || command.log_net_recv,
               warn) {
  command.settle_repros();
  repros_ = command.repros;
  // The run of a lone command has nothing to remove but its stalls.
  if (is_lone_command() && std::ranges::all_of(scenario_.faults, is_switch)) repros_.shrink = false;
  repros_.workers.jobs = jobs_or_default(command.jobs, command.run_memory_mb);
  repros_.workers.time = run_time_of_test(command.run_time);
  repros_.workers.memory = command.run_memory_mb << 20;
  if (repros_.folder.empty()) repros_.folder = results_->path();
  if (repros_.folder.empty() && command.is_campaign()) {
    repros_.folder = api::ReproOptions{}.folder;
    // A test runner that searches its folder would see the repros appear, and take another path.
    if (is_lone_command())
      repros_.folder = hidden_repros_.emplace(repros_.folder, scenario_.name).path();
  }
  if (!command.repros.folder.empty()) repro_folder_.emplace(repros_.folder);
  if (!command.saved_scenario.empty())
    scenario_file_.emplace("--save-scenario", command.saved_scenario);
}

// The cluster did not start for the seed that measures its start-up. If the test's own seed fails
// in that way too, faults would only hide the cause. Settings and tokens may refer to the faults.
void TestJob::isolate_failed_start() {
  if (command.is_campaign() && !std::exchange(command.until_failure, true)) {
    warn_of(
        {"a run without faults ended before the cluster was ready, so the campaign ends at its "
         "first failure"});
  }
  if (scenario_.faults.empty() || !command.settings.empty() || is_seed_token(command.seed.text))
    return;
  programs::TestPlan calm = plan_;
  calm.flags.nemesis = {"none"};
  Scenario faultless = calm.load(registry);
  api::RunOptions how;
  how.control = display_.control();
  const RunResult result = api::run(registry, faultless, how).result;
  display_.finish();
  if (result.verdict != Verdict::pass && result.operations.ok == 0)
    scenario_ = std::move(faultless);
}

// Moves the faults and the time limit behind the nodes' start-up.
void TestJob::settle_scenario() {
  auto settled = plan_.settle(registry, scenario_, display_.control(), *results_);
  display_.finish();  // the next run counts its events from 0
  if (settled) {
    scenario_ = std::move(*settled);
  } else if (cluster) {
    isolate_failed_start();
  }
  if (!is_seed_token(command.seed.text)) refuse_mistakes(scenario_);
  if (is_seed_token(command.seed.text)) {
    scenario_ = api::with_seed(registry, scenario_, command.seed.text, display_.control());
  }
  if (scenario_file_) save_text(*scenario_file_, programs::text_with_seed(scenario_));
}

// If the start-up alone takes longer than a run may, the campaign gets no time and checks nothing.
void TestJob::settle_in_time() {
  const RunDeadline deadline(TimeLimit(time_).left_for(TimeLimit::Work::any));
  try {
    settle_scenario();
  } catch (const Interrupted&) {
    if (interrupted() || !RunDeadline::has_passed()) throw;
    display_.finish();
    warn_of({"--time ended before the nodes had started"});
    time_ = Duration{1};
  }
}

void TestJob::set_date(const std::string& date) {
  give_date(command, date);
  plan_.flags.date = date;
  scenario_ = plan_.load(registry);
  settle_scenario();
}

bool TestJob::is_logged(EventKind kind) const {
  return (kind == EventKind::log && command.log_stderr) ||
         (kind == EventKind::send && command.log_net_send) ||
         (kind == EventKind::deliver && command.log_net_recv);
}

// The command has the options that decide the run.
CommandLine TestJob::scenario_command() const {
  CommandLine out = suggested_command(registry, "test");
  for (const std::string& flag : command.scenario_flags) {
    if (!command.has(flag)) continue;
    if (flag == "--nemesis" && !scenario_.rules().has(quirk::kills_unlike_maelstrom)) {
      const auto faults = programs::selected_faults(plan_.flags, cluster ? &*cluster : nullptr);
      out = out.with("--faults", faults.all().empty() ? "none" : join(faults.exact_words(), ","));
      continue;
    }
    for (const std::string& value : command.given.at(flag)) out = out.with(flag, value);
  }
  return out;
}

CommandLine TestJob::seed_command(const std::string& seed) const {
  return scenario_command().with("--seed", seed);
}

std::string TestJob::own_command() const {
  return command_last(seed_command(seed_of_test(command, scenario_)));
}

std::vector<std::string> TestJob::untried_faults(const ScenarioOutcome& tally) const {
  std::vector<std::string> untried = programs::untried_faults(scenario_, tally.evidence.faults);
  if (cluster && cluster->shares_machine) untried = programs::worker_faults_among(untried);
  if (is_lone_command()) {
    std::erase_if(untried,
                  [](const auto& word) { return !is_listed(word, programs::kFaultsOfCommand); });
  }
  // A server's requests rarely arrive at the same instant.
  if (!is_lone_command() || !tally.probes.contains(cluster::kStartedThreads) ||
      !runner::why_no_code_sites().empty())
    std::erase(untried, "switch");
  return untried;
}

void TestJob::warn_of(const std::vector<std::string>& texts) const {
  for (const std::string& text : texts) printer.warn({{text, {}, true}});
}

void TestJob::set_deadline(const std::string& verdict) {
  const std::string& folder = results_->path();
  deadline_.emplace(terminal_bytes("interrupted" + verdict +
                                   (folder.empty() ? "" : "; the results so far are in " + folder) +
                                   "\n"));
}

// Unlike other subcommands, it reports each file that could not be written, and keeps a failure's
// status.
Report TestJob::report_errors(int status) {
  output_errors.attempt([&] { results_->require_complete(); });
  Report out{interrupted()                               ? kInterruptedStatus
             : status == 0 && !output_errors.all.empty() ? 2
                                                         : status};
  for (const InputError& error : std::exchange(output_errors.all, {})) out.add_error(error.what());
  return out;
}

api::TestRuns TestJob::test_runs(const std::vector<programs::NodeStack>& known_stacks) {
  constexpr size_t kMostStacks = 5;
  api::TestRuns how{command.series.runs, {},      command.until_failure,
                    command.verify,      repros_, display_.control()};
  how.repros.on_saved = [this](const api::SavedFailure& saved) {
    ++saved_failures_;
    if (!output.quiet && !interrupted() && !is_lone_command())
      display_.note(report_->before_reruns(saved));
  };
  how.repros.on_final = [this, known_stacks](api::SavedFailure& saved) {
    // describe_seed() stores this run anyway, and the step cache cannot repeat a runner's limit.
    if (saved_failures_ == 1 && saved.failure.is_undecided() && !saved.shrunk) return;
    const programs::EvidenceOptions evidence{display_.control(), stacks_.size() < kMostStacks,
                                             software_summary(cluster), known_stacks};
    if (auto stack = programs::keep_evidence(registry, saved, evidence)) {
      stacks_.push_back(std::move(*stack));
    }
  };
  return how;
}

// The results folder gets the JSON, whichever form is printed.
Report TestJob::report_for_store(Document document, const Members& members) const {
  Report out = report(std::move(document), {});
  out.members = json_members(members);
  return out;
}

Report TestJob::report_on(TestOutcome test) {
  const api::FuzzOutcome& campaign = test.campaign;
  test.untried = untried_faults(test.tally());
  test.repro_folder = repros_.folder;
  printer.warn(fault_warnings(registry,
                              programs::selected_faults(plan_.flags, cluster ? &*cluster : nullptr),
                              scenario_, campaign.conclusion));
  warn_of(test.shown.warnings);
  FuzzReport whole{registry,          campaign.scenarios, campaign.campaign,
                   campaign.failures, campaign.options,   campaign.conclusion};
  Document document = report_->document_of(test, whole);
  document.brief = test.shown.brief;
  Report out = report_for_store(std::move(document), [&](JsonWriter& json) {
    if (command.is_campaign()) write_members(json, whole);
    write_software_members(json, cluster);
    if (test.has_passed()) json.field("untried_faults", test.untried);
  });
  if (std::string& members = *out.members; !test.shown.members.empty())
    members += (members.empty() ? "" : ",") + test.shown.members;
  junit_.add_junit(out, "ordain test", [&] {
    auto suites = campaign_suites(registry, campaign.scenarios, campaign.campaign);
    // CI systems track a case by its name, and a single test has always had that of `run`.
    for (JunitCase& each : suites.front().cases) {
      if (each.name == "undecided" && !command.is_campaign()) each.name = "verdict";
    }
    return suites;
  });
  out.saves.emplace_back([&](const Document& printed) {
    results_->append("index.html",
                     report::index_page(printed, registry, campaign, results_->path()));
    if (repros_.folder != results_->path())
      report::save_index_of_repros(printed, registry, campaign, repros_.folder, warn);
  });
  return deliver(std::move(out));
}

Report TestJob::deliver(Report report) {
  deadline_.reset();
  display_.finish();
  report.saves.emplace(report.saves.begin(),
                       [this, json = printer.json_of(report)](const Document&) {
                         results_->append("results.json", json);
                       });
  report.saves.push_back(page_);
  show(report);
  return report_errors(report.status);
}

Report TestJob::execute() {
  set_deadline("");
  try {
    settle_in_time();
    return test_in_fitting_environment();
  } catch (const Interrupted&) {
    display_.finish();
    results_->keep();
    const Conclusion ended{"the run was interrupted before its verdict", {api::interruption()}};
    printer.note(text_of(Document{ended, report_->results_row()}, palette));
    return report_errors(static_cast<int>(ended.status()));
  }
}

}  // namespace ordain::cli
