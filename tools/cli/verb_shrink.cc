// `ordain shrink REPRO`: the smallest story with the same violation.
#include <ordain/replay.h>
#include <ordain/run.h>

#include <CLI/CLI.hpp>

#include "sim/base/error.h"
#include "sim/base/text.h"
#include "sim/explore/campaign/lost_run.h"
#include "sim/explore/shrink/budget.h"
#include "sim/run/export/event_text.h"
#include "sim/run/run_bound.h"
#include "sim/run/undecided_label.h"
#include "tools/api/run_steps.h"
#include "tools/api/save_failures.h"
#include "tools/cli/fuzz_report.h"
#include "tools/cli/options.h"
#include "tools/cli/options/fault_options.h"
#include "tools/cli/options/shared_options.h"
#include "tools/cli/progress.h"
#include "tools/cli/reports/command_report.h"
#include "tools/cli/reports/failure_report.h"
#include "tools/cli/reports/json_report.h"
#include "tools/cli/subcommands.h"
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

struct ShrinkCommand : Command {
  std::string file;
  std::string page;
  std::optional<Duration> time;
  std::optional<uint64_t> replays;
  std::optional<uint64_t> steps;
  unsigned jobs = 1;
  bool diagram = false;
  bool verbose = false;
};

class ShrinkJob : public JobOf<ShrinkCommand> {
 public:
  ShrinkJob(ShrinkCommand& parsed, Printer& to);

 private:
  Report execute() override;
  std::optional<api::ShrinkAndSave> work() const;  // nothing: out of time
  Report report_out_of_time() const;
  Document document_of(const api::ShrinkAndSave& done) const;
  void write(JsonWriter& out, const api::ShrinkAndSave& done) const;

  const Stopwatch stopwatch_;
  Scenario failing_;
  std::string path_;
  std::optional<OutputFile> page_;
};

ShrinkJob::ShrinkJob(ShrinkCommand& parsed, Printer& to) : JobOf(parsed, to) {
  starts_from_failure_ = true;
  bind({command.has("--seed") ? "" : command.scenario.path});
  failing_ = load(command.scenario, command.seed.text);
  if (command.has("--seed")) {
    catch_interrupts();
    failing_ = api::with_seed(registry, failing_, command.seed.text, {interrupted});
  }
  path_ = command.file.empty() ? safe_file_name(failing_.name) + ".shrunk.json" : command.file;
  if (!command.page.empty()) page_.emplace("--report", command.page);
  catch_interrupts();
}

std::optional<api::ShrinkAndSave> ShrinkJob::work() const {
  ProgressDisplay display(output.quiet, warn);
  const Duration limit = command.time.value_or(kNoShrinkTimeLimit);
  // The search may add a quarter of its time for its last steps.
  const TimeLimit whole(command.time ? std::min(limit, kNoShrinkTimeLimit) * 5 / 4 : Duration{});
  const RunDeadline deadline(whole.left_for(TimeLimit::Work::any));
  try {
    return api::shrink_and_save(
        registry, failing_,
        {command.replays, limit, command.jobs, path_, display.control(), command.steps});
  } catch (const Interrupted&) {
    if (interrupted()) throw;
    return std::nullopt;
  }
}

Report ShrinkJob::report_out_of_time() const {
  Conclusion ended;
  ended.add(VerdictReason{VerdictRule::limits,
                          "--time ended before a smaller run was found, so nothing is saved"});
  return report({ended}, [&](JsonWriter& out) { out.field("scenario", failing_.name); });
}

Blocks shrunk_story_blocks(const ShrinkOutcome& outcome) {
  const Value& story = outcome.shrunk_story ? *outcome.shrunk_story : outcome.scenario;
  if (story.at_pointer("/events/0") == nullptr) return {};
  const bool has_more =
      story.at_pointer("/faults/0") != nullptr || story.find("overrides") != nullptr;
  Quote entries;
  for (const Value& entry : story.find("events")->items)
    entries.lines.push_back(write_value_inline(entry));
  return Paragraph{has_more ? "The shrunk story, without the other faults and choices in its file:"
                            : "The shrunk story:"} +
         entries + Gap{};
}

Document ShrinkJob::document_of(const api::ShrinkAndSave& done) const {
  const ShrinkOutcome& outcome = done.outcome;
  if (!outcome.recurs)
    return {{"there is nothing to shrink", {{VerdictRule::replay, outcome.found}}}};
  const Violation& violation = outcome.violation;
  Blocks out = violated_rows(violation, "at " + format_seconds(violation.time.ns), outcome.steps) +
               Gap{} + StepList{outcome.steps, "", command.verbose} + Gap{} +
               shrunk_story_blocks(outcome);
  if (command.diagram) out += Drawing{"```mermaid\n" + outcome.mermaid + "```\n"} + Gap{};
  if (command.verbose)
    out += row("before", api::size_text(outcome.original)) +
           row("after", api::size_text(outcome.shrunk));
  out += row("search", "{}; {}", count(outcome.replays, "replay"),
             outcome.minimal     ? "no single part can be removed"
             : outcome.in_budget ? "a smaller counterexample may exist"
                                 : "stopped early (see --time, --replays and --steps)");
  if (!done.error) {
    out += command_row("story", done.shrunk_story);
    if (!outcome.in_budget) {
      const char* budget = shrinking::more_replays(program.names_programs());
      out += command_row("continue", suggested_command(registry, "shrink", path_).text() + budget);
    }
    if (command.verbose && !outcome.slipped.empty())
      out += row("also seen",
                 "other violations, with their fingerprints: " + join(outcome.slipped, ", "));
    const CommandLine replay = suggested_command(registry, "replay", path_);
    out += reproduce_row(command_last(replay)) + debug_row(replay, outcome.steps) +
           page_row(interrupted() ? "" : command.page);
  }
  const std::string summary = fmt::format(
      "the {}, shrunk from {} to {}", is_undecided_label(violation) ? "undecided run" : "violation",
      outcome.original.events, count(outcome.shrunk.events, "event"));
  Conclusion ended;
  if (interrupted()) ended.add(api::interruption());
  return {.conclusion = with_summary(ended, summary), .blocks = out, .is_of_replay = true};
}

void ShrinkJob::write(JsonWriter& out, const api::ShrinkAndSave& done) const {
  const ShrinkOutcome& outcome = done.outcome;
  out.field("scenario", failing_.name);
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
    done.error ? out.null() : out.string(path_);
    if (!done.shrunk_story.empty()) out.field("shrunk_story", done.shrunk_story);
    out.field("story", outcome.story);
    out.field("mermaid", outcome.mermaid);
    out.key("counterexample");
    outcome.steps.write(out, "virtual_time_ns");
  } else {
    out.field("found", outcome.found);
  }
  out.field("wall_ms", stopwatch_.ms());
}

Report ShrinkJob::execute() {
  const std::optional<api::ShrinkAndSave> done = work();
  if (!done) return report_out_of_time();
  const ShrinkOutcome& outcome = done->outcome;
  Report out = report(document_of(*done), [&](JsonWriter& json) { write(json, *done); });
  if (done->error) {
    output_errors.all.push_back(*done->error);
  } else if (page_ && outcome.recurs && !interrupted()) {
    out.saves.emplace_back([this, outcome](const Document& whole) {
      write_failure_page(whole, registry, *page_,
                         read_scenario(outcome.scenario, failing_.source, registry), outcome.steps,
                         suggested_command(registry, "replay", path_).text());
    });
  }
  if (done->error && !outcome.recurs) out.document.reset();
  if (outcome.recurs || done->error) return out;
  const bool is_lost_run = outcome.violation.property == kNoHang ||
                           (failing_.repro() != nullptr && api::needs_worker(failing_));
  out.add_error(is_lost_run || is_bound(outcome.violation.property, failing_.nodes)
                    ? outcome.found + ", so it cannot be shrunk"
                    : "the violation does not recur: " + outcome.found);
  return out;
}

}  // namespace

void add_shrink_verb(Parser& parser) {
  auto [verb, command] =
      parser.add<ShrinkJob>("shrink", "Reduce a failing run to a small counterexample");
  verb.footer(kShrinkExamples);
  command.calls_handlers = true;
  add_scenario_options(verb, command.scenario, "REPRO",
                       "a saved run, or a story or scenario that fails");
  add_fault_options(verb, command.scenario.request);
  add_seed_option(verb, command, "the file's seed");
  verb.add_option("--out", command.file, "save the shrunk repro here; default: NAME.shrunk.json")
      ->option_text("FILE");
  verb.add_option("--report", command.page, "write the failure's HTML page")->option_text("FILE");
  add_time(verb, "--time", command.time, "time limit; default: none");
  verb.add_option("--replays", command.replays,
                  "maximum candidates to replay; default: " + std::to_string(kDefaultReplays) +
                      ", within a budget of events")
      ->option_text("N");
  verb.add_option("--steps", command.steps,
                  "maximum steps to replay; 0: do not shrink by steps; default: 1000 per replay")
      ->option_text("N");
  verb.add_option("--jobs,-j", command.jobs, "candidates to replay in parallel")
      ->check(CLI::Range(1, 256))
      ->option_text("N");
  verb.add_flag("--verbose,-v", command.verbose, "print every field and fact of each step");
  verb.add_flag(
      "--diagram", command.diagram,
      "also print the failure as a Mermaid sequence diagram; `run --trace FILE.mmd` draws any run");
  add_program_options(verb, command.program);
  add_output_options(verb, command.output);
}

}  // namespace ordain::cli
