// Runs the seeds of `ordain test --runs` in workers.
#include <filesystem>

#include "sim/base/text_encoding.h"
#include "sim/explore/campaign/guided_run.h"
#include "sim/explore/campaign/lost_run.h"
#include "sim/explore/campaign/wire.h"
#include "sim/scenario/teller.h"
#include "tools/api/save_failures.h"
#include "tools/cli/reports/command_report.h"
#include "tools/cli/whole/harness/job.h"
#include "tools/cli/whole/harness/report.h"
#include "tools/process/run_deadline.h"
#include "tools/programs/store_files.h"

namespace ordain::cli {
namespace {

// Any block but a row travels as its lines, of which a gap has none.
void write_block(WireWriter& out, const report::Block& block, const Palette& palette) {
  const auto lines = [&](const auto& content) { return text_of(Blocks(content), palette); };
  const Row* row = std::get_if<Row>(&block.content);
  out.number(static_cast<uint64_t>(block.medium));
  out.number(row != nullptr ? 1 : 0);
  if (row == nullptr) return out.text(std::visit(lines, block.content));
  out.text(row->label);
  out.text(row->subject + row->text);
  out.number(static_cast<uint64_t>(row->kind));
}

Blocks read_block(WireReader& in) {
  const auto medium = static_cast<Medium>(in.number());
  if (in.number() == 1)
    return Blocks(Row{in.text(), in.text(), static_cast<Row::Kind>(in.number())}).only_in(medium);
  Blocks lines = Drawing{in.text()};
  return lines.empty() ? Gap{} : std::move(lines).only_in(medium);
}

// Replaces a summary that counts runs, unless the search has judged the run otherwise.
void name_result_of_only_run(api::FuzzOutcome& campaign) {
  const std::vector<DistinctFailure>& failures = campaign.campaign.scenarios.front().failures;
  const Conclusion own =
      failures.empty() ? Conclusion{"no property is violated"}
                       : conclude(campaign.scenarios.front().scenario, failures.front().first);
  if (own.status() == campaign.status) campaign.conclusion.summary = own.summary;
}

}  // namespace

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
  std::optional<ShownRun> report;  // if the run has passed, and all its files are written
};

// Runs one seed of a campaign again for the store.
ShownRun TestJob::describe_seed(const api::FuzzOutcome& campaign) {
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
  return describe_simulated(test, campaign, saved);
}

ShownRun TestJob::describe_in_time(api::FuzzOutcome& campaign, int64_t spent_ms) {
  const ScenarioOutcome& tally = campaign.campaign.scenarios.front();
  if (tally.runs == 0) return {};
  TimeLimit limit(time_, milliseconds(spent_ms));
  if (tally.span == tally.runs || !campaign.failures.empty()) {  // the run is known to end
    limit = command.files.any() ? TimeLimit() : api::limit_after_runs(time_, repros_, spent_ms);
  }
  const RunDeadline deadline(limit.left_for(TimeLimit::Work::any));
  try {
    if (!RunDeadline::has_passed()) return describe_seed(campaign);
  } catch (const Interrupted&) {
    campaign.campaign.interrupted = interrupted();
    if (interrupted()) api::set_conclusion(campaign, conclude(campaign.campaign));
  }
  if (interrupted()) return {};
  return ShownRun{.warnings = {"--time ended before a run's logs and history were stored"}};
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
    if (first.folder.is_complete()) first.report = describe(test, own_command());
  };
  watch.send = [&] {
    if (!first.report) return std::string();
    WireWriter out;
    out.text(first.report->brief);
    out.text(first.report->members);
    out.list(std::vector(first.report->rows.begin(), first.report->rows.end()),
             [&](const report::Block& each) { write_block(out, each, palette); });
    out.list(first.report->warnings, [&](const std::string& each) { out.text(each); });
    return out.take();
  };
  watch.receive = [&](const std::string& bytes) {
    WireReader in(bytes);
    first.report = ShownRun{.brief = in.text(), .members = in.text()};
    in.list([&] { first.report->rows += read_block(in); });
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

TestOutcome TestJob::search_in_workers() {
  FirstRun first(results_->path());
  const Stopwatch since_first_run;
  TestOutcome out{search(first)};
  api::FuzzOutcome& campaign = out.campaign;
  set_commands(campaign);
  display_.finish();
  if (command.has_one_run() && out.tally().runs == 1) name_result_of_only_run(campaign);
  if (first.report && out.has_passed()) {
    out.shown = *first.report;
    results_->take_files_of(first.folder);
  }
  first.clear();
  if (out.shown.members.empty() && !interrupted())
    out.shown = describe_in_time(campaign, since_first_run.ms());
  const auto& files = command.files;
  for (const std::string& path :
       {files.history, files.trace, files.repro, files.folder, files.report}) {
    if (!path.empty() && out.shown.members.empty())
      out.shown.warnings.push_back(
          fmt::format("{} was not updated, because its run did not finish", path));
  }
  return out;
}

}  // namespace ordain::cli
