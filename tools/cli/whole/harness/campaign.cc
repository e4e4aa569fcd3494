// Runs and reports a campaign of `ordain test`.
#include <filesystem>

#include "sim/base/text_encoding.h"
#include "sim/explore/campaign/guided_run.h"
#include "sim/explore/campaign/lost_run.h"
#include "sim/explore/campaign/wire.h"
#include "sim/explore/counterexample/state_changes.h"
#include "sim/scenario/teller.h"
#include "tools/api/save_failures.h"
#include "tools/cli/fuzz_report.h"
#include "tools/cli/reports/command_report.h"
#include "tools/cli/reports/json_report.h"
#include "tools/cli/whole/harness/job.h"
#include "tools/cli/whole/harness/report.h"
#include "tools/cli/whole/harness/software.h"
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

Save TestJob::index_of(const api::FuzzOutcome& campaign) {
  return [this, campaign](const Document& whole) {
    results_->append("index.html", report::index_page(whole, registry, campaign, results_->path()));
    if (repros_.folder != results_->path())
      report::save_index_of_repros(whole, registry, campaign, repros_.folder, warn);
  };
}

// Runs one seed of a campaign again for the store.
SeedReport TestJob::describe_seed(const api::FuzzOutcome& campaign) {
  const api::SavedFailure* saved = nullptr;  // the first violation, or else the first undecided run
  for (const api::SavedFailure& each : campaign.failures) {
    if (is_unfinished(each.failure.first)) return {};  // a rerun could exhaust this process
    if (saved == nullptr || (saved->failure.is_undecided() && !each.failure.is_undecided()))
      saved = &each;
  }
  Scenario seeded = scenario_;
  if (saved) seeded = with_choices(scenario_, registry, saved->failure.first);
  programs::TestRun test =
      simulate(seeded, &campaign.conclusion, saved != nullptr ? saved->repro : "");
  for (programs::NodeStack& stack : stacks_) {
    if (stack.seed != test.run.result.seed) test.stacks.push_back(std::move(stack));
  }
  const std::string again = saved != nullptr ? saved->failure.seed_command : own_command();
  if (saved != nullptr) test.saved = *saved;
  test.setup = setup_.finish(test.run, test.saved);
  page_ = files_.page_of(test.run, again, test.saved);
  return report_seed(test, again, fails_always(campaign.campaign.scenarios.front()));
}

std::optional<SeedReport> TestJob::describe_in_time(api::FuzzOutcome& campaign, int64_t spent_ms) {
  const ScenarioOutcome& tally = campaign.campaign.scenarios.front();
  if (tally.runs == 0) return std::nullopt;
  TimeLimit limit(time_, milliseconds(spent_ms));
  if (tally.span == tally.runs || !campaign.failures.empty()) {  // the run is known to end
    limit = command.files.any() ? TimeLimit() : api::limit_after_runs(time_, repros_, spent_ms);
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

SeedReport TestJob::report_seed(const programs::TestRun& test, const std::string& again,
                                bool fails_always) const {
  const auto members = [&](JsonWriter& out) { write_test_members(out, test, results_->path()); };
  return {text_of(report_->rows_of_seed(test, again, fails_always), palette), json_line(members),
          warnings_of(test)};
}

// Each strategy of `test` leaves the first run to its seed.
RunWatch TestJob::watch_first_run(FirstRun& first) {
  RunWatch watch;
  const auto start = [&] {
    first.clear();  // a worker that is killed from outside has a successor
    first.recorder.emplace(registry, scenario_, first.folder);
    story_.emplace(first.recorder->names(), teller(scenario_, registry), palette, true);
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
    if (first.folder.is_complete()) first.report = report_seed(test, own_command());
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

api::FuzzOutcome TestJob::search(FirstRun& first) {
  api::TestRuns how = test_runs();
  how.time = time_;
  how.repros.on_found = [&](const api::SavedFailure& saved) {
    try_environment(saved.failure, saved.repro);
    results_->keep();
    if (output.quiet || command.until_failure) return;
    display_.note(report_->while_searching(saved));
  };
  const RunWatch watch = watch_first_run(first);
  // These options need the run in this process.
  const bool is_logging = command.log_stderr || command.log_net_send || command.log_net_recv;
  if (!is_logging && !command.files.any() && command.settings.empty()) how.first_run = &watch;
  return api::run_tests(registry, scenario_, how);
}

// Gives each failure the commands of `test`, which end with the words of a lone command.
void TestJob::set_commands(api::FuzzOutcome& outcome) const {
  std::map<std::string, std::string> replays;  // by the command that the library has made
  for (const api::SavedFailure& saved : outcome.failures) {
    if (!saved.repro.empty())
      replays[saved.failure.again] =
          command_last(suggested_command(registry, "replay", saved.repro));
  }
  const auto set = [&](DistinctFailure& failure) {
    if (replays.contains(failure.again)) failure.again = replays[failure.again];
    if (!failure.first.token.empty())
      failure.seed_command = command_last(seed_command(failure.first.token));
  };
  for (api::SavedFailure& saved : outcome.failures) set(saved.failure);
  for (DistinctFailure& failure : outcome.campaign.scenarios.front().failures) set(failure);
}

Report TestJob::many_runs() {
  FirstRun first(results_->path());
  const Stopwatch since_first_run;
  api::FuzzOutcome outcome = search(first);
  set_commands(outcome);
  display_.finish();
  const ScenarioOutcome& tally = outcome.campaign.scenarios.front();
  warn_of_named_faults(conclude(tally));
  std::optional<SeedReport> shown;
  if (outcome.failures.empty() && outcome.conclusion.passed()) shown = first.report;
  if (shown) results_->take_files_of(first.folder);
  first.clear();
  if (!shown && !interrupted()) shown = describe_in_time(outcome, since_first_run.ms());
  FuzzReport whole{registry, outcome.scenarios, outcome.campaign, outcome.failures,
                   outcome.options};
  whole.conclusion.summary = report_->summary_of(whole);
  SeedReport seed = shown.value_or(SeedReport{});
  if (seed.json.empty()) {
    const auto& files = command.files;
    for (const std::string& path :
         {files.history, files.trace, files.repro, files.folder, files.report}) {
      if (!path.empty())
        seed.warnings.push_back(path + " was not updated, because its run did not finish");
    }
  }
  warn_of(seed.warnings);
  const bool passed = outcome.conclusion.passed();
  const TestScope scope = scope_of(tally.evidence, tally.probes);
  const auto members = [&](JsonWriter& out) {
    write_members(out, whole);
    write_software_members(out, cluster);
    if (passed) out.field("untried_faults", scope.untried);
    for (const JsonField& member : json_fields(seed.json)) {
      out.key(member.key);
      out.number(member.value);  // writes any JSON value as it is spelled
    }
  };
  const TestEnding ending{passed, scope, index_row(outcome, repros_.folder)};
  Report out = report_for_store(report_->of_campaign(whole, Drawing{seed.text}, ending), members);
  junit_.add_junit(out, "ordain fuzz",
                   [&] { return campaign_suites(registry, outcome.scenarios, outcome.campaign); });
  out.saves.push_back(index_of(outcome));
  return deliver(std::move(out));
}

}  // namespace ordain::cli
