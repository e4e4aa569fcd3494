#include "tools/cli/harness_command.h"

#include <ordain/load.h>

#include <memory>

#include "sim/base/error.h"
#include "sim/explore/campaign/guided_run.h"
#include "sim/explore/campaign/lost_run.h"
#include "sim/explore/campaign/seed_token.h"
#include "sim/explore/repeated_runs.h"
#include "sim/scenario/teller.h"
#include "tools/api/run_steps.h"
#include "tools/api/save_failures.h"
#include "tools/api/with_seed.h"
#include "tools/cli/fuzz_report.h"
#include "tools/cli/harness_first_run.h"
#include "tools/cli/harness_report.h"
#include "tools/cli/harness_software.h"
#include "tools/cli/progress.h"
#include "tools/cli/run_many.h"
#include "tools/cli/run_report.h"
#include "tools/cli/scenario_files.h"
#include "tools/cli/story.h"
#include "tools/cli/token_report.h"
#include "tools/files/path_claims.h"
#include "tools/files/read_file.h"
#include "tools/files/warnings.h"
#include "tools/files/write_repro.h"
#include "tools/process/interrupt.h"
#include "tools/programs/aimed_search.h"
#include "tools/programs/failure_evidence.h"
#include "tools/programs/harness_steps.h"
#include "tools/programs/reuse.h"
#include "tools/programs/store_files.h"
#include "tools/programs/untried_faults.h"
#include "tools/report/pages/failure_page.h"
#include "tools/report/pages/index_page.h"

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

// One execution of the command. Its constructor opens every output.
class TestCommand {
 public:
  TestCommand(const TestOptions& options, const BoundProgram& bound, std::string typed);
  int execute();

 private:
  void settle_scenario();
  int one_run();
  api::FuzzOutcome search(FirstRun& first);
  int many_runs();
  SeedReport describe_seed(const api::FuzzOutcome& campaign);
  SeedReport report_seed(const programs::TestRun& test, const std::string& again) const;
  RunWatch watch_first_run(FirstRun& first);
  std::vector<std::string> warnings_of(const programs::TestRun& test) const;
  programs::TestRun simulate(const Scenario& seeded, const Conclusion* campaign = nullptr);
  void secure_failure(programs::TestRun& test);
  api::TestRuns test_runs();
  void examine(programs::TestRun& test);
  void warn_of_patterns(const std::map<std::string, uint64_t>& probes, uint64_t runs) const;
  void set_deadline(const std::string& verdict);
  void write_output(const std::function<void()>& write);
  int exit_status(api::Status status);
  bool is_logged(EventKind kind) const;
  std::string own_seed() const;
  std::string seed_command() const { return typed_ + " --seed " + own_seed(); }
  std::string results_line() const;
  std::string write_index(const programs::TestRun& test);
  std::string write_index(const api::FuzzOutcome& campaign);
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
  std::optional<InterruptDeadline> deadline_;
  std::vector<std::string> output_errors_;
  std::vector<programs::NodeStack> stacks_;  // of a campaign's failures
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
  if (repros_.folder.empty() && options.is_campaign()) repros_.folder = api::ReproOptions{}.folder;
  if (!options.end.repros.folder.empty()) repro_folder_.emplace(repros_.folder);
  if (options.saved_scenario.empty()) return;
  scenario_file_.emplace("--save-scenario", options.saved_scenario);
}

// Moves the faults and the time limit behind the nodes' start-up.
void TestCommand::settle_scenario() {
  scenario_ = plan_.settle(bound_registry(), scenario_, display_.control(), *results_);
  if (!options_.settings.empty()) warn(scenario_, api::warnings(scenario_));
  if (is_seed_token(options_.seed)) {
    scenario_ = api::with_seed(bound_registry(), scenario_, options_.seed, display_.control());
  }
  if (!scenario_file_) return;
  scenario_file_->write(programs::text_with_seed(scenario_));
  scenario_file_->close();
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

// These two return the line that names the page to open, if there is a failure.
std::string TestCommand::write_index(const programs::TestRun& test) {
  const auto untried = programs::untried_faults(scenario_, test.run.conclusion.evidence.faults);
  results_->append("index.html",
                   report::index_page(test.run, test.saved, results_->path(), untried));
  const std::string page = report::page_of_failure(test.saved), &folder = repros_.folder;
  if (!report::is_result_page(page)) return "";
  if (folder != results_->path()) {
    report::save_result_page(folder + "/index.html",
                             report::index_page(test.run, test.saved, folder));
  }
  return labelled_command(palette_, "report", page);
}

std::string TestCommand::write_index(const api::FuzzOutcome& campaign) {
  const auto untried =
      programs::untried_faults(scenario_, campaign.campaign.scenarios.front().evidence.faults);
  results_->append("index.html", report::index_page(campaign, results_->path(), untried));
  const std::string index = repros_.folder == results_->path()
                                ? repros_.folder + "/index.html"
                                : report::save_index_of_repros(campaign, repros_.folder);
  return campaign.failures.empty() || index.empty() ? ""
                                                    : labelled_command(palette_, "report", index);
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

api::TestRuns TestCommand::test_runs() {
  return {options_.runs, {}, options_.until_failure, options_.verify, repros_, display_.control()};
}

// Saves and announces a single run's violation. The reruns that follow take much longer.
void TestCommand::secure_failure(programs::TestRun& test) {
  const api::RunOutcome& run = test.run;
  if (run.violation() == nullptr) return;
  programs::save_violation(bound_registry(), test, repros_);
  test.saved.failure.first.token = own_seed();
  const std::string& named = options_.files.repro;
  if (!named.empty() && named_descriptor(named) < 0 && !is_stream(named)) {
    write_output([&] {
      OutputFile file("--save-repro", named);
      save_repro_as_found(file, api::repro_tree(run.scenario, run.result, {}), "",
                          bound_registry());
    });
  }
  if (!output_.quiet && run.status == api::Status::failed) display_.note(found_notice(test.saved));
  set_deadline(" after a violation of " + run.violation()->property);
}

// Verifies, shrinks and explains the run, as far as an interrupt allows.
void TestCommand::examine(programs::TestRun& test) {
  const Registry& registry = bound_registry();
  api::RunOutcome& run = test.run;
  try {
    api::TestRuns how = test_runs();
    how.repros.on_final = [&](api::SavedFailure& saved) {
      programs::EvidenceOptions evidence{how.control};
      if (!test.stacks.empty()) evidence.stack = test.stacks.front();
      programs::keep_evidence(registry, saved, evidence);
    };
    if (!options_.is_campaign()) programs::examine_test(registry, test, how);
    if (run.divergence) return;
    if (options_.why && run.violation() != nullptr) {  // explains the run that the report shows
      api::begin_stage(display_.control(), "explaining");
      const Scenario shown =
          test.saved.shrunk ? api::load(registry, test.saved.repro) : run.scenario;
      run.cause = api::explain(registry, api::prepare(registry, shown), display_.control());
      if (run.cause && test.saved.shrunk) run.cause->shrunk = true;
    }
  } catch (const Interrupted&) {
    if (run.conclusion.passed()) api::add_reason(run, api::interruption());
    display_.note("interrupted; the report has the results so far\n");
  }
  if (!files_.wants_repro()) return;
  write_output([&] {
    files_.write_repro(run.scenario, run.result, test.saved.shrunk ? std::nullopt : run.cause);
  });
}

// The files of one seed of a campaign get the conclusion of the whole `campaign`.
programs::TestRun TestCommand::simulate(const Scenario& seeded, const Conclusion* campaign) {
  std::optional<RepeatedRuns> repeated;
  if (!options_.is_campaign()) repeated.emplace();  // a failure is verified and shrunk next
  std::optional<programs::DeferredCopies> deferred(std::in_place);
  api::RunOptions how;
  how.keep_trace = files_.wants_trace();
  how.keep_folders = true;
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
      programs::run_test(bound_registry(), seeded, how, *results_, [&](programs::TestRun& ended) {
        campaign != nullptr ? api::set_conclusion(ended.run, *campaign) : secure_failure(ended);
      });
  deferred.reset();
  const api::RunOutcome& run = test.run;
  write_output([&] { files_.write_data(run.scenario, run.result, run.names); });
  write_output([&] { files_.write_folders(run.folders); });
  results_->append("timeline.txt", without_colours(story_->text(run.violation())));
  examine(test);
  const bool has_evidence =
      campaign != nullptr ? run.violation() != nullptr : !test.saved.evidence.empty();
  if (run.result.verdict != Verdict::pass && !has_evidence) {
    write_output([&] { programs::keep_node_files(run, *results_); });
  }
  programs::write_verdict(test, *results_);
  write_output([&] { files_.write_report(run.scenario, run.result, run.conclusion); });
  display_.finish();
  if (!options_.settings.empty()) warn(scenario_, run.warnings);
  return test;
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
    settle_scenario();
    return options_.is_campaign() ? many_runs() : one_run();
  } catch (const Interrupted&) {
    display_.finish();
    results_->keep();
    const Conclusion ended{"the run was interrupted before its verdict", {api::interruption()}};
    write_to(stderr, result_line(ended, palette_) + results_line());
    return exit_status(ended.status());
  }
}

int TestCommand::one_run() {
  const programs::TestRun test = simulate(scenario_);
  for (const std::string& text : warnings_of(test)) write_lines(stderr, "warning", text);
  const api::RunOutcome& run = test.run;
  const api::SavedFailure& saved = test.saved;
  if (!saved.trouble.empty()) write_lines(stderr, "warning", saved.trouble);
  const std::string again = seed_command();
  RunReport report = report_of(run, saved.repro.empty() ? again : saved.failure.again,
                               variable_command(run, options_.seed, again));
  report.verified = test.verified;
  report.shows_other_run = !saved.steps.empty();
  if (report.shows_other_run) report.shown = &saved.steps;
  if (is_seed_token(options_.seed)) report.seed_token = options_.seed;
  // A cluster's timeline has little but its faults. Other timelines are too long for a pass.
  const bool passed = run.status == api::Status::passed && run.result.verdict == Verdict::pass;
  if (passed) warn_of_patterns(run.result.probes, 1);
  if (saved.steps.empty() && (!passed || run.names.groups().is_cluster_file())) {
    report.timeline = story_->text(run.violation());
  }
  report.timeline.insert(0, stack_paragraphs(test, results_->path(), palette_));
  report.timeline += shrunk_lines(test, palette_);
  report.workload_statistics =
      workload_lines(test, palette_) + labelled(palette_, "seed", own_seed());
  const auto untried = programs::untried_faults(scenario_, run.conclusion.evidence.faults);
  const std::string json = json_line([&](JsonWriter& out) {
    write_members(out, report);
    write_repro_members(out, saved);
    write_software_members(out, plan_.cluster);
    write_test_members(out, test, results_->path());
    if (passed) out.field("untried_faults", untried);
    out.field("wall_ms", stopwatch_.ms());
  });
  std::string text = report_text(report, palette_) + software_lines(plan_.cluster, palette_);
  if (!saved.evidence.empty()) text += labelled_command(palette_, "evidence", saved.evidence);
  text += write_index(test) + results_line();
  text.erase(0, text.find_first_not_of('\n'));
  if (passed) text += untried_line(untried, palette_) + next_step_line(test, palette_);
  finish(json, output_.quiet ? quiet_text(report, palette_) : text);
  if (run.divergence) write_to(stderr, divergence_text(*run.divergence, run.names));
  write_output([&] { junit_.write_junit(run, report.replay); });
  return exit_status(run.status);
}

// Runs one seed of a campaign again for the store.
SeedReport TestCommand::describe_seed(const api::FuzzOutcome& campaign) {
  const api::SavedFailure* saved = nullptr;  // the first violation, or else the first undecided run
  for (const api::SavedFailure& each : campaign.failures) {
    if (is_unfinished(each.failure.first)) return {};  // a rerun could exhaust this process
    if (saved == nullptr || saved->failure.is_undecided()) saved = &each;
  }
  Scenario seeded = scenario_;
  if (saved) seeded = with_choices(scenario_, bound_registry(), saved->failure.first);
  programs::TestRun test = simulate(seeded, &campaign.conclusion);
  for (programs::NodeStack& stack : stacks_) {
    if (stack.seed != test.run.result.seed) test.stacks.push_back(std::move(stack));
  }
  return report_seed(test, saved != nullptr ? saved->failure.seed_command : seed_command());
}

SeedReport TestCommand::report_seed(const programs::TestRun& test, const std::string& again) const {
  const RunResult& result = test.run.result;
  std::string text = "\n" + stack_paragraphs(test, results_->path(), palette_) +
                     labelled_command(palette_, "seed " + std::to_string(result.seed), again);
  if (!result.undecided.empty()) text += labelled(palette_, "undecided", result.undecided);
  text += workload_lines(test, palette_);
  if (test.run.cause) text += labelled(palette_, "why", test.run.cause->text());
  const auto members = [&](JsonWriter& out) { write_test_members(out, test, results_->path()); };
  return {text, json_line(members), warnings_of(test)};
}

// The callbacks run in a worker. Each strategy of `test` leaves the first run to its seed.
RunWatch TestCommand::watch_first_run(FirstRun& first) {
  api::RunOptions how;
  how.on_start = [&](const Names& names) {
    first.clear();  // a worker that is killed from outside has a successor
    story_.emplace(names_.emplace(names), teller(scenario_, bound_registry()), palette_, true);
  };
  how.on_event = [&](const TraceEvent& event) { story_->take(event); };
  const auto on_pass = [&](programs::TestRun& test) {
    first.folder().append("timeline.txt", without_colours(story_->text()));
    programs::write_verdict(test, first.folder());
    first.send(report_seed(test, seed_command()));
  };
  return programs::watch_test(bound_registry(), scenario_, how, first.folder(), on_pass);
}

api::FuzzOutcome TestCommand::search(FirstRun& first) {
  constexpr size_t kMostStacks = 5;
  api::TestRuns how = test_runs();
  if (!options_.time.empty()) how.time = read_duration("--time", options_.time);
  how.repros.on_found = [&](const api::SavedFailure& saved) {
    results_->keep();
    if (!output_.quiet && !options_.until_failure) display_.note(early_notice(saved));
  };
  size_t failures = 0;
  how.repros.on_saved = [&](const api::SavedFailure& saved) {
    ++failures;
    if (!output_.quiet && !interrupted()) display_.note(found_notice(saved));
  };
  how.repros.on_final = [&](api::SavedFailure& saved) {
    // describe_seed() stores this run anyway, and the step cache cannot repeat a runner's limit.
    if (failures == 1 && saved.failure.is_undecided()) return;
    const programs::EvidenceOptions evidence{how.control, {}, stacks_.size() < kMostStacks};
    if (auto stack = programs::keep_evidence(bound_registry(), saved, evidence)) {
      stacks_.push_back(std::move(*stack));
    }
  };
  const RunWatch watch = watch_first_run(first);
  // These options need the run in this process.
  const bool is_logging = options_.log_stderr || options_.log_net_send || options_.log_net_recv;
  if (!is_logging && !options_.files.any() && options_.settings.empty()) how.first_run = &watch;
  return api::run_tests(bound_registry(), scenario_, how);
}

int TestCommand::many_runs() {
  FirstRun first(*results_);
  api::FuzzOutcome outcome = search(first);
  api::set_seed_commands(outcome, typed_);
  display_.finish();
  const ScenarioOutcome& tally = outcome.campaign.scenarios.front();
  if (outcome.failures.empty()) warn_of_patterns(tally.probes, tally.runs);
  std::optional<SeedReport> shown;
  if (outcome.failures.empty() && outcome.conclusion.passed()) shown = first.adopt();
  first.clear();
  try {
    if (!shown && !interrupted()) shown = describe_seed(outcome);
  } catch (const Interrupted&) {
    outcome.campaign.interrupted = true;
  }
  const FuzzReport report{outcome.scenarios, outcome.campaign, outcome.failures, outcome.options};
  const SeedReport seed = shown.value_or(SeedReport{});
  for (const std::string& text : seed.warnings) write_lines(stderr, "warning", text);
  const bool passed = outcome.conclusion.passed();
  const auto untried = programs::untried_faults(scenario_, tally.evidence.faults);
  std::string json = json_line([&](JsonWriter& out) {
    write_members(out, report);
    write_software_members(out, plan_.cluster);
    if (passed) out.field("untried_faults", untried);
  });
  if (!seed.json.empty()) json = json.substr(0, json.rfind('}')) + ',' + seed.json.substr(1);
  const std::string places = software_lines(plan_.cluster, palette_) + write_index(outcome) +
                             results_line() + (passed ? untried_line(untried, palette_) : "");
  finish(json, output_.quiet ? fuzz_quiet_text(report, palette_)
                             : fuzz_text(report, palette_) + seed.text + places);
  write_output([&] { junit_.write_xml(junit_xml(outcome.scenarios, outcome.campaign)); });
  return exit_status(report.conclusion.status());
}

}  // namespace

int execute_test(const TestOptions& options, const BoundProgram& bound, std::string typed) {
  return TestCommand(options, bound, std::move(typed)).execute();
}

}  // namespace ordain::cli
