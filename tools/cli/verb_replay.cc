// `ordain replay REPRO`: a saved run again.
#include <ordain/fuzz.h>
#include <ordain/replay.h>

#include <CLI/CLI.hpp>
#include <filesystem>

#include "sim/base/error.h"
#include "sim/base/text.h"
#include "sim/explore/campaign/lost_run.h"
#include "sim/explore/campaign/seed_token.h"
#include "sim/explore/counterexample/record_steps.h"
#include "sim/platform/handler_output.h"
#include "sim/platform/usable_memory.h"
#include "sim/run/engine_version.h"
#include "sim/scenario/request/stated_bounds.h"
#include "tools/api/loading/scenario_names.h"
#include "tools/api/requests.h"
#include "tools/cli/debug_handler.h"
#include "tools/cli/node_state.h"
#include "tools/cli/options/ignored_options.h"
#include "tools/cli/options/shared_options.h"
#include "tools/cli/replay_files.h"
#include "tools/cli/replay_fix.h"
#include "tools/cli/reports/command_report.h"
#include "tools/cli/reports/crash_report.h"
#include "tools/cli/reports/failure_report.h"
#include "tools/cli/reports/json_report.h"
#include "tools/cli/reports/run_overview.h"
#include "tools/cli/run_report.h"
#include "tools/cli/subcommands.h"
#include "tools/cli/told_run.h"
#include "tools/files/program_files.h"
#include "tools/files/repro_folder.h"
#include "tools/files/typed_command.h"
#include "tools/process/interrupt.h"
#include "tools/programs/reuse.h"

namespace ordain::cli {
namespace {

constexpr const char* kReplayExamples =
    R"(By default the digest must match. For a repro from an older engine version, or
of a program on another processor or with other system files, only the violation
must recur. To check a fix, add --expect-pass. The repro of a lone command needs
that command again, after --.

--debug n1 opens that node in a debugger at the failure, or --at an event. A C++
node stops in that event's handler. --verbose prints the events with their
numbers, and the programs' file calls. --output exports the programs' files at
the failure, or with --state n1 --at EVENT those of one node at that event.

Exit status: 0 reproduced, 1 not reproduced, 2 bad input, 3 nondeterministic,
130 interrupted. With --expect-pass: 0 no violation, 1 a violation, 4 undecided.)";

constexpr const char* kRunFileOptions = "--trace --html --history --report --output --save-repro";

struct ReplayCommand : Command {
  ToldRunOptions told;
  StateOptions state;
  DebugOptions debug;
  bool lenient = false;
  bool strict = false;
  bool expect_pass = false;
  std::map<std::string, uint64_t> passed_searches;  // by the repros of a folder
};

class ReplayJob : public JobOf<ReplayCommand> {
 public:
  ReplayJob(ReplayCommand& parsed, Printer& to);

 private:
  struct Replayed {
    api::ReplayOutcome outcome;
    Blocks timeline{};
    std::optional<programs::NodeStack> stack{};
    Save page{};
  };

  Report execute() override;
  void open_debugger() const;
  Report replay_recording() const;
  Report replay_file();
  Report replay_each();
  api::ReplayOptions replay_options() const;
  // Returns whether the run's output cannot be taken back, so that files must be hidden before it.
  bool shows_run_at_once() const {
    return command.told.verbose || command.told.files.any() || !command.state.node.empty() ||
           !command.debug.node.empty();
  }
  Replayed replay(const ToldRunOptions& printing);
  Save page_of(const api::ReplayOutcome& outcome, RunOutputs& files) const;
  std::string summary_of(const api::ReplayOutcome& outcome) const;
  Report report_on(const Replayed& replayed);
  Blocks command_text(const Replayed& replayed, const std::string& again) const;
  void write_replay_members(JsonWriter& out, const Replayed& replayed,
                            const std::vector<std::string>& changed_files) const;
  CommandLine replay_command(const Scenario& run, const ArgumentList& more = {}) const {
    return suggest("replay", command.scenario, run, more);
  }

  const Stopwatch stopwatch_;
  std::vector<std::string> repros_;      // none for a live recording
  std::optional<PreparedRun> prepared_;  // if there is one repro
  Conclusion conclusion_;
  bool has_hidden_files_ = false;
};

std::string version_text(const api::ReplayOutcome& outcome, const std::string& processor,
                         bool asked_for_lenient) {
  const Repro& repro = outcome.repro;
  if (repro.engine == kEngineVersion && processor.empty()) {
    return outcome.lenient && !asked_for_lenient
               ? "; the digest differs, but only system files have changed"
               : "";
  }
  const std::string versions =
      repro.engine == kEngineVersion
          ? "; saved on " + processor + " and replayed on " + own_processor()
          : "; saved by engine " + repro.engine + " and replayed by " + std::string(kEngineVersion);
  if (outcome.lenient || outcome.in_worker) return versions + ", so the digest was not compared";
  if (outcome.status == api::Status::passed) return "";
  return versions + "; without --strict only the violation must recur";
}

std::string saved_text(const Repro& repro) {
  return repro.fingerprint ? "the saved violation of " + repro.property : "the saved run";
}

bool has_lost_violation(const api::ReplayOutcome& outcome) {
  return outcome.repro.fingerprint && !outcome.in_worker &&
         outcome.run.result.verdict == Verdict::pass;
}

std::string strict_outcome(const api::ReplayOutcome& outcome) {
  const Repro& repro = outcome.repro;
  if (outcome.status == api::Status::passed) {
    return saved_text(repro) + "; the digest is the same";
  }
  const std::string digests =
      repro.digest == outcome.run.digest()
          ? "the digest is the same"
          : "the digest was " + repro.digest + " and is now " + outcome.run.digest();
  if (!outcome.same_verdict) return "did not reproduce " + saved_text(repro) + "; " + digests;
  return "did not reproduce the saved run exactly; " + digests +
         "; the verdict is the same, which --lenient accepts";
}

std::string lenient_outcome(const api::ReplayOutcome& outcome) {
  const Repro& repro = outcome.repro;
  if (!repro.fingerprint) {
    return outcome.same_verdict ? "the saved result: no property is violated"
                                : "did not reproduce the saved result, which had no violation";
  }
  const std::string what = saved_text(repro) + ", fingerprint " + hex64(*repro.fingerprint);
  if (!outcome.same_verdict) return "did not reproduce " + what;
  const Violation* now = recurrence(repro, outcome.run.result);
  if (now == nullptr || now->fingerprint == repro.fingerprint) return what;
  return what + " in engine " + repro.engine + ", " + hex64(now->fingerprint) + " in this one";
}

api::ReplayOptions ReplayJob::replay_options() const {
  api::ReplayOptions out;
  if (command.lenient) out.mode = api::ReplayMode::lenient;
  if (command.strict) out.mode = api::ReplayMode::strict;
  if (command.expect_pass) out.mode = api::ReplayMode::expect_pass;
  out.run.control = {interrupted, {}, warn};
  out.jobs = platform::usable_jobs(WorkerLimits{}.memory);
  out.folder = api::ReproOptions{}.folder;
  out.passed_searches = &command.passed_searches;
  return out;
}

// If another schedule disproves a fix, the page shows that one.
Save ReplayJob::page_of(const api::ReplayOutcome& outcome, RunOutputs& files) const {
  const std::optional<DecidingRun> trial = deciding_run(*this, outcome, command.scenario);
  if (!trial || !trial->has_violation || outcome.run.violation() != nullptr)
    return files.page_of(outcome.run, replay_command(outcome.run.scenario).text());
  return files.page_of_failure(
      [this, from = trial->source] {
        return api::load_request(registry, from.path, from.request, from.inputs);
      },
      {}, command_last(trial->command));
}

ReplayJob::Replayed ReplayJob::replay(const ToldRunOptions& printing) {
  const Scenario& loaded = prepared_->scenario;
  api::ReplayOptions options = replay_options();
  std::optional<programs::ReadyClusters> ready;
  options.on_search = [&] {
    programs::restarts_are_cold = false;
    ready.emplace();
  };
  if (api::needs_worker(loaded)) return {api::replay(registry, loaded, options)};

  RunPrinter events(*this, loaded, printing);
  options.run = events.run_options();
  if (program.names_programs() && !printing.output.quiet) {  // their runs can take minutes
    options.on_saved_pass = [&] {
      events.note("no property is violated in the saved schedule; trying other schedules\n");
    };
  }
  platform::show_next_run();
  Replayed out{{{}, {loaded, {}, Names(Groups(), {})}, {}}};
  const auto run = [&] { out.outcome = api::replay(registry, loaded, options); };
  if (program.names_programs() && (printing.output.json() || !printing.output.quiet)) {
    out.stack = whole_program().with_stack(loaded.seed, run, warn).stack;
  } else {
    run();
  }
  if (out.outcome.run.result.verdict == Verdict::pass) out.stack.reset();
  output_errors.attempt([&] {
    out.timeline = events.finish(out.outcome.run, !out.outcome.lenient);
    if (!printing.files.report.empty()) out.page = page_of(out.outcome, events.files());
  });
  return out;
}

// Returns the text below the headline for a lone command. `again` is the command of this replay.
Blocks ReplayJob::command_text(const Replayed& replayed, const std::string& again) const {
  const api::RunOutcome& run = replayed.outcome.run;
  const Blocks stack = replayed.stack ? stack_lines(*replayed.stack, {}) : Blocks();
  Blocks text = replayed_command_text(run, stack, replay_command(run.scenario));
  if (!text.empty() || !command.expect_pass || replayed.outcome.conclusion.passed()) return text;
  return reproduce_row(again);
}

std::string ReplayJob::summary_of(const api::ReplayOutcome& outcome) const {
  if (command.expect_pass) return fix_outcome(outcome);
  const std::string processor = other_processor(registry, outcome.run.scenario);
  std::string out =
      outcome.lenient || outcome.in_worker ? lenient_outcome(outcome) : strict_outcome(outcome);
  if (has_lost_violation(outcome) && processor.empty()) {  // what a user hopes for after a fix
    out += "; no property is violated now, and --expect-pass checks whether that is a fix";
  }
  return out + version_text(outcome, processor, command.lenient) +
         (runs_earlier_build() ? "; it ran an earlier build of the same sources" : "") +
         (has_hidden_files_ ? "; newer files had to be hidden" : "");
}

void ReplayJob::write_replay_members(JsonWriter& out, const Replayed& replayed,
                                     const std::vector<std::string>& changed_files) const {
  const api::ReplayOutcome& outcome = replayed.outcome;
  out.field("recurs",
            command.expect_pass ? outcome.same_verdict : outcome.status == api::Status::passed);
  out.field("mode", command.expect_pass ? "expect_pass" : outcome.lenient ? "lenient" : "strict");
  if (command.expect_pass) write_trial_members(out, outcome);
  out.field("saved_by_engine", outcome.repro.engine);
  if (!outcome.run.steps.empty()) {
    out.key("counterexample");
    outcome.run.steps.write(out, "virtual_time_ns");
  }
  if (program.names_programs()) {
    const std::string processor = other_processor(registry, outcome.run.scenario);
    out.field("saved_on_processor", processor.empty() ? own_processor() : processor);
    out.field("changed_files", changed_files);
    if (runs_earlier_build()) out.field("earlier_build", true);
  }
  if (replayed.stack) write_stacks(out, {*replayed.stack});
  out.field("wall_ms", stopwatch_.ms());
}

Report ReplayJob::report_on(const Replayed& replayed) {
  const api::ReplayOutcome& outcome = replayed.outcome;
  const api::RunOutcome& run = outcome.run;
  const ToldRunOptions& told = command.told;
  ArgumentList mode;
  if (command.expect_pass || command.lenient || command.strict)
    mode.push_back({command.expect_pass ? "--expect-pass"
                    : command.lenient   ? "--lenient"
                                        : "--strict"});
  const CommandLine again = replay_command(run.scenario, mode);
  const std::optional<DecidingRun> trial = deciding_run(*this, outcome, command.scenario);
  RunReport shown = report_of(registry, run, command_last(trial ? trial->command : again),
                              run.cause && !command.scenario.request.unshrunk
                                  ? std::optional(suggest("run", command.scenario, run.scenario))
                                  : std::nullopt);
  conclusion_ = outcome.conclusion;
  shown.conclusion = with_summary(conclusion_, summary_of(outcome));
  shown.is_replayed = true;
  if (replayed.stack)
    shown.timeline = stack_lines(*replayed.stack, replay_command(run.scenario)) + Gap{};
  shown.timeline += replayed.timeline;
  shown.is_brief = told.is_brief(run.scenario) && !needs_timeline(run);
  shown.verbose = told.verbose;
  if (shown.shown != nullptr && !shown.shows_other_run)
    shown.closing = debug_row(replay_command(run.scenario), *shown.shown);
  if (output_errors.all.empty()) shown.closing += page_row(told.files.report);
  const std::vector<std::string> changed_files =
      report_changed_files(*this, outcome, command.expect_pass);

  RunReport described = shown;
  if (output.quiet && !trial) described.replay.clear();  // it is the typed command
  Document document{shown.conclusion};
  if (outcome.in_worker) {
    document.blocks = lost_run_rows(run);
  } else if (!is_lone_command() || told.timeline || told.why) {
    document = run_document(described, palette);
  } else {
    document.blocks = command_text(replayed, described.replay);
  }
  document.is_of_replay = !command.expect_pass;
  const auto members = [&](JsonWriter& out) {
    write_members(out, shown);
    write_replay_members(out, replayed, changed_files);
  };
  Report out = report(document, members);
  out.saves.push_back(replayed.page);
  if (output.json())
    out.errors = quiet_text({document.conclusion, {}, "", document.is_of_replay}, palette);
  if (run.divergence) out.errors += divergence_text(*run.divergence, run.names);
  return out;
}

// An undecided run saves no repro, so any scenario of programs will do.
void ReplayJob::open_debugger() const {
  const bool has_programs = program.names_programs();
  const Scenario& loaded = prepared_->scenario;
  const bool has_no_end = loaded.repro() != nullptr &&
                          (api::needs_worker(loaded) || read_repro(loaded).property == kNoHang);
  if (has_no_end && !has_programs && command.state.time) {
    throw InputError("--at", Problem{"", "this run hangs or crashes, so a time may never come", "",
                                     "name an event's number, or leave out --at"});
  }
  if (has_no_end && has_programs) {
    throw InputError("--debug", Problem{"", "this run hangs or crashes Ordain's process", "",
                                        "save a shorter test with --save-scenario, and name that"});
  }
  refuse_options(command, kRunFileOptions, "on a run that ends in the debugger");
  (has_programs ? whole_program().debug_node : debug_handler)(
      *this, *prepared_,
      {command.debug.node, command.debug.command, selected_event(command.state, *prepared_)});
}

Report ReplayJob::replay_recording() const {
  if (command.state.time) {
    throw InputError("--at", Problem{"", "a live recording takes an input's number, not a time", "",
                                     "--verbose lists the inputs"});
  }
  refuse_options(command,
                 std::string(kRunFileOptions) +
                     " --expect-pass --set --nodes --loss --delay --duration --mutant --unshrunk "
                     "--lenient --timeline --why --bin --cluster --arg",
                 "on a live recording");
  if (output.json() && command.state.node.empty())
    refuse_options(command, "--format", "on a live recording without --state");
  return whole_program().replay_live(
      *this, command.scenario.path, command.state,
      {command.strict, command.told.verbose, command.scenario.inputs});
}

// Prints each repro's path and result, and its steps only on request.
Report ReplayJob::replay_each() {
  const ToldRunOptions& told = command.told;
  refuse_options(command, std::string(kRunFileOptions) + " --state --debug",
                 "on a folder of " + count(repros_.size(), "repro"),
                 "name one, such as " + repros_.front());
  command.output.quiet |= !(told.verbose || told.why || told.timeline || output.json());
  printer.begin(command.line, command.output);
  std::vector<api::Status> results;
  for (const std::string& repro : repros_) {
    command.scenario.path = repro;
    printer.stream(repro + "\n");
    ReplayJob one(command, printer);
    one.finish_part();
    conclusion_.add(one.conclusion_);
    results.push_back(one.conclusion_.status());
  }
  const bool has_total = command.expect_pass && !output.json();
  return {static_cast<int>(conclusion_.status()),
          has_total ? text_of(total_row(results), palette) : ""};
}

ReplayJob::ReplayJob(ReplayCommand& parsed, Printer& to) : JobOf(parsed, to) {
  command.told.output = output;
  std::string& path = command.scenario.path;
  if (command.state.has_moment() && command.state.node.empty() && command.debug.node.empty())
    throw CLI::RequiresError("--at", "--state or --debug");
  std::error_code ignored;
  if (is_seed_token(path) && may_be_scenario_name(path) &&
      !std::filesystem::exists(path, ignored)) {
    throw InputError(path, Problem{"", "there is no such file", "",
                                   "to replay a seed token, use `" + command_of("run") +
                                       "SCENARIO --seed " + path + "`"});
  }
  repros_ = std::filesystem::is_directory(path, ignored) ? repros_in(path) : std::vector{path};
  if (repros_.empty() && !command.debug.node.empty()) {
    throw InputError("--debug", Problem{"", "it needs a file, not a folder", "",
                                        "name a repro of `ordain test`, or its scenario.json"});
  }
  if (repros_.size() != 1) return;
  path = repros_.front();
  if (command.debug.node.empty()) programs::restarts_are_cold = true;
  bind({.repro = path, .checks_fix = command.expect_pass});
  prepared_ = api::prepare(registry, load(command.scenario));
  if (!command.expect_pass && !command.lenient)
    require_same_variables(registry, prepared_->scenario);
}

Report ReplayJob::execute() {
  if (!prepared_) return repros_.empty() ? replay_recording() : replay_each();
  if (shows_run_at_once())
    has_hidden_files_ = hide_newer_files(*this, prepared_->scenario, replay_options(), nullptr);
  if (command.debug.node.empty()) return replay_file();
  open_debugger();
  return {};
}

Report ReplayJob::replay_file() {
  const Scenario& loaded = prepared_->scenario;
  const StateOptions& state = command.state;
  const bool lost = api::needs_worker(loaded);
  catch_interrupts();
  if (lost) refuse_options(command, kRunFileOptions, "on a run that hangs or crashes");
  ToldRunOptions printing = command.told;
  if (!state.node.empty()) {
    refuse_options(command, "--strict", "with --state");
    if (lost && !state.has_moment()) {
      throw InputError("--state", Problem{"", "this run hangs or crashes the process",
                                          "choose an earlier event with --at EVENT", ""});
    }
    const StateOptions wanted = with_output_folder(registry, state, loaded, printing.files.folder);
    if (!lost && printing.files.any()) {
      parse_node("--state", state.node, loaded.nodes);  // before any file is replaced
      printing.output.quiet = true;
      printing.verbose = false;
      const Replayed replayed = replay(printing);
      output_errors.throw_first();
      if (replayed.page) replayed.page(printer.completed(report_on(replayed)));
    }
    return state_report(*prepared_, wanted, output, warn);
  }
  printing.has_header = !is_lone_command();
  const bool shows_steps = output.json() || !(output.quiet || printing.timeline);
  const bool selects_steps =
      printing.is_brief(loaded) && !loaded.story &&
      (loaded.nodes.subject() == TestSubject::protocol || has_bounds(loaded)) && !output.json();
  printing.counterexample = shows_steps && (is_shrunk(loaded) || selects_steps);
  const Replayed first = replay(printing);
  if (shows_run_at_once()) return report_on(first);
  has_hidden_files_ = hide_newer_files(*this, loaded, replay_options(), &first.outcome);
  return has_hidden_files_ ? report_on(replay(printing)) : report_on(first);
}

void add_debug_options(CLI::App& verb, DebugOptions& options) {
  CLI::Option* debug =
      verb.add_option("--debug", options.node,
                      "stop this node's handler or program, and open it in a debugger")
          ->excludes("--state", "--why", "--verbose")
          ->option_text("NODE");
  verb.add_option("--debugger", options.command,
                  "gdb, dlv, py-spy, or a shell command with {pid}; default: by the program")
      ->needs(debug)
      ->option_text("COMMAND");
  verb.get_option("--at")
      ->description(
          "the event or time for --state or --debug; default: the violation, or the end of the run")
      ->remove_needs(verb.get_option("--state"));
}

}  // namespace

void add_replay_verb(Parser& parser) {
  auto [verb, command] = parser.add<ReplayJob>("replay", "Reproduce a saved run");
  verb.footer(kReplayExamples);
  command.calls_handlers = true;
  add_scenario_options(
      verb, command.scenario, "REPRO",
      "a saved run, a folder such as ordain-failures or store/latest, or a live recording");
  CLI::Option* lenient = verb.add_flag("--lenient", command.lenient,
                                       "require the same violation, but not the same digest");
  verb.add_flag("--strict", command.strict,
                "require the same digest, even from an older engine version")
      ->excludes(lenient);
  verb.add_flag("--verbose,-v", command.told.verbose, "print every event");
  verb.add_flag("--timeline", command.told.timeline,
                "print the timeline and all statistics, instead of steps or key events");
  add_why_option(verb, command.told.why);
  add_program_options(verb, command.program);
  add_state_options(verb, command.state);
  add_debug_options(verb, command.debug);
  verb.add_flag(
          "--expect-pass", command.expect_pass,
          "check a fix: the saved schedule must pass, and so must a new search for the failure")
      ->excludes("--lenient", "--strict", "--state");
  add_run_output_options(verb, command.told.files);
  add_output_options(verb, command.output);
}

}  // namespace ordain::cli
