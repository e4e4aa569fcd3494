// Makes and describes the run of `ordain test` whose files are in the results folder.
#include <ordain/load.h>

#include "sim/base/text_encoding.h"
#include "sim/explore/campaign/seed_token.h"
#include "sim/explore/repeated_runs.h"
#include "sim/scenario/teller.h"
#include "tools/api/run_steps.h"
#include "tools/api/save_failures.h"
#include "tools/cli/reports/command_report.h"
#include "tools/cli/reports/json_report.h"
#include "tools/cli/run_report.h"
#include "tools/cli/scenario_files.h"
#include "tools/cli/told_run.h"
#include "tools/cli/whole/harness/job.h"
#include "tools/cli/whole/harness/report.h"
#include "tools/files/file_kinds.h"
#include "tools/files/path_claims.h"
#include "tools/files/read_file.h"
#include "tools/files/write_repro.h"
#include "tools/programs/failure_evidence.h"
#include "tools/programs/reuse.h"
#include "tools/programs/store_files.h"

namespace ordain::cli {
// Saves a single run's violation at once, as a campaign does during its search.
void TestJob::save_early(programs::TestRun& test) {
  const api::RunOutcome& run = test.run;
  test.saved.failure.first.token = seed_of_test(command, scenario_);
  if (run.violation() == nullptr) return;
  try_environment(test.saved.failure, "");
  api::save_as_found({{run.scenario, ""}}, registry, programs::first_violation_of(test), repros_,
                     warn);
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
  display_.finish();
  if (!command.settings.empty()) printer.warn(warnings_about(scenario_, run.warnings));
  return test;
}

ShownRun TestJob::describe(const programs::TestRun& test, const std::string& again,
                           bool fails_always) const {
  const api::SavedFailure& saved = test.saved;
  RunReport run =
      report_of(registry, test.run, saved.repro.empty() ? again : saved.failure.again,
                variable_command(*this, test.run, command.seed.text,
                                 seed_command(seed_of_test(command, test.run.scenario))));
  run.verified = test.tally.verified > 0;
  if (!saved.steps.empty()) {
    run.shown = &saved.steps;
    run.shows_other_run = true;
  }
  if (is_seed_token(command.seed.text)) run.seed_token = command.seed.text;
  if (command.has_one_run()) run.timeline = Drawing{story_->text(test.run.violation())};
  const auto members = [&](JsonWriter& out) {
    if (!command.is_campaign()) {
      write_members(out, run);
      write_repro_members(out, saved);
      out.field("wall_ms", stopwatch_.ms());
    }
    write_test_members(out, test, results_->path());
  };
  // The report of a cluster lists the remarks.
  const bool lists_remarks = scenario_.nodes.is_cluster_file() && output.is_full_text();
  return {report_->rows_of_run(test, run, again, fails_always),
          command.has_one_run() ? brief_of(run) : "", json_members(members),
          lists_remarks ? std::vector<std::string>() : test.remarks};
}

// Describes the run that simulate() has made, once its failure is final.
ShownRun TestJob::describe_simulated(programs::TestRun& test, const api::FuzzOutcome& campaign,
                                     const api::SavedFailure* saved) {
  const std::string again = saved != nullptr ? saved->failure.seed_command : own_command();
  if (saved != nullptr) test.saved = *saved;
  test.setup = setup_.finish(test.run, test.saved);
  page_ = files_.page_of(test.run, again, test.saved);
  return describe(test, again, fails_always(campaign.campaign.scenarios.front()));
}

// A single run needs no worker, and it can serve a token. It keeps its own conclusion, because a
// search demands more: that each named fault occurs, for example.
TestOutcome TestJob::search_in_process() {
  programs::TestRun test = simulate(scenario_);
  api::FuzzOutcome campaign;
  campaign.scenarios = {{test.run.scenario, ""}};
  campaign.campaign.interrupted = test.run.status == api::Status::interrupted;
  auto& failures = campaign.campaign.scenarios.emplace_back(test.tally).failures;
  if (!failures.empty()) {
    failures.front() = test.saved.failure;
    campaign.failures = {test.saved};
  }
  api::set_conclusion(campaign, test.run.conclusion);
  set_commands(campaign);
  ShownRun shown =
      describe_simulated(test, campaign, failures.empty() ? nullptr : campaign.failures.data());
  // The object of `run` has no key for it.
  if (!test.saved.trouble.empty() && !output.is_full_text())
    shown.warnings.push_back(test.saved.trouble);
  if (test.run.divergence) printer.note(divergence_text(*test.run.divergence, test.run.names));
  return {std::move(campaign), std::move(shown)};
}

}  // namespace ordain::cli
