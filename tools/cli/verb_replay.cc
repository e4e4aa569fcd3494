#include "tools/cli/verb_replay.h"

#include <ordain/replay.h>

#include <CLI/CLI.hpp>
#include <filesystem>
#include <memory>

#include "sim/base/error.h"
#include "sim/base/text.h"
#include "sim/explore/campaign/seed_token.h"
#include "sim/explore/counterexample/record_steps.h"
#include "sim/run/engine_version.h"
#include "sim/scenario/request/stated_bounds.h"
#include "tools/cli/node_state.h"
#include "tools/cli/options/ignored_options.h"
#include "tools/cli/options/program_options.h"
#include "tools/cli/output_errors.h"
#include "tools/cli/reports/command_report.h"
#include "tools/cli/reports/failure_report.h"
#include "tools/cli/reports/json_report.h"
#include "tools/cli/reports/result_line.h"
#include "tools/cli/reports/run_overview.h"
#include "tools/cli/run_many.h"
#include "tools/cli/run_report.h"
#include "tools/cli/subcommands.h"
#include "tools/cli/told_run.h"
#include "tools/cli/verb_replay_fix.h"
#include "tools/files/program_files.h"
#include "tools/files/repro_folder.h"
#include "tools/files/scenario_names.h"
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

For a repro of --bin or --cluster, --debug n1 opens that node in a debugger at
the failure, or --at an event. --verbose prints the events with their numbers,
and the programs' file calls. --output exports the nodes' files at the failure,
or with --state n1 --at EVENT those of one node at that event.

Exit status: 0 reproduced, 1 not reproduced, 2 bad input, 3 nondeterministic,
130 interrupted. With --expect-pass: 0 no violation, 1 a violation, 4 undecided.)";

struct ReplayVerb {
  ScenarioOptions scenario;
  ProgramOptions program;
  ToldRunOptions told;
  StateOptions state;
  DebugOptions debug;
  bool lenient = false;
  bool strict = false;
  bool expect_pass = false;

  int execute(const CLI::App& verb);

 private:
  struct Replayed {
    api::ReplayOutcome outcome;
    std::string timeline{};
    std::optional<programs::NodeStack> stack{};
    OutputErrors outputs{};
  };
  void open_debugger() const;
  void replay_recording(const CLI::App& verb) const;
  Conclusion replay_file() const;
  Conclusion replay_each(const std::vector<std::string>& repros);
  Replayed replay(const Scenario& loaded, const ToldRunOptions& printing) const;
  void print(const Replayed& replayed, bool is_of_command, int64_t wall_ms) const;
  const char* mode_flag() const {
    return expect_pass ? " --expect-pass" : lenient ? " --lenient" : strict ? " --strict" : "";
  }
  std::string command_text(const Replayed& replayed, const std::string& replay) const;
};

void warn_of_unwritten(const RunOutputOptions& files, const std::string& reason) {
  const auto warn_of = [&](const std::string& option, const std::string& path) {
    if (path.empty()) return;
    write_lines(stderr, "warning", option + ": \"" + path + "\" is not written: " + reason);
  };
  warn_of(files.trace_option, files.trace);
  warn_of("--history", files.history);
  warn_of("--report", files.report);
  warn_of("--output", files.folder);
  warn_of("--save-repro", files.repro);
}

std::string version_text(const api::ReplayOutcome& outcome, bool asked_for_lenient) {
  const Repro& repro = outcome.repro;
  const std::string processor = other_processor(bound_registry(), outcome.run.scenario);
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

// Says so if a saved violation is gone, which is what a user hopes for after a fix.
std::string passes_now(const api::ReplayOutcome& outcome, bool runs_programs) {
  if (!has_lost_violation(outcome) ||
      !other_processor(bound_registry(), outcome.run.scenario).empty())
    return "";
  return runs_programs ? "; no property is violated now"
                       : "; no property is violated now, which --expect-pass accepts";
}

// Even an added log line changes a program's system calls, and so its threads' schedule.
constexpr const char* kEditIsNoFix =
    "after any change to a program, its schedule may have changed too, so this pass proves no fix";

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

std::string lost_run_rows(const api::RunOutcome& run, const Palette& palette) {
  const Violation* found = run.violation();
  if (found == nullptr) return "";
  return labelled(palette, "violated", found->property + ": " + found->reason) +
         labelled(palette, "hint",
                  "The run was in a worker process. For a debugger or a sanitizer's report, use "
                  "`run` with this file.");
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

// Warns of the program's files that differ from those of the saved run, and returns them.
std::vector<std::string> report_changed_files(const api::ReplayOutcome& outcome, bool expected) {
  const Scenario& repro = outcome.run.scenario;
  ProgramLauncher* launcher = launcher_of(bound_registry(), repro.protocol);
  if (launcher == nullptr || outcome.in_worker) return {};
  ChangedFiles files = changed_program_files(repro, *launcher);
  std::vector<std::string> unexpected = files.changed;
  // A fix or another processor changes files. The other entries are settings, such as arguments.
  expected = expected || !other_processor(bound_registry(), repro).empty();
  if (expected)
    std::erase_if(unexpected, [](const std::string& name) { return name.starts_with('/'); });
  if (!unexpected.empty()) {
    write_lines(stderr, "warning", "changed since the run was saved: " + some_of(unexpected));
  }
  // A repro may also list files that other runs of its campaign have read.
  if (!expected && !files.unread.empty() && outcome.repro.digest != outcome.run.digest()) {
    write_lines(stderr, "warning",
                "read when the run was saved, but not now: " + some_of(files.unread));
    files.changed.insert(files.changed.end(), files.unread.begin(), files.unread.end());
  }
  return files.changed;
}

ReplayVerb::Replayed ReplayVerb::replay(const Scenario& loaded,
                                        const ToldRunOptions& printing) const {
  api::ReplayOptions options;
  if (lenient) options.mode = api::ReplayMode::lenient;
  if (strict) options.mode = api::ReplayMode::strict;
  if (expect_pass) options.mode = api::ReplayMode::expect_pass;
  if (expect_pass) options.original = load_original(scenario, loaded);
  options.run.control.stop = interrupted;
  if (api::needs_worker(loaded)) return {api::replay(bound_registry(), loaded, options)};
  RunPrinter printer(loaded, loaded.seed, printing);
  options.run = printer.run_options();
  if (program.names_programs() && !printing.output.quiet) {  // their runs can take minutes
    options.on_saved_pass = [&] {
      printer.note("no property is violated in the saved schedule; trying other schedules\n");
    };
  }
  Replayed out{{{}, {loaded, {}, Names(Groups(), {})}, {}}};
  const auto run = [&] { out.outcome = api::replay(bound_registry(), loaded, options); };
  if (program.names_programs() && (printing.output.json() || !printing.output.quiet)) {
    out.stack = whole_program().with_stack(loaded.seed, run);
  } else {
    run();
  }
  if (out.outcome.run.result.verdict == Verdict::pass) out.stack.reset();
  out.outputs.attempt([&] {
    out.timeline = printer.finish(out.outcome.run, !out.outcome.lenient);
    if (!printing.files.report.empty())
      printer.write_report(out.outcome.run, scenario.command("replay", loaded));
  });
  return out;
}

// Returns the text below the headline for a lone command. `replay` is the command of this replay.
std::string ReplayVerb::command_text(const Replayed& replayed, const std::string& replay) const {
  const api::RunOutcome& run = replayed.outcome.run;
  const Palette palette = told.output.palette();
  const std::string stack =
      replayed.stack ? whole_program().stack_lines(*replayed.stack, "", palette) : "";
  std::string text =
      replayed_command_text(run, stack, scenario.command("replay", run.scenario), palette);
  if (!text.empty() || !expect_pass || replayed.outcome.conclusion.passed()) return text;
  return labelled_command(palette, "reproduce", replay);
}

void ReplayVerb::print(const Replayed& replayed, bool is_of_command, int64_t wall_ms) const {
  const api::ReplayOutcome& outcome = replayed.outcome;
  const api::RunOutcome& run = outcome.run;
  RunReport report = report_of(run, scenario.command("replay", run.scenario, mode_flag()),
                               run.cause ? scenario.command("run", run.scenario) : "");
  report.conclusion = outcome.conclusion;
  const std::string of_trial = report_trials(outcome, scenario);
  report.replay = with_command_last(of_trial.empty() ? report.replay : of_trial);
  report.timeline = replayed.timeline;
  report.is_brief = told.is_brief(run.scenario) && !needs_timeline(run);
  const std::vector<std::string> changed_files = report_changed_files(outcome, expect_pass);
  const bool recurs = expect_pass ? outcome.same_verdict : outcome.status == api::Status::passed;
  const Palette palette = told.output.palette();
  report.verbose = told.verbose;
  if (replayed.outputs.all().empty()) report.closing = page_row(told.files.report, palette);
  if (replayed.stack) {
    const std::string again = scenario.command("replay", run.scenario);
    report.timeline.insert(0, whole_program().stack_lines(*replayed.stack, again, palette) + "\n");
  }
  std::string summary =
      expect_pass
          ? fix_outcome(outcome)
          : (outcome.lenient || outcome.in_worker ? lenient_outcome(outcome)
                                                  : strict_outcome(outcome)) +
                passes_now(outcome, program.names_programs()) + version_text(outcome, lenient) +
                (runs_earlier_build() ? "; it ran an earlier build of the same sources" : "");
  const bool needs_search = program.names_programs() && has_lost_violation(outcome) &&
                            (!expect_pass || outcome.conclusion.passed());
  if (needs_search) summary += std::string("; ") + kEditIsNoFix;
  const std::string search = !needs_search   ? ""
                             : is_of_command ? command_search_row(run.scenario, palette)
                                             : search_row(scenario, run.scenario, palette);
  const bool reproduced = recurs && !expect_pass;
  const std::string line = reproduced
                               ? palette.paint(Colour::yellow, kReproduced) + ": " + summary + "\n"
                               : unwrapped_result(outcome.status, summary, palette);
  if (!told.output.json()) {
    if (told.output.quiet) return write_to(stdout, line);
    report.headline =
        (reproduced ? reproduced_line : status_line)(outcome.status, summary, palette);
    if (outcome.in_worker) return write_to(stdout, report.headline + lost_run_rows(run, palette));
    if (!is_of_command || told.timeline || told.why)
      return write_to(stdout, report_text(report, palette) + search);
    return write_to(stdout, report.headline + command_text(replayed, report.replay) + search);
  }
  const std::string json = report_line([&](JsonWriter& out) {
    write_members(out, report);
    out.field("recurs", recurs);
    out.field("mode", expect_pass ? "expect_pass" : outcome.lenient ? "lenient" : "strict");
    if (expect_pass) write_trial_members(out, outcome);
    out.field("saved_by_engine", outcome.repro.engine);
    if (!run.steps.empty()) {
      out.key("counterexample");
      run.steps.write(out, "virtual_time_ns");
    }
    if (program.names_programs()) {
      const std::string processor = other_processor(bound_registry(), run.scenario);
      out.field("saved_on_processor", processor.empty() ? own_processor() : processor);
      out.field("changed_files", changed_files);
      if (runs_earlier_build()) out.field("earlier_build", true);
    }
    if (replayed.stack) whole_program().write_stacks(out, {*replayed.stack});
    out.field("wall_ms", wall_ms);
  });
  write_to(stdout, json);
  write_to(stderr, line + search);
}

// An undecided run saves no repro, so any scenario of programs will do.
void ReplayVerb::open_debugger() const {
  const Problem built_in{"", "this run's nodes are built into Ordain and run no program", "",
                         "print a node with --state, or run Ordain itself in a debugger"};
  if (std::filesystem::is_directory(scenario.path)) {
    throw InputError("--debug", Problem{"", "it needs a file, not a folder", "",
                                        "name a repro of `ordain test`, or its scenario.json"});
  }
  const BoundProgram bound(program, {expect_pass ? "" : scenario.path});
  const PreparedRun prepared = api::prepare(bound_registry(), scenario.load());
  if (!program.names_programs()) throw InputError("--debug", built_in);
  if (prepared.scenario.tree.find("repro") != nullptr && api::needs_worker(prepared.scenario)) {
    throw InputError("--debug", Problem{"", "this run hangs or crashes Ordain's process", "",
                                        "save a shorter test with --save-scenario, and name that"});
  }
  warn_of_unwritten(told.files, "the run ends in the debugger");
  whole_program().debug_node(prepared, {debug.node, debug.command, selected_event(state, prepared)},
                             told.output.palette());
}

void ReplayVerb::replay_recording(const CLI::App& verb) const {
  if (expect_pass) {
    throw InputError("--expect-pass",
                     Problem{"", "a live recording has no schedule to run", "", "name a repro"});
  }
  if (state.time) {
    throw InputError("--at", Problem{"", "a live recording takes an input's number, not a time", "",
                                     "--verbose lists the inputs"});
  }
  warn_of_unwritten(told.files, "a recording is replayed one node at a time");
  warn_if_given(
      verb,
      "--set --nodes --loss --delay --duration --mutant --lenient --timeline --why --bin --cluster",
      "for a live recording");
  if (told.output.json() && state.node.empty())
    warn_if_given(verb, "--format", "for a live recording without --state");
  whole_program().replay_live(scenario.path, state, told.output,
                              {strict, told.verbose, scenario.inputs});
}

// Prints each repro's path and result, and its steps only on request.
Conclusion ReplayVerb::replay_each(const std::vector<std::string>& repros) {
  if (told.files.any() || !state.node.empty() || !debug.node.empty()) {
    throw InputError(
        scenario.path,
        Problem{"",
                "--state, --debug and output files need one repro, but this folder has " +
                    std::to_string(repros.size()),
                "", "name one, such as " + repros.front()});
  }
  told.output.quiet |= !(told.verbose || told.why || told.timeline || told.output.json());
  Conclusion all;
  for (const std::string& repro : repros) {
    scenario.path = repro;
    write_to(told.output.people(), repro + "\n");
    all.add(replay_file());
  }
  return all;
}

int ReplayVerb::execute(const CLI::App& verb) {
  if (state.has_moment() && state.node.empty() && debug.node.empty())
    throw CLI::RequiresError("--at", "--state or --debug");
  std::error_code ignored;
  if (is_seed_token(scenario.path) && may_be_scenario_name(scenario.path) &&
      !std::filesystem::exists(scenario.path, ignored)) {
    throw InputError(scenario.path, Problem{"", "there is no such file", "",
                                            "to replay a seed token, use `" + command_of("run") +
                                                "SCENARIO --seed " + scenario.path + "`"});
  }
  const bool is_folder = std::filesystem::is_directory(scenario.path, ignored);
  const std::vector<std::string> repros =
      is_folder ? repros_in(scenario.path) : std::vector{scenario.path};
  if (repros.size() > 1) return static_cast<int>(replay_each(repros).status());
  if (!repros.empty()) scenario.path = repros.front();
  if (!debug.node.empty()) {
    open_debugger();
  } else if (repros.empty()) {
    replay_recording(verb);
  } else {
    return static_cast<int>(replay_file().status());
  }
  return 0;
}

Conclusion ReplayVerb::replay_file() const {
  const Stopwatch stopwatch;
  programs::restarts_are_cold = true;
  const BoundProgram bound(program, {expect_pass ? "" : scenario.path});
  const PreparedRun prepared = api::prepare(bound_registry(), scenario.load());
  const Scenario& loaded = prepared.scenario;
  const bool lost = api::needs_worker(loaded);
  catch_interrupts();
  if (lost) warn_of_unwritten(told.files, "this run hangs or crashes");
  if (!state.node.empty()) {
    if (lost && !state.has_moment()) {
      throw InputError("--state", Problem{"", "this run hangs or crashes the process",
                                          "choose an earlier event with --at EVENT", ""});
    }
    ToldRunOptions silent = told;
    const StateOptions wanted = with_output_folder(state, loaded, silent.files.folder);
    if (!lost && silent.files.any()) {
      parse_node("--state", state.node, loaded.nodes);  // before any file is replaced
      silent.output.quiet = true;
      silent.verbose = false;
      replay(loaded, silent).outputs.throw_first();
    }
    tell_state(loaded, prepared.spec, loaded.seed, wanted, told.output);
    return {};
  }
  ToldRunOptions printing = told;
  printing.has_header = !bound.is_lone_command();
  const bool shows_steps = told.output.json() || !(told.output.quiet || told.timeline);
  const bool selects_steps =
      told.is_brief(loaded) && !loaded.story &&
      (loaded.nodes.subject() == TestSubject::protocol || has_bounds(loaded)) &&
      !told.output.json();
  printing.counterexample = shows_steps && (is_shrunk(loaded) || selects_steps);
  const Replayed replayed = replay(loaded, printing);
  print(replayed, bound.is_lone_command(), stopwatch.ms());
  const api::RunOutcome& run = replayed.outcome.run;
  if (run.divergence) write_to(stderr, divergence_text(*run.divergence, run.names));
  replayed.outputs.throw_first();
  return replayed.outcome.conclusion;
}

void add_debug_options(CLI::App& verb, DebugOptions& options) {
  const auto not_empty = [](const std::string& text) { return text.empty() ? "it is empty" : ""; };
  CLI::Option* debug = verb.add_option("--debug", options.node,
                                       "stop this node's program, and open it in a debugger")
                           ->check(not_empty)
                           ->excludes("--state", "--why", "--verbose")
                           ->option_text("NODE");
  verb.add_option("--debugger", options.command,
                  "gdb, dlv, py-spy, or a shell command with {pid}; default: by the program")
      ->check(not_empty)
      ->needs(debug)
      ->option_text("COMMAND");
  verb.get_option("--at")
      ->description(
          "the event or time for --state or --debug; default: the violation, or the end of the run")
      ->remove_needs(verb.get_option("--state"));
}

}  // namespace

void add_replay_verb(CLI::App& app, int& status) {
  CLI::App* verb = app.add_subcommand("replay", "Reproduce a saved run");
  verb->footer(kReplayExamples);
  auto options = std::make_shared<ReplayVerb>();
  add_scenario_options(
      *verb, options->scenario, "REPRO",
      "a saved run, a folder such as ordain-failures or store/latest, or a live recording");
  CLI::Option* lenient = verb->add_flag("--lenient", options->lenient,
                                        "require the same violation, but not the same digest");
  verb->add_flag("--strict", options->strict,
                 "require the same digest, even from an older engine version")
      ->excludes(lenient);
  verb->add_flag("--verbose,-v", options->told.verbose, "print every event");
  verb->add_flag("--timeline", options->told.timeline,
                 "print the timeline and all statistics, instead of steps or key events");
  add_why_option(*verb, options->told.why);
  add_program_options(*verb, options->program);
  add_state_options(*verb, options->state);
  add_debug_options(*verb, options->debug);
  verb->add_flag("--expect-pass", options->expect_pass,
                 "check a fix: the saved schedule must pass, and nothing may be violated nearby")
      ->excludes("--lenient", "--strict", "--state");
  add_run_output_options(*verb, options->told.files);
  add_output_options(*verb, options->told.output);
  verb->callback([verb, options, &status] { status = options->execute(*verb); });
}

}  // namespace ordain::cli
