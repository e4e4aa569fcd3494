// Makes, examines and reports one run of `ordain test`.
#include <ordain/load.h>

#include "sim/base/text_encoding.h"
#include "sim/explore/campaign/seed_token.h"
#include "sim/explore/repeated_runs.h"
#include "sim/scenario/teller.h"
#include "tools/api/run_steps.h"
#include "tools/api/save_failures.h"
#include "tools/cli/fuzz_report.h"
#include "tools/cli/reports/failure_report.h"
#include "tools/cli/reports/json_report.h"
#include "tools/cli/reports/token_report.h"
#include "tools/cli/run_report.h"
#include "tools/cli/scenario_files.h"
#include "tools/cli/whole/harness_execution.h"
#include "tools/cli/whole/harness_report.h"
#include "tools/cli/whole/harness_software.h"
#include "tools/cli/whole/setup_report.h"
#include "tools/files/path_claims.h"
#include "tools/files/read_file.h"
#include "tools/files/write_repro.h"
#include "tools/programs/failure_evidence.h"
#include "tools/programs/reuse.h"
#include "tools/programs/store_files.h"
#include "tools/report/pages/failure_page.h"

namespace ordain::cli {
namespace {

bool is_clean_pass(const api::RunOutcome& run) {
  return run.status == api::Status::passed && run.result.verdict == Verdict::pass;
}

}  // namespace

// Saves a single run's violation at once, as a campaign does during its search.
void TestCommand::save_early(programs::TestRun& test) {
  const api::RunOutcome& run = test.run;
  if (run.violation() == nullptr) return;
  test.found.scenarios.front().failures.front().first.token = own_seed();
  api::save_as_found({{run.scenario, ""}}, bound_registry(), test.found, repros_);
  const std::string& named = options_.files.repro;
  if (!named.empty() && named_descriptor(named) < 0 && !is_stream(named)) {
    write_output([&] {
      OutputFile file("--save-repro", named);
      save_repro_as_found(file, api::repro_tree(run.scenario, run.result, {}), "",
                          bound_registry());
    });
  }
  set_deadline(" after a violation of " + run.violation()->property);
}

// Does all that repeats the run, as far as an interrupt allows.
void TestCommand::add_reruns(programs::TestRun& test) {
  const Registry& registry = bound_registry();
  api::RunOutcome& run = test.run;
  try {
    if (!options_.is_campaign())
      programs::conclude_single_run(registry, test, test_runs(test.stacks));
    if (run.divergence) return;
    if (options_.why && run.violation() != nullptr) {  // explains the run that the report shows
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
    setup_.take(event, *names_);
    story_->take(event);
    if (is_logged(event.kind)) write_to(stderr, logged_line(event, *names_));
  };
  programs::TestRecorder recorder(bound_registry(), seeded, *results_);
  programs::TestRun test = recorder.run(how, [&](programs::TestRun& ended) {
    campaign != nullptr ? api::set_conclusion(ended.run, *campaign) : save_early(ended);
  });
  deferred.reset();
  const api::RunOutcome& run = test.run;
  write_output([&] { files_.write_data(run.scenario, run.result, run.names); });
  write_output([&] { files_.write_folders(run.folders); });
  results_->append("timeline.txt", without_colours(story_->text(run.violation())));
  add_reruns(test);
  const bool has_evidence =
      campaign != nullptr ? run.violation() != nullptr : !test.saved.evidence.empty();
  if (run.result.verdict != Verdict::pass && !has_evidence) {
    write_output([&] { programs::keep_node_files(run, *results_); });
  }
  programs::write_verdict(test, *results_);
  if (campaign == nullptr)
    write_output([&] { files_.write_report(run, seed_command(), test.saved); });
  display_.finish();
  if (!options_.settings.empty()) warn(scenario_, run.warnings);
  return test;
}

std::string TestCommand::write_index(const programs::TestRun& test,
                                     const report::TestScope& scope) {
  results_->append("index.html", report::index_page(test.run, test.saved, results_->path(), scope));
  const std::string page = report::page_of_failure(test.saved), &folder = repros_.folder;
  if (!report::is_result_page(page)) return "";
  if (folder != results_->path()) {
    report::save_result_page(folder + "/index.html",
                             report::index_page(test.run, test.saved, folder, scope));
  }
  return labelled_command(palette_, "report", page);
}

std::string TestCommand::run_text(const programs::TestRun& test, RunReport report,
                                  const report::TestScope& scope,
                                  const std::string& page_line) const {
  const api::RunOutcome& run = test.run;
  const api::SavedFailure& saved = test.saved;
  const bool passed = is_clean_pass(run);
  // A cluster's timeline has little but its faults. Other timelines are too long for a pass.
  if (report.shown == nullptr && (!passed || run.names.groups().is_cluster_file())) {
    report.timeline = story_->text(run.violation());
  }
  const std::string stacks = stack_paragraphs(test, results_->path(), palette_);
  report.timeline.insert(0, stacks);
  if (!test.setup.nodes.empty()) {
    // At a limit of the runner, as in an endless loop, the stack is the explanation.
    const bool is_at_limit = run.result.undecided_cause.kind == UndecidedKind::size_limit;
    report.timeline.insert(
        is_at_limit ? stacks.size() : 0,
        setup_section(test.setup, palette_) + (report.timeline.empty() ? "" : "\n"));
  }
  report.workload_statistics = workload_lines(test, palette_) + last_state_lines(saved, palette_) +
                               labelled(palette_, "seed", own_seed()) +
                               continue_lines(saved, palette_) +
                               cited_history_line(saved, run.scenario, palette_);
  std::string text = report_text(report, palette_) + software_lines(plan_.cluster, palette_);
  if (!saved.evidence.empty()) text += labelled_command(palette_, "evidence", saved.evidence);
  text += page_line + results_line();
  text.erase(0, text.find_first_not_of('\n'));
  if (!passed) return text;
  return text + untried_lines(scope.untried, scenario_.nodes, palette_) +
         next_step_line(test, palette_);
}

int TestCommand::one_run() {
  programs::TestRun test = simulate(scenario_);
  test.setup = setup_.finish(test.run, test.saved);
  for (const std::string& text : warnings_of(test)) write_lines(stderr, "warning", text);
  test.saved.failure.again = with_command_last(test.saved.failure.again);
  const api::RunOutcome& run = test.run;
  const api::SavedFailure& saved = test.saved;
  if (!saved.trouble.empty()) write_lines(stderr, "warning", saved.trouble);
  const std::string again = seed_command();
  RunReport report = report_of(run, saved.repro.empty() ? again : saved.failure.again,
                               variable_command(run, options_.seed, again));
  report.verified = test.verified;
  if (!saved.steps.empty()) {
    report.shows_other_run = true;
    report.shown = &saved.steps;
  }
  if (is_seed_token(options_.seed)) report.seed_token = options_.seed;
  const bool passed = is_clean_pass(run);
  if (passed) warn_of_patterns(run.result.probes, 1);
  warn_of_named_faults(run.conclusion.evidence);
  const report::TestScope scope = scope_of(run.conclusion.evidence);
  const std::string json = report_line([&](JsonWriter& out) {
    write_members(out, report);
    write_repro_members(out, saved);
    write_software_members(out, plan_.cluster);
    write_test_members(out, test, results_->path());
    if (passed) out.field("untried_faults", scope.untried);
    out.field("wall_ms", stopwatch_.ms());
  });
  const std::string page_line = write_index(test, scope);
  finish(json, output_.quiet     ? quiet_text(report, palette_)
               : command_report_ ? command_report_->of_run(test, again)
                                 : run_text(test, report, scope, page_line));
  if (run.divergence) write_to(stderr, divergence_text(*run.divergence, run.names));
  write_output([&] { junit_.write_junit(run, report.replay); });
  return exit_status(run.status);
}

}  // namespace ordain::cli
