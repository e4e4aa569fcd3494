#include "tools/cli/verb_shrink.h"

#include <ordain/replay.h>
#include <ordain/run.h>

#include <CLI/CLI.hpp>
#include <memory>

#include "sim/base/error.h"
#include "sim/base/text.h"
#include "sim/explore/shrink/budget.h"
#include "sim/run/export/event_text.h"
#include "sim/run/run_bound.h"
#include "sim/run/undecided_label.h"
#include "tools/api/run_steps.h"
#include "tools/api/save_failures.h"
#include "tools/cli/fuzz_report.h"
#include "tools/cli/options.h"
#include "tools/cli/options/fault_options.h"
#include "tools/cli/options/program_options.h"
#include "tools/cli/options/shared_options.h"
#include "tools/cli/output_errors.h"
#include "tools/cli/paragraph.h"
#include "tools/cli/progress.h"
#include "tools/cli/reports/counterexample_text.h"
#include "tools/cli/reports/failure_report.h"
#include "tools/cli/reports/json_report.h"
#include "tools/cli/reports/result_line.h"
#include "tools/cli/run_many.h"
#include "tools/files/typed_command.h"
#include "tools/files/write_repro.h"
#include "tools/process/interrupt.h"
#include "tools/process/run_deadline.h"

namespace ordain::cli {
namespace {

constexpr const char* kShrinkExamples =
    R"(The result depends on neither --jobs nor the machine, unless --time is given.

Exit status: 0 shrunk, 1 the violation does not recur, 2 bad input,
3 nondeterministic, 4 no result within --time, 130 interrupted (the smallest run
so far is saved).)";

struct ShrinkVerb {
  ScenarioOptions scenario;
  ProgramOptions program;
  OutputOptions output;
  std::string seed;
  std::string file;
  std::string page;
  std::optional<std::string> time;
  std::optional<uint64_t> replays;
  std::optional<uint64_t> steps;
  unsigned jobs = 1;
  bool diagram = false;
  bool verbose = false;

  int execute() const;

 private:
  Scenario load() const;
  std::optional<api::ShrinkAndSave> work(const Scenario& failing) const;  // nothing: out of time
  int tell_out_of_time(const Scenario& failing) const;
  std::string file_for(const Scenario& failing) const;
  void tell(const api::ShrinkAndSave& done, const std::string& path) const;
  void tell_json(const api::ShrinkAndSave& done, const Scenario& failing, const std::string& path,
                 int64_t wall_ms) const;
};

Scenario ShrinkVerb::load() const {
  Scenario loaded = scenario.load(seed);
  if (seed.empty()) return loaded;
  catch_interrupts();
  return api::with_seed(bound_registry(), loaded, seed, {interrupted});
}

std::string ShrinkVerb::file_for(const Scenario& failing) const {
  return file.empty() ? safe_file_name(failing.name) + ".shrunk.json" : file;
}

std::optional<api::ShrinkAndSave> ShrinkVerb::work(const Scenario& failing) const {
  ProgressDisplay display(output.quiet);
  const Duration limit = time ? read_duration("--time", *time) : kNoShrinkTimeLimit;
  // The search may add a quarter of its time for its last steps.
  const TimeLimit whole(time ? std::min(limit, kNoShrinkTimeLimit) * 5 / 4 : Duration{});
  const RunDeadline deadline(whole.left_for(TimeLimit::Work::any));
  try {
    return api::shrink_and_save(bound_registry(), failing,
                                {replays.value_or(ShrinkOptions{}.max_replays), limit, jobs,
                                 file_for(failing), display.control(), steps, replays.has_value()});
  } catch (const Interrupted&) {
    if (interrupted()) throw;
    return std::nullopt;
  }
}

int ShrinkVerb::tell_out_of_time(const Scenario& failing) const {
  Conclusion ended;
  ended.add(VerdictReason{VerdictRule::limits,
                          "--time ended before a smaller run was found, so nothing is saved"});
  const auto members = [&](JsonWriter& out) {
    out.field("scenario", failing.name);
    ended.write_members(out);
  };
  write_to(stdout, output.json() ? report_line(members) : result_line(ended, output.palette()));
  return static_cast<int>(ended.status());
}

void ShrinkVerb::tell(const api::ShrinkAndSave& done, const std::string& path) const {
  const ShrinkOutcome& outcome = done.outcome;
  const Palette palette = output.palette();
  const std::string effort =
      count(outcome.replays, "replay") + "; " +
      (outcome.minimal     ? "no single part can be removed"
       : outcome.in_budget ? "a smaller counterexample may exist"
                           : "stopped early (see --time, --replays and --steps)");
  const Violation& violation = outcome.violation;
  Conclusion ended;
  if (interrupted()) ended.add(api::interruption());
  const std::string result = reproduced_line(
      ended.status(),
      std::string(is_undecided_label(violation) ? "the undecided run" : "the violation") +
          ", shrunk from " + std::to_string(outcome.original.events) + " to " +
          count(outcome.shrunk.events, "event"),
      palette);
  std::string text = result + violated_rows(violation, "at " + format_seconds(violation.time.ns),
                                            outcome.steps, palette);
  const StepDetail detail = verbose ? StepDetail::full : StepDetail::brief;
  if (!output.quiet) text += "\n" + counterexample_text(outcome.steps, "", palette, detail) + "\n";
  const Value& story = outcome.shrunk_story ? *outcome.shrunk_story : outcome.scenario;
  if (story.at_pointer("/events/0") != nullptr && !output.quiet) {
    const bool has_more =
        story.at_pointer("/faults/0") != nullptr || story.find("overrides") != nullptr;
    text += has_more ? "The shrunk story, without the other faults and choices in its file:\n"
                     : "The shrunk story:\n";
    for (const Value& entry : story.find("events")->items)
      text += wrapped(palette, write_value_inline(entry), "  ");
    text += "\n";
  }
  if (diagram) text += "```mermaid\n" + outcome.mermaid + "```\n\n";
  if (verbose) {
    text += labelled(palette, "before", api::size_text(outcome.original));
    text += labelled(palette, "after", api::size_text(outcome.shrunk));
  }
  text += labelled(palette, "search", effort);
  if (done.error) return write_to(output.people(), text);
  if (!done.shrunk_story.empty()) text += labelled_command(palette, "story", done.shrunk_story);
  if (!outcome.in_budget) {
    const char* budget = shrinking::more_replays(program.names_programs());
    text += labelled_command(palette, "continue", command_of("shrink") + shell_word(path) + budget);
  }
  if (verbose && !outcome.slipped.empty()) {
    text += labelled(palette, "also seen",
                     "other violations, with their fingerprints: " + join(outcome.slipped, ", "));
  }
  text += labelled_command(palette, "reproduce",
                           with_command_last(command_of("replay") + shell_word(path)));
  if (!output.quiet) text += page_row(interrupted() ? "" : page, palette);
  write_to(output.people(), text);
}

void ShrinkVerb::tell_json(const api::ShrinkAndSave& done, const Scenario& failing,
                           const std::string& path, int64_t wall_ms) const {
  const ShrinkOutcome& outcome = done.outcome;
  const std::string json = report_line([&](JsonWriter& out) {
    out.field("scenario", failing.name);
    out.field("recurs", outcome.recurs);
    if (outcome.recurs) {
      out.field("property", outcome.violation.property);
      out.field("fingerprint", hex64(outcome.violation.fingerprint));
      write_size(out, "original", api::counts_of(outcome.original), outcome.original.steps);
      out.field("original_digest", outcome.original_digest.hex());
      write_size(out, "shrunk", api::counts_of(outcome.shrunk), outcome.shrunk.steps);
      out.field("replays", outcome.replays);
      out.field("by_steps", outcome.by_steps);
      out.field("steps_replayed", outcome.steps_replayed);
      out.field("slips", outcome.slips);
      out.field("minimal", outcome.minimal);
      out.field("in_budget", outcome.in_budget);
      out.key("repro");
      done.error ? out.null() : out.string(path);
      if (!done.shrunk_story.empty()) out.field("shrunk_story", done.shrunk_story);
      out.field("story", outcome.story);
      out.field("mermaid", outcome.mermaid);
      out.key("counterexample");
      outcome.steps.write(out, "virtual_time_ns");
    } else {
      out.field("found", outcome.found);
    }
    out.field("wall_ms", wall_ms);
  });
  write_to(stdout, json);
}

int ShrinkVerb::execute() const {
  const Stopwatch stopwatch;
  const BoundProgram bound(program, {seed.empty() ? scenario.path : ""});
  const Scenario failing = load();
  const std::string path = file_for(failing);
  std::optional<OutputFile> page_file;
  if (!page.empty()) page_file.emplace("--report", page);
  catch_interrupts();
  const std::optional<api::ShrinkAndSave> in_time = work(failing);
  if (!in_time) return tell_out_of_time(failing);
  const ShrinkOutcome& outcome = in_time->outcome;
  OutputErrors outputs;
  if (page_file && outcome.recurs && !in_time->error && !interrupted()) {
    outputs.attempt([&] {
      write_failure_page(*page_file,
                         read_scenario(outcome.scenario, failing.source, bound_registry()),
                         outcome.steps, command_of("replay") + shell_word(path));
    });
  }
  if (output.json()) tell_json(*in_time, failing, path, stopwatch.ms());
  if (outcome.recurs && !output.json()) tell(*in_time, path);
  if (in_time->error) throw InputError(*in_time->error);
  outputs.throw_first();
  if (!outcome.recurs) {
    if (!output.json()) {
      write_to(stdout, result_line({"there is nothing to shrink", {{VerdictRule::replay}}},
                                   output.palette()));
    }
    const bool is_lost_run = failing.repro() != nullptr && api::needs_worker(failing);
    write_lines(stderr, "error",
                is_lost_run || is_bound(outcome.violation.property, failing.nodes)
                    ? outcome.found + ", so it cannot be shrunk"
                    : "the violation does not recur: " + outcome.found);
    return 1;
  }
  return interrupted() ? kInterruptedStatus : 0;
}

}  // namespace

void add_shrink_verb(CLI::App& app, int& status) {
  CLI::App* verb = app.add_subcommand("shrink", "Reduce a failing run to a small counterexample");
  verb->footer(kShrinkExamples);
  auto options = std::make_shared<ShrinkVerb>();
  add_scenario_options(*verb, options->scenario, "REPRO",
                       "a saved run, or a story or scenario that fails");
  add_fault_options(*verb, options->scenario.request);
  add_seed_option(*verb, options->seed, "the file's seed");
  verb->add_option("--out", options->file, "save the shrunk repro here; default: NAME.shrunk.json")
      ->option_text("FILE");
  verb->add_option("--report", options->page, "write the failure's HTML page")->option_text("FILE");
  verb->add_option("--time", options->time, "time limit; default: none")->option_text("TIME");
  verb->add_option("--replays", options->replays,
                   "maximum candidates to replay; default: " +
                       std::to_string(ShrinkOptions{}.max_replays) + ", within a budget of events")
      ->option_text("N");
  verb->add_option("--steps", options->steps,
                   "maximum steps to replay; 0: do not shrink by steps; default: 1000 per replay")
      ->option_text("N");
  verb->add_option("--jobs,-j", options->jobs, "candidates to replay in parallel")
      ->check(CLI::Range(1, 256))
      ->option_text("N");
  verb->add_flag("--verbose,-v", options->verbose, "print every field and fact of each step");
  verb->add_flag("--diagram", options->diagram, "also print a Mermaid sequence diagram");
  add_program_options(*verb, options->program);
  add_output_options(*verb, options->output);
  verb->callback([options, &status] { status = options->execute(); });
}

}  // namespace ordain::cli
