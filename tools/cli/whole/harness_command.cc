#include "tools/cli/whole/harness_command.h"

#include <ordain/load.h>

#include <utility>

#include "sim/base/error.h"
#include "sim/explore/campaign/seed_token.h"
#include "tools/api/run_steps.h"
#include "tools/api/with_seed.h"
#include "tools/cli/options/fault_options.h"
#include "tools/cli/options/shared_options.h"
#include "tools/cli/paragraph.h"
#include "tools/cli/reports/result_line.h"
#include "tools/cli/scenario_files.h"
#include "tools/cli/whole/harness_execution.h"
#include "tools/cli/whole/harness_software.h"
#include "tools/files/warnings.h"
#include "tools/process/run_deadline.h"
#include "tools/programs/aimed_search.h"
#include "tools/programs/failure_evidence.h"
#include "tools/programs/nemesis.h"
#include "tools/programs/store_files.h"
#include "tools/programs/worker_faults.h"

namespace ordain::cli {
namespace {

programs::TestPlan plan_of_test(const TestOptions& options, const BoundProgram& bound) {
  programs::TestPlan out{options.flags, options.settings, bound.cluster()};
  if (is_seed_token(options.seed) && !options.is_campaign()) {
    out.seed = read_seed_token(options.seed).seed;
  } else if (!options.seed.empty()) {
    out.seed = parse_seed(options.seed);
  }
  return out;
}

Duration run_time_of_test(const std::string& text) {
  if (text.empty()) return programs::kProgramRunTime;
  const Duration time = read_duration("--run-time", text);
  if (programs::kProgramRunTime <= time && time <= kMaxDuration * 24) return time;
  throw InputError("--run-time", Problem{"", text + " is not allowed", "10m to 24h",
                                         "to set the length of a run, use --time-limit"});
}

// The default folder is no reason to refuse a test, unlike one that the user has named.
std::unique_ptr<programs::ResultsFolder> open_results(const TestOptions& options,
                                                      const std::string& name) {
  const std::string store = options.store.empty() ? "store" : options.store;
  try {
    return std::make_unique<programs::ResultsFolder>(options.no_store ? "" : store, name);
  } catch (const InputError& error) {
    if (!options.store.empty()) throw;
    write_lines(stderr, "warning", "no results are kept: " + error.problems().front().text());
    return std::make_unique<programs::ResultsFolder>("", name);
  }
}

}  // namespace

TestCommand::TestCommand(const TestOptions& options, const BoundProgram& bound, std::string typed)
    : options_(options),
      output_(options.end.output),
      palette_(output_.palette()),
      typed_(std::move(typed)),
      plan_(plan_of_test(options, bound)),
      scenario_(plan_.load(bound_registry())),
      files_(options.files, scenario_),
      junit_("", options.end.junit),
      results_(open_results(options, scenario_.name)),
      repros_(options.end.repros),
      display_(output_.quiet || options.log_stderr || options.log_net_send ||
               options.log_net_recv) {
  if (bound.is_lone_command()) command_report_.emplace(options, results_->path());
  // The run of a lone command has nothing to remove but its stalls.
  repros_.shrink = !options.end.no_shrink && !(command_report_ && scenario_.faults.empty());
  repros_.shrink_time = shrink_time_of(options.end);
  repros_.workers.jobs = jobs_or_default(options.jobs, options.run_memory_mb);
  repros_.workers.time = run_time_of_test(options.run_time);
  repros_.workers.memory = options.run_memory_mb << 20;
  if (repros_.folder.empty()) repros_.folder = results_->path();
  if (repros_.folder.empty() && options.is_campaign()) {
    repros_.folder = api::ReproOptions{}.folder;
    // A test runner that searches its folder would see the repros appear, and take another path.
    if (command_report_)
      repros_.folder = hidden_repros_.emplace(repros_.folder, scenario_.name).path();
  }
  if (!options.end.repros.folder.empty()) repro_folder_.emplace(repros_.folder);
  if (options.saved_scenario.empty()) return;
  scenario_file_.emplace("--save-scenario", options.saved_scenario);
}

// The cluster did not start for the seed that measures its start-up. If the test's own seed fails
// in that way too, faults would only hide the cause. Settings and tokens may refer to the faults.
void TestCommand::isolate_failed_start() {
  if (options_.is_campaign() && !std::exchange(until_failure_, true)) {
    write_lines(stderr, "warning",
                "a run without faults ended before the cluster was ready, so the campaign ends at "
                "its first failure");
  }
  if (scenario_.faults.empty() || !options_.settings.empty() || is_seed_token(options_.seed))
    return;
  programs::TestPlan calm = plan_;
  calm.flags.nemesis = {"none"};
  Scenario faultless = calm.load(bound_registry());
  api::RunOptions how;
  how.control = display_.control();
  const RunResult result = api::run(bound_registry(), faultless, how).result;
  display_.finish();
  if (result.verdict != Verdict::pass && result.operations.ok == 0)
    scenario_ = std::move(faultless);
}

// Moves the faults and the time limit behind the nodes' start-up.
void TestCommand::settle_scenario() {
  auto settled = plan_.settle(bound_registry(), scenario_, display_.control(), *results_);
  display_.finish();  // the next run counts its events from 0
  if (settled) {
    scenario_ = std::move(*settled);
  } else if (plan_.cluster) {
    isolate_failed_start();
  }
  if (!options_.settings.empty()) warn(scenario_, api::warnings(scenario_));
  if (is_seed_token(options_.seed)) {
    scenario_ = api::with_seed(bound_registry(), scenario_, options_.seed, display_.control());
  }
  if (!scenario_file_) return;
  scenario_file_->write(programs::text_with_seed(scenario_));
  scenario_file_->close();
}

// If the start-up alone takes longer than a run may, the campaign gets no time and checks nothing.
void TestCommand::settle_in_time() {
  const RunDeadline deadline(TimeLimit(time_).left_for(TimeLimit::Work::any));
  try {
    settle_scenario();
  } catch (const Interrupted&) {
    if (interrupted() || !RunDeadline::has_passed()) throw;
    display_.finish();
    write_lines(stderr, "warning", "--time ended before the nodes had started");
    time_ = Duration{1};
  }
}

bool TestCommand::is_logged(EventKind kind) const {
  return (kind == EventKind::log && options_.log_stderr) ||
         (kind == EventKind::send && options_.log_net_send) ||
         (kind == EventKind::deliver && options_.log_net_recv);
}

std::string TestCommand::own_seed() const {
  return is_seed_token(options_.seed) ? options_.seed : std::to_string(scenario_.seed);
}

std::string TestCommand::results_line() const {
  return results_->path().empty() ? "" : labelled_command(palette_, "results", results_->path());
}

report::TestScope TestCommand::scope_of(const Evidence& evidence) const {
  std::vector<std::string> untried = programs::untried_faults(scenario_, evidence.faults);
  if (plan_.cluster && plan_.cluster->shares_machine)
    untried = programs::worker_faults_among(untried);
  if (command_report_) std::erase_if(untried, [](const auto& word) { return word != "stall"; });
  return {std::move(untried), software_summary(plan_.cluster)};
}

void TestCommand::warn_of_named_faults(const Evidence& evidence) const {
  const programs::ClusterDefaults* file = plan_.cluster ? &*plan_.cluster : nullptr;
  warn_of_faults(programs::selected_faults(options_.flags, file), scenario_, evidence);
}

void TestCommand::warn_of_patterns(const std::map<std::string, uint64_t>& probes,
                                   uint64_t runs) const {
  for (const std::string& text : programs::unmatched_patterns(scenario_, probes, runs)) {
    write_lines(stderr, "warning", text);
  }
}

void TestCommand::set_deadline(const std::string& verdict) {
  const std::string& folder = results_->path();
  deadline_.emplace(terminal_bytes("interrupted" + verdict +
                                   (folder.empty() ? "" : "; the results so far are in " + folder) +
                                   "\n"));
}

int TestCommand::exit_status(api::Status status) {
  write_output([&] { results_->require_complete(); });
  for (const InputError& error : output_errors_.all()) write_lines(stderr, "error", error.what());
  if (interrupted()) return kInterruptedStatus;
  return status == api::Status::passed && !output_errors_.all().empty() ? 2
                                                                        : static_cast<int>(status);
}

api::TestRuns TestCommand::test_runs(const std::vector<programs::NodeStack>& known_stacks) {
  constexpr size_t kMostStacks = 5;
  api::TestRuns how{options_.runs,   {},      until_failure_,
                    options_.verify, repros_, display_.control()};
  how.repros.on_saved = [this](const api::SavedFailure& saved) {
    ++saved_failures_;
    if (!output_.quiet && !interrupted() && !command_report_)
      display_.note(notices_.before_reruns(saved));
  };
  how.repros.on_final = [this, known_stacks](api::SavedFailure& saved) {
    // describe_seed() stores this run anyway, and the step cache cannot repeat a runner's limit.
    if (saved_failures_ == 1 && saved.failure.is_undecided() && !saved.shrunk) return;
    const programs::EvidenceOptions evidence{display_.control(), stacks_.size() < kMostStacks,
                                             software_summary(plan_.cluster), known_stacks};
    if (auto stack = programs::keep_evidence(bound_registry(), saved, evidence)) {
      stacks_.push_back(std::move(*stack));
    }
  };
  return how;
}

std::vector<std::string> TestCommand::warnings_of(const programs::TestRun& test) const {
  // The report of a cluster lists them.
  if (scenario_.nodes.is_cluster_file() && !output_.quiet && !output_.json()) return {};
  return test.remarks;
}

void TestCommand::finish(const std::string& json, const std::string& text) {
  deadline_.reset();
  display_.finish();
  write_to(stdout, output_.json() ? json : text);
  results_->append("results.json", json);
}

int TestCommand::execute() {
  set_deadline("");
  try {
    settle_in_time();
    return options_.is_campaign() ? many_runs() : one_run();
  } catch (const Interrupted&) {
    display_.finish();
    results_->keep();
    const Conclusion ended{"the run was interrupted before its verdict", {api::interruption()}};
    write_to(stderr, result_line(ended, palette_) + results_line());
    return exit_status(ended.status());
  }
}

int execute_test(const TestOptions& options, const BoundProgram& bound, std::string typed) {
  return TestCommand(options, bound, std::move(typed)).execute();
}

}  // namespace ordain::cli
