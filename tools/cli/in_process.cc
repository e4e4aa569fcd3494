#include "tools/cli/in_process.h"

#include <optional>
#include <utility>

#include "sim/base/text.h"
#include "sim/explore/counterexample/record_steps.h"
#include "sim/scenario/teller.h"
#include "tools/api/failure_path.h"
#include "tools/api/with_seed.h"
#include "tools/cli/explore_report.h"
#include "tools/cli/fuzz_report.h"
#include "tools/cli/progress.h"
#include "tools/cli/reports/check_report.h"
#include "tools/cli/run_report.h"
#include "tools/cli/story.h"
#include "tools/files/typed_command.h"

namespace ordain::gtest::detail {
namespace {

constexpr const char* kUnnamedProgram = "PROGRAM";

Registry bundled_and(Registration more) {
  Registry registry = builtin_registry();
  if (more != nullptr) more(registry);
  return registry;
}

bool is_conclusive(api::Status status) {
  return status == api::Status::passed || status == api::Status::failed;
}

// Collects the timeline of a run, in addition to the caller's own callbacks.
class RunRecorder {
 public:
  RunRecorder(const Registry& registry, const Scenario& scenario, api::RunOptions& options) {
    options.on_start = [this, phrases = fact_phrases(scenario, registry),
                        own = options.on_start](const Names& names) {
      story_.emplace(names_.emplace(names), phrases.predicate, cli::Palette(),
                     phrases.shows_messages);
      if (own) own(names);
    };
    options.on_event = [this, own = options.on_event](const TraceEvent& event) {
      if (story_) story_->take(event);
      if (own) own(event);
    };
  }

  Findings findings(const api::RunOutcome& run, const std::string& command) const {
    const cli::Palette plain;
    cli::RunReport report = cli::report_of(builtin_registry(), run, command);
    if (story_ && report.shown == nullptr) report.timeline = cli::Drawing{story_->text()};
    std::string text = cli::header_text(run.scenario, std::to_string(run.result.seed), plain) +
                       cli::text_of(cli::run_document(report, plain), plain);
    for (const Problem& warning : run.warnings) text += "warning: " + warning.text() + "\n";
    if (run.divergence) text += "the runs differ at " + run.divergence->text() + "\n";
    const bool conclusive = is_conclusive(run.status) && run.result.verdict != Verdict::undecided;
    return {run.status, run.result.violations, conclusive, std::move(text)};
  }

 private:
  std::optional<Names> names_;
  std::optional<cli::Story> story_;  // refers to names_
};

std::string call_of_seed(const std::string& seed) {
  return is_seed_token(seed) ? "run_token(\"" + seed + "\")" : "run(" + seed + ")";
}

}  // namespace

Runner::Runner(Registration more, const std::string& path, SimulationOptions options)
    : registry_(bundled_and(more)),
      path_(path),
      options_(std::move(options)),
      scenario_(api::load(registry_, path, {options_.settings, options_.inputs})) {
  if (options_.program.empty()) options_.program = more != nullptr ? kUnnamedProgram : "ordain";
}

// Also names the program for the commands that the reports themselves contain.
std::string Runner::command(const std::string& subcommand) const {
  set_program_name(options_.program);
  std::string out = command_of(subcommand) + shell_word(path_);
  for (const std::string& setting : options_.settings) out += " --set " + shell_quoted(setting);
  for (const std::string& input : options_.inputs) out += " --input " + shell_quoted(input);
  return out;
}

std::string Runner::footer(const std::string& call) const {
  std::string out = "To debug this in a test, call " + call + ".\n";
  if (options_.program == kUnnamedProgram) {
    out += "PROGRAM is your program that calls ordain::program(); see <ordain/main.h>.\n";
  }
  return out;
}

Reported<api::RunOutcome> Runner::run(const api::RunOptions& options) const {
  return run_token(std::to_string(options.seed.value_or(scenario_.seed)), options);
}

Reported<api::RunOutcome> Runner::run_token(const std::string& token,
                                            api::RunOptions options) const {
  const Scenario seeded = api::with_seed(registry_, scenario_, token, options.control);
  RunRecorder recorder(registry_, scenario_, options);
  api::RunOutcome outcome = api::run(registry_, api::prepare(registry_, seeded), options);
  Findings findings = recorder.findings(outcome, command("run") + " --seed " + token);
  findings.report += footer(call_of_seed(token));
  return {std::move(outcome), std::move(findings)};
}

Reported<api::SeedsOutcome> Runner::run_seeds(api::Seeds seeds) const {
  api::SeedsOutcome outcome = api::run_seeds(registry_, scenario_, seeds, {.until_failure = true});
  const VerdictReason* failure = outcome.conclusion.first_of_a_run();
  const uint64_t shown = failure != nullptr ? failure->seed : seeds.first;
  Findings findings = run({.seed = shown}).findings;
  // The outcome does not list the violations that the scenario expects.
  if (findings.violations.empty() && shown != seeds.first) {
    findings.violations = api::run(registry_, scenario_, {.seed = seeds.first}).result.violations;
  }
  findings.status = outcome.status;
  findings.conclusive &= is_conclusive(outcome.status);
  findings.report = std::string(api::name_of(outcome.status)) + " after " +
                    count(outcome.runs, "seed") + outcome.conclusion.uncounted_reasons() +
                    (failure == nullptr            ? ". The first run"
                     : shown == outcome.seeds.last ? ". The last run"
                                                   : ". An undecided run") +
                    ":\n\n" + findings.report;
  return {std::move(outcome), std::move(findings)};
}

Reported<api::FuzzOutcome> Runner::fuzz(const api::FuzzOptions& options) const {
  set_program_name(options_.program);
  cli::ProgressDisplay display(/*quiet=*/false, options.control.warn);
  api::FuzzOptions announced = options;
  announced.control.progress = [&](const api::Progress& now) {
    if (now.unit == api::kShrinkingStage) display.note(now.note + "\n");
    options.control.report(now);
  };
  api::FuzzOutcome outcome = api::fuzz(registry_, scenario_, announced);
  api::set_seed_commands(registry_, outcome, command("run"));
  const cli::FuzzReport report{builtin_registry(), outcome.scenarios, outcome.campaign,
                               outcome.failures, outcome.options};
  Findings findings{outcome.status,
                    {},
                    is_conclusive(outcome.status),
                    cli::text_of(cli::fuzz_document(report), {})};
  for (const DistinctFailure& failure : outcome.campaign.scenarios.front().failures) {
    if (!failure.is_undecided()) findings.violations.push_back(failure.violation);
  }
  if (!outcome.failures.empty()) {
    const std::string& token = cli::primary_failures(report).front()->failure.first.token;
    findings.report += footer("replay() on a Simulation of the repro" +
                              (token.empty() ? "" : ",\nor " + call_of_seed(token)));
  }
  return {std::move(outcome), std::move(findings)};
}

Reported<api::ExploreOutcome> Runner::explore(const api::ExploreOptions& options) const {
  const std::string again = command("explore");
  api::ExploreOutcome outcome = api::explore(registry_, scenario_, options);
  cli::ExploreReport report{outcome.scenario, outcome.result, outcome.counterexamples,
                            outcome.wall_ms, outcome.raised};
  if (outcome.raised)
    report.repeat = again + shell_text(cli::raised_options(outcome.scenario.explore));
  Findings findings{outcome.status, {}, is_conclusive(outcome.status), ""};
  for (api::Counterexample& path : report.violations) {
    findings.violations.push_back(path.violation);
    if (path.repro.empty() && path.no_repro.empty()) path.no_repro = "the command below saves one";
  }
  findings.report = cli::text_of(cli::explore_document(report), {}) + "reproduce  " + again + "\n";
  findings.report += footer("explore()");
  return {std::move(outcome), std::move(findings)};
}

Reported<api::ReplayOutcome> Runner::replay(api::ReplayOptions options) const {
  options.run.number_steps = options.run.number_steps || is_shrunk(scenario_);
  RunRecorder recorder(registry_, scenario_, options.run);
  api::ReplayOutcome outcome = api::replay(registry_, scenario_, options);
  Findings findings =
      recorder.findings(outcome.run, command("replay") + (outcome.lenient ? " --lenient" : ""));
  findings.status = outcome.status;
  const char* headline = outcome.status == api::Status::passed ? "The saved run recurs.\n\n"
                         : outcome.same_verdict ? "The verdict recurs, but the digest differs.\n\n"
                                                : "The saved run does not recur.\n\n";
  findings.report = headline + findings.report + footer("replay()");
  return {std::move(outcome), std::move(findings)};
}

Reported<api::Judgement> check_history(const api::CheckRequest& request) {
  api::Judgement judgement = api::check(request);
  const api::Status status = api::status_of(judgement.answer);
  const cli::Palette plain(cli::ColourMode::never, stdout);
  Findings findings{status,
                    {},
                    is_conclusive(status),
                    cli::text_of(cli::check_document(request, judgement, plain), plain)};
  if (status == api::Status::failed) {
    Violation& violation = findings.violations.emplace_back();
    violation.property = request.property.empty() ? judgement.property : request.property;
    if (!judgement.anomalies.empty()) violation.reason = judgement.anomalies.front().explanation;
  }
  if (!request.path.empty()) {
    findings.report += "reproduce  ordain check " + shell_word(request.path);
    if (!request.property.empty()) findings.report += " --property " + request.property;
    if (!request.model.empty()) findings.report += " --model " + request.model;
    findings.report += "\n";
  }
  return {std::move(judgement), std::move(findings)};
}

}  // namespace ordain::gtest::detail
