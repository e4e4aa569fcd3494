// Makes, examines and reports one run of `ordain test`.
#include <ordain/load.h>

#include "sim/base/text_encoding.h"
#include "sim/explore/campaign/seed_token.h"
#include "sim/explore/repeated_runs.h"
#include "sim/scenario/teller.h"
#include "tools/api/run_steps.h"
#include "tools/api/save_failures.h"
#include "tools/cli/fuzz_report.h"
#include "tools/cli/reports/command_report.h"
#include "tools/cli/reports/failure_report.h"
#include "tools/cli/reports/json_report.h"
#include "tools/cli/run_report.h"
#include "tools/cli/scenario_files.h"
#include "tools/cli/told_run.h"
#include "tools/cli/whole/harness/job.h"
#include "tools/cli/whole/harness/report.h"
#include "tools/cli/whole/harness/software.h"
#include "tools/files/file_kinds.h"
#include "tools/files/path_claims.h"
#include "tools/files/read_file.h"
#include "tools/files/write_repro.h"
#include "tools/programs/failure_evidence.h"
#include "tools/programs/reuse.h"
#include "tools/programs/store_files.h"
#include "tools/report/pages/failure_page.h"

namespace ordain::cli {
// Saves a single run's violation at once, as a campaign does during its search.
void TestJob::save_early(programs::TestRun& test) {
  const api::RunOutcome& run = test.run;
  if (run.violation() == nullptr) return;
  DistinctFailure& failure = test.found.scenarios.front().failures.front();
  try_environment(failure, "");
  failure.first.token = seed_of_test(command, scenario_);
  api::save_as_found({{run.scenario, ""}}, registry, test.found, repros_, warn);
  const std::string& named = command.files.repro;
  if (!named.empty() && named_descriptor(named) < 0 && !is_stream(named)) {
    output_errors.attempt([&] {
      OutputFile file("--save-repro", named);
      save_repro_as_found(file, api::repro_tree(run.scenario, run.result, {}), "", registry, warn);
    });
  }
  set_deadline(" after a violation of " + run.violation()->property);
}

// Does all that repeats the run, as far as an interrupt allows.
void TestJob::add_reruns(programs::TestRun& test, const std::string& of_campaign) {
  api::RunOutcome& run = test.run;
  try {
    if (!command.is_campaign())
      programs::conclude_single_run(registry, test, test_runs(test.stacks));
    if (run.divergence) return;
    if (command.why && run.violation() != nullptr) {  // explains the run that the report shows
      api::begin_stage(display_.control(), "explaining");
      const bool has_shrunk_repro = test.saved.shrunk && !test.saved.repro.empty();
      const Scenario shown =
          has_shrunk_repro ? api::load(registry, test.saved.repro) : run.scenario;
      run.cause = api::explain(registry, api::prepare(registry, shown), display_.control());
      if (run.cause && has_shrunk_repro) run.cause->shrunk = true;
    }
  } catch (const Interrupted&) {
    if (run.conclusion.passed()) api::add_reason(run, api::interruption());
    display_.note("interrupted; the report has the results so far\n");
  }
  if (!files_.wants_repro()) return;
  output_errors.attempt([&] {
    Scenario found = run.scenario;
    const Value saved = peek_json(command.is_campaign() ? of_campaign : test.saved.repro);
    if (const Value* search = saved.at_pointer("/repro/search"))
      found.tree.set("repro", Value::object().with("search", *search));
    files_.write_repro(found, run.result, test.saved.shrunk ? std::nullopt : run.cause);
  });
}

// The files of one seed of a campaign get the conclusion of the whole `campaign`, and the rate
// of the failure from its `repro`.
programs::TestRun TestJob::simulate(const Scenario& seeded, const Conclusion* campaign,
                                    const std::string& repro) {
  std::optional<RepeatedRuns> repeated;
  if (!command.is_campaign()) repeated.emplace();  // a failure is verified and shrunk next
  std::optional<programs::DeferredCopies> deferred(std::in_place);
  api::RunOptions how;
  how.keep_trace = files_.wants_trace();
  how.keep_folders = true;
  how.control = display_.control();
  how.on_start = [&](const Names& names) {
    results_->keep();
    story_.emplace(names_.emplace(names), teller(seeded, registry), palette, true);
  };
  how.on_event = [&](const TraceEvent& event) {
    files_.take(event, *names_);
    setup_.take(event, *names_);
    story_->take(event);
    if (is_logged(event.kind)) printer.note(logged_line(event, *names_));
  };
  programs::TestRecorder recorder(registry, seeded, *results_);
  programs::TestRun test = recorder.run(how, [&](programs::TestRun& ended) {
    campaign != nullptr ? api::set_conclusion(ended.run, *campaign) : save_early(ended);
  });
  deferred.reset();
  const api::RunOutcome& run = test.run;
  output_errors.attempt([&] { files_.write_data(run.scenario, run.result, run.names); });
  output_errors.attempt([&] { files_.write_folders(run.folders); });
  results_->append("timeline.txt", without_colours(story_->text(run.violation())));
  add_reruns(test, repro);
  const bool has_evidence =
      campaign != nullptr ? run.violation() != nullptr : !test.saved.evidence.empty();
  if (run.result.verdict != Verdict::pass && !has_evidence) {
    output_errors.attempt([&] { programs::keep_node_files(run, *results_); });
  }
  programs::write_verdict(test, *results_);
  if (campaign == nullptr) page_ = files_.page_of(run, own_command(), test.saved);
  display_.finish();
  if (!command.settings.empty()) printer.warn(warnings_about(scenario_, run.warnings));
  return test;
}

Report TestJob::one_run() {
  programs::TestRun test = simulate(scenario_);
  test.setup = setup_.finish(test.run, test.saved);
  const api::RunOutcome& run = test.run;
  api::SavedFailure& saved = test.saved;
  warn_of(warnings_of(test));
  if (!saved.trouble.empty()) warn_of({saved.trouble});
  if (!saved.repro.empty())
    saved.failure.again = command_last(suggested_command(registry, "replay", saved.repro));

  const CommandLine again = seed_command(seed_of_test(command, scenario_));
  RunReport shown =
      report_of(registry, run, saved.repro.empty() ? command_last(again) : saved.failure.again,
                variable_command(*this, run, command.seed.text, again));
  shown.verified = test.verified;
  if (!saved.steps.empty()) {
    shown.shows_other_run = true;
    shown.shown = &saved.steps;
  }
  if (is_seed_token(command.seed.text)) shown.seed_token = command.seed.text;
  const bool passed = run.status == api::Status::passed && run.result.verdict == Verdict::pass;
  warn_of_named_faults(run.conclusion);
  const TestScope scope = scope_of(run.conclusion.evidence, run.result.probes);
  const auto members = [&](JsonWriter& out) {
    write_members(out, shown);
    write_repro_members(out, saved);
    write_software_members(out, cluster);
    write_test_members(out, test, results_->path());
    if (passed) out.field("untried_faults", scope.untried);
    out.field("wall_ms", stopwatch_.ms());
  };
  const std::string page = report::page_of_failure(saved);
  const TestEnding ending{passed, scope, report::is_result_page(page) ? page_row(page) : Blocks()};
  shown.timeline = Drawing{story_->text(run.violation())};
  Report out = report_for_store(report_->of_run(test, command_last(again), shown, ending), members);
  if (run.divergence) out.errors = divergence_text(*run.divergence, run.names);
  junit_.add_junit(out, shown);
  api::FuzzOutcome campaign;
  campaign.scenarios = {{run.scenario, ""}};
  campaign.campaign = test.found;
  ScenarioOutcome& tally = campaign.campaign.scenarios.emplace_back();
  tally.runs = 1;
  tally.probes = run.result.probes;
  tally.evidence = run.conclusion.evidence;
  out.saves.push_back(index_of(campaign));
  return deliver(std::move(out));
}

}  // namespace ordain::cli
