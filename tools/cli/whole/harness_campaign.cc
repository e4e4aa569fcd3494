// Runs and reports a campaign of `ordain test`.
#include <filesystem>

#include "sim/base/text_encoding.h"
#include "sim/explore/campaign/guided_run.h"
#include "sim/explore/campaign/lost_run.h"
#include "sim/explore/counterexample/state_changes.h"
#include "sim/scenario/teller.h"
#include "tools/api/save_failures.h"
#include "tools/api/with_seed.h"
#include "tools/cli/fuzz_report.h"
#include "tools/cli/paragraph.h"
#include "tools/cli/reports/json_report.h"
#include "tools/cli/reports/result_line.h"
#include "tools/cli/whole/harness_execution.h"
#include "tools/cli/whole/harness_report.h"
#include "tools/cli/whole/harness_software.h"
#include "tools/cli/whole/setup_report.h"
#include "tools/process/run_deadline.h"
#include "tools/programs/store_files.h"

namespace ordain::cli {

// The part of a campaign's report that describes one of its seeds.
struct SeedReport {
  std::string text{};
  std::string json{};  // an object with further members of the report, or ""
  std::vector<std::string> warnings{};
};

// A worker records the first run in a hidden folder, so a campaign that passes need not repeat it.
struct FirstRun {
  explicit FirstRun(const std::string& results)
      : folder(results.empty() ? "" : results + "/.first-run") {}
  ~FirstRun() { clear(); }
  void clear() const {
    std::error_code ignored;
    if (!folder.path().empty()) std::filesystem::remove_all(folder.path(), ignored);
  }

  programs::ResultsFolder folder;
  std::optional<programs::TestRecorder> recorder;
  std::optional<SeedReport> report;  // if the run has passed, and all its files are written
};

std::string TestCommand::write_index(const api::FuzzOutcome& campaign,
                                     const report::TestScope& scope) {
  results_->append("index.html", report::index_page(campaign, results_->path(), scope));
  const std::string index = repros_.folder == results_->path()
                                ? repros_.folder + "/index.html"
                                : report::save_index_of_repros(campaign, repros_.folder, scope);
  return campaign.failures.size() < 2 || index.empty() ? ""
                                                       : labelled_command(palette_, "index", index);
}

// Runs one seed of a campaign again for the store.
SeedReport TestCommand::describe_seed(const api::FuzzOutcome& campaign) {
  const api::SavedFailure* saved = nullptr;  // the first violation, or else the first undecided run
  for (const api::SavedFailure& each : campaign.failures) {
    if (is_unfinished(each.failure.first)) return {};  // a rerun could exhaust this process
    if (saved == nullptr || (saved->failure.is_undecided() && !each.failure.is_undecided()))
      saved = &each;
  }
  Scenario seeded = scenario_;
  if (saved) seeded = with_choices(scenario_, bound_registry(), saved->failure.first);
  programs::TestRun test = simulate(seeded, &campaign.conclusion);
  for (programs::NodeStack& stack : stacks_) {
    if (stack.seed != test.run.result.seed) test.stacks.push_back(std::move(stack));
  }
  const std::string again = saved != nullptr ? saved->failure.seed_command : seed_command();
  if (saved != nullptr) test.saved = *saved;
  test.setup = setup_.finish(test.run, test.saved);
  write_output([&] { files_.write_report(test.run, again, test.saved); });
  return report_seed(test, again);
}

std::optional<SeedReport> TestCommand::describe_in_time(api::FuzzOutcome& campaign,
                                                        int64_t spent_ms) {
  const ScenarioOutcome& tally = campaign.campaign.scenarios.front();
  if (tally.runs == 0) return std::nullopt;
  TimeLimit limit(time_, milliseconds(spent_ms));
  if (tally.span == tally.runs || !campaign.failures.empty()) {  // the run is known to end
    limit = options_.files.any() ? TimeLimit() : api::limit_after_runs(time_, repros_, spent_ms);
  }
  const RunDeadline deadline(limit.left_for(TimeLimit::Work::any));
  try {
    if (!RunDeadline::has_passed()) return describe_seed(campaign);
  } catch (const Interrupted&) {
    campaign.campaign.interrupted = interrupted();
  }
  if (interrupted()) return std::nullopt;
  return SeedReport{.warnings = {"--time ended before a run's logs and history were stored"}};
}

SeedReport TestCommand::report_seed(const programs::TestRun& test, const std::string& again) const {
  const auto members = [&](JsonWriter& out) { write_test_members(out, test, results_->path()); };
  if (command_report_) {
    return {command_report_->rows_of_seed(test, fails_always_), json_line(members),
            warnings_of(test)};
  }
  const RunResult& result = test.run.result;
  std::string text = stack_paragraphs(test, results_->path(), palette_);
  if (!test.setup.nodes.empty()) text += setup_section(test.setup, palette_) + "\n";
  if (test.saved.steps.empty())
    text += labelled_command(palette_, "seed " + std::to_string(result.seed), again);
  if (!text.empty()) text.insert(0, "\n");
  if (!result.undecided.empty() && test.saved.steps.empty())
    text += labelled(palette_, "undecided", result.undecided);
  text += workload_lines(test, palette_);
  if (test.run.cause) text += labelled(palette_, "why", test.run.cause->text());
  return {text, json_line(members), warnings_of(test)};
}

// Each strategy of `test` leaves the first run to its seed.
RunWatch TestCommand::watch_first_run(FirstRun& first) {
  RunWatch watch;
  const auto start = [&] {
    first.clear();  // a worker that is killed from outside has a successor
    first.recorder.emplace(bound_registry(), scenario_, first.folder);
    story_.emplace(first.recorder->names(), teller(scenario_, bound_registry()), palette_, true);
  };
  watch.on_event = [&, start](const TraceEvent& event, const Scenario& /*sampled*/) {
    if (!first.recorder) start();
    first.recorder->take(event);
    story_->take(event);
  };
  watch.on_end = [&](const RunResult& result) {
    if (result.verdict != Verdict::pass) return;
    first.folder.append("timeline.txt", without_colours(story_->text()));
    programs::TestRun test = first.recorder->finish(result);
    programs::write_verdict(test, first.folder);
    if (first.folder.is_complete()) first.report = report_seed(test, seed_command());
  };
  watch.send = [&] {
    if (!first.report) return std::string();
    WireWriter out;
    out.text(first.report->text);
    out.text(first.report->json);
    out.list(first.report->warnings, [&](const std::string& each) { out.text(each); });
    return out.take();
  };
  watch.receive = [&](const std::string& bytes) {
    WireReader in(bytes);
    first.report = SeedReport{in.text(), in.text()};
    in.list([&] { first.report->warnings.push_back(in.text()); });
  };
  return watch;
}

api::FuzzOutcome TestCommand::search(FirstRun& first) {
  api::TestRuns how = test_runs();
  how.time = time_;
  how.repros.on_found = [&](const api::SavedFailure& saved) {
    results_->keep();
    if (output_.quiet || until_failure_) return;
    display_.note(command_report_ ? found_command_failure(saved) : notices_.while_searching(saved));
  };
  const RunWatch watch = watch_first_run(first);
  // These options need the run in this process.
  const bool is_logging = options_.log_stderr || options_.log_net_send || options_.log_net_recv;
  if (!is_logging && !options_.files.any() && options_.settings.empty()) how.first_run = &watch;
  return api::run_tests(bound_registry(), scenario_, how);
}

int TestCommand::many_runs() {
  FirstRun first(results_->path());
  const Stopwatch since_first_run;
  api::FuzzOutcome outcome = search(first);
  api::set_seed_commands(outcome, typed_);
  put_commands_last(outcome);
  display_.finish();
  const ScenarioOutcome& tally = outcome.campaign.scenarios.front();
  fails_always_ = command_report_ && fails_always(tally);
  if (outcome.failures.empty()) warn_of_patterns(tally.probes, tally.runs);
  warn_of_named_faults(tally.evidence);
  std::optional<SeedReport> shown;
  if (outcome.failures.empty() && outcome.conclusion.passed()) shown = first.report;
  if (shown) results_->take_files_of(first.folder);
  first.clear();
  if (!shown && !interrupted()) shown = describe_in_time(outcome, since_first_run.ms());
  FuzzReport report{outcome.scenarios, outcome.campaign, outcome.failures, outcome.options};
  if (command_report_) report.conclusion.summary = share_of_failures(report);
  SeedReport seed = shown.value_or(SeedReport{});
  if (seed.json.empty()) {
    const auto& files = options_.files;
    for (const std::string& path :
         {files.history, files.trace, files.repro, files.folder, files.report}) {
      if (!path.empty())
        seed.warnings.push_back(path + " was not updated, because its run did not finish");
    }
  }
  for (const std::string& text : seed.warnings) write_lines(stderr, "warning", text);
  const bool passed = outcome.conclusion.passed();
  const report::TestScope scope = scope_of(tally.evidence);
  const std::string json = report_line([&](JsonWriter& out) {
    write_members(out, report);
    write_software_members(out, plan_.cluster);
    if (passed) out.field("untried_faults", scope.untried);
    for (const JsonField& member : json_fields(seed.json)) {
      out.key(member.key);
      out.number(member.value);  // writes any JSON value as it is spelled
    }
  });
  const std::string places =
      software_lines(plan_.cluster, palette_) + write_index(outcome, scope) + results_line() +
      (passed ? untried_lines(scope.untried, scenario_.nodes, palette_) : "");
  finish(json, output_.quiet     ? fuzz_quiet_text(report, palette_)
               : command_report_ ? command_report_->of_campaign(report, seed.text)
                                 : fuzz_text(report, palette_) + seed.text + places);
  write_output([&] { junit_.write_xml(junit_xml(outcome.scenarios, outcome.campaign)); });
  return exit_status(report.conclusion.status());
}

}  // namespace ordain::cli
