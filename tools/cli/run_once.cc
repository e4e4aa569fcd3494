// `ordain run` with one seed.
#include "sim/explore/campaign/lost_run.h"
#include "sim/explore/campaign/seed_token.h"
#include "sim/platform/handler_output.h"
#include "tools/api/requests.h"
#include "tools/api/seeds.h"
#include "tools/api/with_seed.h"
#include "tools/cli/reports/configuration_rows.h"
#include "tools/cli/reports/failed_variant.h"
#include "tools/cli/reports/failure_report.h"
#include "tools/cli/reports/json_report.h"
#include "tools/cli/reports/run_overview.h"
#include "tools/cli/run_job.h"
#include "tools/files/input_origins.h"
#include "tools/files/write_repro.h"

namespace ordain::cli {
namespace {

CommandLine command_of_run(const RunJob& job, const Scenario& run) {
  const ScenarioOptions& source = job.command.scenario;
  const std::string& seed = job.command.seed.text;
  if (is_seed_token(seed) && !is_transient_path(source.path))
    return suggested_command(job.registry, "run", source.path)
        .with("--seed", seed)
        .with_all(source.arguments());
  const CommandLine out = job.suggest("run", source, run, {{"--seed", std::to_string(run.seed)}});
  return job.variants.empty() ? out : out.with_all(variant_arguments(job.variants.front()));
}

// Returns the command that repeats the run, from its repro if that is saved. It is empty if nothing
// shows it, since making it would save a copy of a piped scenario.
std::string repeating_command(const RunJob& job, const Scenario& run, bool has_diverged = false) {
  const RunOutputOptions& files = job.command.told.files;
  if (!has_diverged && job.output_errors.all.empty() && !files.repro.empty() &&
      !is_transient_path(files.repro))
    return suggested_command(job.registry, "replay", files.repro).text();
  if (job.output.quiet && !job.output.json() && job.command.junit.empty() && files.report.empty())
    return "";
  const CommandLine out = command_of_run(job, run);
  return (has_diverged ? out.with("--verify") : out).text();
}

ToldRunOptions printing_options(const RunJob& job, const Scenario& run) {
  ToldRunOptions out = job.command.told;
  if (is_seed_token(job.command.seed.text)) out.seed_token = job.command.seed.text;
  out.has_junit = !job.command.junit.empty();
  ScenarioRequest changes = job.command.scenario.request;
  changes.mutants.clear();
  out.changes = shell_text(api::request_arguments(changes));
  // A story, or a scenario that is written to show a violation, reads better as a timeline.
  out.counterexample = out.is_brief(run) && !out.why && out.shows_document() && !run.story &&
                       run.nodes.subject() == TestSubject::protocol &&
                       run.expect.verdict != Verdict::violation;
  return out;
}

Report run_and_report(RunJob& job, const PreparedRun& prepared) {
  const Stopwatch stopwatch;
  const Scenario& scenario = prepared.scenario;
  job.files.emplace("", job.command.junit);
  const ToldRunOptions told = printing_options(job, scenario);
  RunPrinter printer(job, scenario, told);
  api::RunOptions options = printer.run_options();
  options.verify = job.command.verify;
  platform::show_next_run();
  const api::RunOutcome run = api::run(job.registry, prepared, options);

  Blocks timeline;
  job.output_errors.attempt([&] { timeline = printer.finish(run, true); });
  std::optional<CommandLine> variable;
  if (run.cause && !job.output.quiet)
    variable = variable_command(job, run, told.seed_token, command_of_run(job, scenario));
  RunReport report = report_of(
      job.registry, run, repeating_command(job, scenario, run.divergence.has_value()), variable);
  report.verified = options.verify && !run.divergence;
  report.timeline = timeline;
  report.is_brief = told.is_brief(scenario) && !needs_timeline(run);
  report.seed_token = told.seed_token;
  report.verbose = told.verbose;
  report.closing =
      told.why || !told.files.report.empty()
          ? page_row(told.files.report)
          : row("next", "add --why to shrink this run, and --report FILE.html for its page")
                .only_in(Medium::terminal);
  if (run.violation() != nullptr && run.violation()->property == kNoHang)
    report.closing = page_row(told.files.report);  // a hang is not shrunk

  if (!job.output_errors.all.empty()) report.closing = {};

  // Further settings would not apply to the run of a token or of a compared variant.
  const bool may_explain =
      !run.conclusion.passed() && told.seed_token.empty() && job.variants.empty();
  const Blocks explanation =
      may_explain ? configuration_rows(job, job.command.scenario, job.loaded(), run.result)
                  : Blocks();
  if (!explanation.empty() && told.files.report.empty()) report.closing = {};

  Report out = make_report(report, job.output, stopwatch.ms());
  out.document->blocks += explanation;
  out.saves.push_back(printer.files().page_of(run, report.replay));
  out.add(job.warnings_of(run.warnings, run.conclusion));
  if (run.divergence) out.errors += divergence_text(*run.divergence, run.names);
  job.files->add_junit(out, report);
  return out;
}

Report show_state(const RunJob& job, const PreparedRun& prepared) {
  const Scenario& scenario = prepared.scenario;
  parse_node("--state", job.command.state.node, scenario.nodes);  // before any file is replaced
  ToldRunOptions silent{job.output, job.command.told.files};
  const StateOptions wanted =
      with_output_folder(job.registry, job.command.state, scenario, silent.files.folder);
  if (silent.files.any()) {
    silent.output.quiet = true;
    RunPrinter printer(job, scenario, silent);
    const api::RunOutcome run = api::run(job.registry, prepared, printer.run_options());
    printer.finish(run, true);
    if (const Save page = printer.files().page_of(run, ""))
      page(job.printer.completed(make_report(report_of(job.registry, run), job.output, 0)));
  }
  Conclusion whole;  // --at gives no verdict, because the rest of the run may hang
  return state_report(prepared, wanted, job.output, job.warn, &whole);
}

}  // namespace

Report report_lost_run(RunJob& job, const api::RunOutcome& run, const Scenario& repro) {
  const RunReport report = report_of(job.registry, run, repeating_command(job, repro));
  const Blocks rows =
      row("violated", "{}: {}", run.violation()->property, run.violation()->reason) +
      reproduce_row(report.replay) +
      row("hint",
          "The run ended its process. To find the line, save the run with --save-repro, "
          "and `run` that file in a debugger.");
  Report out =
      job.report({run.conclusion, rows}, [&](JsonWriter& json) { write_members(json, report); });
  RunOutputOptions others = job.command.told.files;
  const std::string path = std::exchange(others.repro, "");
  if (others.any())
    out.add({{"this run hangs or crashes, so only --save-repro and --junit write files"}});
  if (!path.empty()) {
    out.saves.emplace_back([&job, path, repro](const Document&) {
      OutputFile file("--save-repro", path);
      save_repro_as_found(file, repro.tree, repro.source, job.registry, job.warn);
    });
  }
  job.output_errors.attempt(
      [&] { job.files.emplace("", job.command.junit).add_junit(out, report); });
  return out;
}

Report run_once(RunJob& job) {
  const auto report = [&](const PreparedRun& prepared) {
    return job.command.state.node.empty() ? run_and_report(job, prepared)
                                          : show_state(job, prepared);
  };
  const uint64_t seed = job.seeds().first;
  if (!job.variants.empty())
    return report(api::prepare_compared(job.registry, job.loaded(), job.variants.front(), seed));
  if (!is_seed_token(job.command.seed.text))
    return report(api::prepare(job.registry, job.loaded(), seed));
  const api::SeededScenario seeded =
      api::resolve_seed(job.registry, job.loaded(), job.command.seed.text,
                        ProgressDisplay(job.output.quiet, job.warn).control());
  if (seeded.lost && !job.command.state.has_moment())
    return report_lost_run(job, *seeded.lost, seeded.scenario);
  return report(api::prepare(job.registry, seeded.scenario));
}

}  // namespace ordain::cli
