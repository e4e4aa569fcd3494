#include "tools/cli/harness_command.h"

#include <ordain/load.h>

#include <algorithm>
#include <memory>

#include "sim/base/error.h"
#include "sim/core/cluster_file_names.h"
#include "sim/disk/disk_effect.h"
#include "sim/explore/campaign/evidence.h"
#include "sim/explore/repeated_runs.h"
#include "sim/scenario/teller.h"
#include "tools/api/run_steps.h"
#include "tools/api/save_failures.h"
#include "tools/cli/fuzz_report.h"
#include "tools/cli/harness_report.h"
#include "tools/cli/progress.h"
#include "tools/cli/result_line.h"
#include "tools/cli/run_many.h"
#include "tools/cli/run_report.h"
#include "tools/cli/scenario_files.h"
#include "tools/cli/story.h"
#include "tools/files/path_claims.h"
#include "tools/files/read_file.h"
#include "tools/files/warnings.h"
#include "tools/files/write_repro.h"
#include "tools/process/interrupt.h"
#include "tools/programs/aimed_search.h"
#include "tools/programs/harness_steps.h"
#include "tools/programs/store_files.h"
#include "tools/report/seeds_junit.h"

namespace ordain::cli {
namespace {

programs::TestPlan plan_of_test(const TestOptions& options, const BoundProgram& bound) {
  programs::TestPlan out{options.flags, options.settings, bound.cluster()};
  if (!options.seed.empty()) out.seed = parse_seed(options.seed);
  return out;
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

// Makes a passing run undecided if a fault's "damage" has hit no file. A campaign applies this rule
// to all its runs together.
void require_damage(api::RunOutcome& run) {
  if (run.status != api::Status::passed || run.result.verdict != Verdict::pass) return;
  for (const std::string& name :
       evidence_of(run.scenario, run.result, false).faults_without_effect()) {
    if (!name.starts_with(kDamagePrefix)) continue;
    const char* advice = run.scenario.disk.budget == 0 ? ", because /disk/budget is 0"
                                                       : "; check the file pattern, or add --runs";
    const std::string pattern = name.substr(std::string_view(kDamagePrefix).size());
    run.result.set_undecided(
        {UndecidedKind::unchecked, "the faults did no damage to " + pattern + advice});
    run.result.verdict = Verdict::undecided;
    run.status = api::Status::undecided;
  }
}

// One execution of the command. Its constructor opens every output.
class TestCommand {
 public:
  TestCommand(const TestOptions& options, const BoundProgram& bound, std::string typed);
  int execute();

 private:
  void settle_scenario();
  int one_run();
  int many_runs();
  std::string describe_seed(const api::FuzzOutcome& campaign, std::string& json);
  programs::TestRun simulate(const Scenario& seeded);
  void secure_failure(const api::RunOutcome& run);
  void examine(programs::TestRun& test);
  void warn_of_patterns(const std::map<std::string, uint64_t>& probes, uint64_t runs) const;
  void begin_stage(const char* name);
  void set_deadline(const std::string& verdict);
  void write_output(const std::function<void()>& write);
  int exit_status(api::Status status);
  bool is_logged(EventKind kind) const;
  std::string seed_command(uint64_t seed) const;
  std::string results_line() const;
  void finish(const std::string& json, const std::string& text);

  const Stopwatch stopwatch_;
  const TestOptions& options_;
  const OutputOptions& output_;
  const Palette palette_;
  const std::string typed_;  // the command, without its seed
  const programs::TestPlan plan_;
  Scenario scenario_;
  RunOutputs files_;
  SummaryFiles junit_;
  std::unique_ptr<programs::ResultsFolder> results_;
  api::ReproOptions repros_;
  std::optional<api::ReproFolder> repro_folder_;
  ProgressDisplay display_;
  std::optional<Names> names_;
  std::optional<Story> story_;
  std::optional<OutputFile> scenario_file_;
  api::SavedFailure saved_;  // of a single run
  std::optional<InterruptDeadline> deadline_;
  std::vector<std::string> output_errors_;
};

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
  repros_.shrink = !options.end.no_shrink;
  repros_.shrink_time = shrink_time_of(options.end);
  repros_.workers.jobs = options.jobs;
  repros_.workers.time = programs::kProgramRunTime;
  repros_.workers.memory = options.run_memory_mb << 20;
  if (repros_.folder.empty()) repros_.folder = results_->path();
  if (repros_.folder.empty() && options.runs > 0) repros_.folder = api::ReproOptions{}.folder;
  if (!options.end.repros.folder.empty()) repro_folder_.emplace(repros_.folder);
  if (options.saved_scenario.empty()) return;
  scenario_file_.emplace("--save-scenario", options.saved_scenario);
}

// Moves the faults and the time limit behind the nodes' start-up.
void TestCommand::settle_scenario() {
  scenario_ = plan_.settle(bound_registry(), scenario_, display_.control(), *results_);
  if (!options_.settings.empty()) warn(scenario_, api::warnings(scenario_));
  if (!scenario_file_) return;
  scenario_file_->write(programs::text_with_seed(scenario_));
  scenario_file_->close();
}

bool TestCommand::is_logged(EventKind kind) const {
  return (kind == EventKind::log && options_.log_stderr) ||
         (kind == EventKind::send && options_.log_net_send) ||
         (kind == EventKind::deliver && options_.log_net_recv);
}

std::string TestCommand::seed_command(uint64_t seed) const {
  return typed_ + " --seed " + std::to_string(seed);
}

std::string TestCommand::results_line() const {
  return results_->path().empty() ? "" : labelled_command(palette_, "results", results_->path());
}

void TestCommand::warn_of_patterns(const std::map<std::string, uint64_t>& probes,
                                   uint64_t runs) const {
  for (const std::string& text : programs::unmatched_patterns(scenario_, probes, runs)) {
    write_lines(stderr, "warning", text);
  }
}

void TestCommand::begin_stage(const char* name) {
  if (interrupted()) throw Interrupted{};
  display_.control().report({name, 0, 0, name});
}

void TestCommand::set_deadline(const std::string& verdict) {
  const std::string& folder = results_->path();
  deadline_.emplace(terminal_bytes("interrupted" + verdict +
                                   (folder.empty() ? "" : "; the results so far are in " + folder) +
                                   "\n"));
}

// An output that cannot be written must not cost the verdict, so its error comes after the report.
void TestCommand::write_output(const std::function<void()>& write) {
  try {
    write();
  } catch (const InputError& error) {
    output_errors_.emplace_back(error.what());
  }
}

int TestCommand::exit_status(api::Status status) {
  write_output([&] { results_->require_complete(); });
  for (const std::string& error : output_errors_) write_lines(stderr, "error", error);
  if (interrupted()) return kInterruptedStatus;
  return status == api::Status::passed && !output_errors_.empty() ? 2 : static_cast<int>(status);
}

// Saves and announces a single run's violation. The reruns that follow take much longer.
void TestCommand::secure_failure(const api::RunOutcome& run) {
  if (options_.runs != 0 || run.violation() == nullptr) return;
  const CampaignOutcome found = programs::as_campaign(run);
  saved_.failure = found.scenarios.front().failures.front();
  if (!repros_.folder.empty()) {
    saved_ = api::save_as_found({{run.scenario, ""}}, bound_registry(), found, repros_).front();
  }
  const std::string& named = options_.files.repro;
  if (!named.empty() && named_descriptor(named) < 0 && !is_stream(named)) {
    write_output([&] {
      OutputFile file("--save-repro", named);
      save_repro_as_found(file, api::repro_tree(run.scenario, run.result, {}), "",
                          bound_registry());
    });
  }
  if (!output_.quiet && run.status == api::Status::failed) display_.note(found_notice(saved_));
  set_deadline(" after a violation of " + run.violation()->property);
}

// Verifies, shrinks and explains the run, as far as an interrupt allows.
void TestCommand::examine(programs::TestRun& test) {
  const Registry& registry = bound_registry();
  api::RunOutcome& run = test.run;
  const bool is_single = options_.runs == 0;  // a campaign verifies and shrinks its own runs
  try {
    if (is_single && (options_.verify || run.violation() != nullptr)) {
      begin_stage("checking determinism");
      programs::verify_test(registry, scenario_, test);
    }
    if (run.divergence) return;
    if (!saved_.repro.empty()) {
      begin_stage(repros_.shrink ? "shrinking" : "replaying the repro");
      CampaignOutcome found = programs::as_campaign(run);
      saved_ =
          api::save_failures({{run.scenario, ""}}, registry, found, repros_, display_.control())
              .front();
      for (const auto& [seed, what] : found.scenarios.front().nondeterministic) {
        run.divergence = Divergence{0, kNoNode, Time{}, "in a shrunk run, " + what};
        run.status = api::Status::nondeterministic;
        test.verified = false;
      }
      if (run.divergence) return;
    }
    if (options_.why && run.violation() != nullptr) {  // explains the run that the report shows
      begin_stage("explaining");
      const Scenario shown = saved_.shrunk ? api::load(registry, saved_.repro) : run.scenario;
      run.cause = api::explain(registry, api::prepare(registry, shown), display_.control());
      if (run.cause && saved_.shrunk) run.cause->shrunk = true;
    }
  } catch (const Interrupted&) {
    display_.note("interrupted; the report has the results so far\n");
  }
  if (!files_.wants_repro()) return;
  write_output([&] {
    files_.write_repro(run.scenario, run.result, saved_.shrunk ? std::nullopt : run.cause);
  });
}

programs::TestRun TestCommand::simulate(const Scenario& seeded) {
  std::optional<RepeatedRuns> repeated;
  if (options_.runs == 0) repeated.emplace();  // a failure is verified and shrunk next
  api::RunOptions how;
  how.keep_trace = files_.wants_trace();
  how.control = display_.control();
  how.on_start = [&](const Names& names) {
    results_->keep();
    story_.emplace(names_.emplace(names), teller(seeded, bound_registry()), palette_, true);
  };
  how.on_event = [&](const TraceEvent& event) {
    files_.take(event, *names_);
    story_->take(event);
    if (is_logged(event.kind)) write_to(stderr, logged_line(event, *names_));
  };
  programs::TestRun test =
      programs::run_test(bound_registry(), seeded, how, *results_,
                         [&](const api::RunOutcome& ended) { secure_failure(ended); });
  if (options_.runs == 0) require_damage(test.run);
  const api::RunOutcome& run = test.run;
  write_output([&] { files_.write(run.scenario, run.result, run.names); });
  results_->append("timeline.txt", without_colours(story_->text(run.violation())));
  examine(test);
  programs::write_results_file(test, *results_);
  display_.finish();
  if (!options_.settings.empty()) warn(scenario_, run.warnings);
  // The report of a cluster lists them.
  if (runs_cluster_file(seeded.nodes) && !output_.quiet && !output_.json()) return test;
  for (const std::string& remark : test.remarks) write_lines(stderr, "warning", remark);
  return test;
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
    settle_scenario();
    return options_.runs == 0 ? one_run() : many_runs();
  } catch (const Interrupted&) {
    display_.finish();
    results_->keep();
    const api::Status status = api::Status::interrupted;
    write_to(stderr, status_line(status, "the run was interrupted before its verdict", palette_) +
                         results_line());
    return exit_status(status);
  }
}

int TestCommand::one_run() {
  const programs::TestRun test = simulate(scenario_);
  const api::RunOutcome& run = test.run;
  const api::SavedFailure& saved = saved_;
  if (!saved.trouble.empty()) write_lines(stderr, "warning", saved.trouble);
  const std::string again = seed_command(scenario_.seed);
  RunReport report{run.scenario, run.result, run.names, test.verified,
                   saved.repro.empty() ? again : saved.failure.again};
  if (run.cause) {
    report.why = &*run.cause;
    report.without = without_command(*run.cause, again);
  }
  // A cluster's timeline has little but its faults. Other timelines are too long for a pass.
  const bool passed = run.status == api::Status::passed && run.result.verdict == Verdict::pass;
  if (passed) warn_of_patterns(run.result.probes, 1);
  if (saved.steps.empty() && (!passed || runs_cluster_file(run.names.groups()))) {
    report.timeline = story_->text(run.violation());
  }
  report.timeline.insert(0, stack_paragraphs(test, results_->path(), palette_));
  report.timeline += shrunk_lines(saved, palette_);
  report.workload_statistics =
      workload_lines(test, palette_) + labelled(palette_, "seed", std::to_string(scenario_.seed));
  if (run.divergence) {
    report.headline = status_line(run.status, "two runs of one seed differ", palette_);
  }
  std::string json;
  JsonWriter out(json);
  out.begin_object();
  write_members(out, report);
  write_repro_members(out, saved);
  write_test_members(out, test, results_->path());
  out.field("wall_ms", stopwatch_.ms());
  out.end_object();
  std::string text = report_text(report, palette_) + results_line();
  text.erase(0, text.find_first_not_of('\n'));
  if (passed) text += next_step_line(test, palette_);
  finish(json + "\n", !output_.quiet   ? text
                      : run.divergence ? report.headline
                                       : quiet_text(report, palette_));
  if (run.divergence) write_to(stderr, divergence_text(*run.divergence, run.names));
  if (junit_.wants_junit()) {
    write_output([&] {
      junit_.write_junit({report::junit_suite(run, [&](uint64_t) { return report.replay; })});
    });
  }
  return exit_status(run.status);
}

// Runs one seed of a campaign again for the store. Returns its lines, and adds its keys to `json`.
std::string TestCommand::describe_seed(const api::FuzzOutcome& campaign, std::string& json) {
  const api::SavedFailure* saved = campaign.failures.empty() ? nullptr : &campaign.failures.front();
  programs::TestRun test =
      simulate(saved == nullptr
                   ? scenario_
                   : programs::scenario_of_run(bound_registry(), scenario_, saved->failure.first));
  const uint64_t seed = test.run.result.seed;
  const std::string again = saved != nullptr && programs::is_aimed(saved->failure.first)
                                ? command_of("replay") + shell_word(saved->original_repro)
                                : seed_command(seed);
  programs::add_campaign_stacks(bound_registry(), campaign, test);
  std::string members;
  JsonWriter out(members);
  out.begin_object();
  write_test_members(out, test, results_->path());
  out.end_object();
  json = json.substr(0, json.rfind('}')) + "," + members.substr(1) + "\n";
  std::string details = "\n" + stack_paragraphs(test, results_->path(), palette_) +
                        labelled_command(palette_, "seed " + std::to_string(seed), again);
  if (!test.run.result.undecided.empty()) {
    details += labelled(palette_, "undecided", test.run.result.undecided);
  }
  details += workload_lines(test, palette_);
  if (test.run.cause) details += labelled(palette_, "why", test.run.cause->text());
  return details;
}

int TestCommand::many_runs() {
  api::TestRuns how{options_.runs,   {},      options_.until_failure,
                    options_.verify, repros_, display_.control()};
  how.repros.on_saved = [&](const api::SavedFailure& saved) {
    if (!output_.quiet && !interrupted()) display_.note(found_notice(saved));
  };
  api::FuzzOutcome outcome = api::run_tests(bound_registry(), scenario_, how);
  const bool repeats = programs::may_repeat_runs(outcome);
  display_.finish();
  const ScenarioOutcome& tally = outcome.campaign.scenarios.front();
  if (outcome.failures.empty()) warn_of_patterns(tally.probes, tally.runs);
  const FuzzReport report{outcome.scenarios, outcome.campaign, outcome.failures, outcome.options};
  std::string json = fuzz_json(report), details;
  try {
    if (repeats && !interrupted()) details = describe_seed(outcome, json);
  } catch (const Interrupted&) {
    outcome.status = api::Status::interrupted;
  }
  finish(json, output_.quiet ? fuzz_quiet_text(report, palette_)
                             : fuzz_text(report, palette_) + details + results_line());
  if (!options_.end.junit.empty()) {
    write_output([&] {
      OutputFile file("--junit", options_.end.junit);
      file.write(junit_xml(outcome.scenarios, outcome.campaign));
      file.close();
    });
  }
  return exit_status(outcome.status);
}

}  // namespace

int execute_test(const TestOptions& options, const BoundProgram& bound, std::string typed) {
  return TestCommand(options, bound, std::move(typed)).execute();
}

}  // namespace ordain::cli
