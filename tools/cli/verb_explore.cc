// `ordain explore SCENARIO`: every schedule up to a bound, exact counts, and a shortest violation.
#include <ordain/explore.h>

#include <string>

#include "protocols/builtin.h"
#include "sim/base/error.h"
#include "sim/base/strings.h"
#include "sim/base/text.h"
#include "sim/check/conclusion/account_text.h"
#include "sim/explore/counterexample/record_steps.h"
#include "sim/run/export/event_text.h"
#include "sim/scenario/systems.h"
#include "tools/api/explore_for_report.h"
#include "tools/api/loading/scenario_names.h"
#include "tools/cli/explore_report.h"
#include "tools/cli/options.h"
#include "tools/cli/options/ignored_options.h"
#include "tools/cli/options/shared_options.h"
#include "tools/cli/paragraph.h"
#include "tools/cli/progress.h"
#include "tools/cli/reports/failure_report.h"
#include "tools/cli/reports/json_report.h"
#include "tools/cli/reports/story_report.h"
#include "tools/cli/run_report.h"
#include "tools/cli/scenario_files.h"
#include "tools/cli/subcommands.h"
#include "tools/cli/terminal.h"
#include "tools/files/command_line.h"
#include "tools/files/output_file.h"
#include "tools/process/interrupt.h"

namespace ordain::cli {
namespace {

constexpr const char* kExploreNotes =
    R"(In a story, whose "events" include actions, it tries every placement of one
fault in the timed run, then of two, and so on within a budget.

Any other scenario is model-checked. Its "explore" object sets the bounds, and
the options override them. Without bounds, the timeouts are raised step by step.
The search ignores the scenario's faults, delays and clocks: messages arrive in
any order and timers fire at any time, as often as the bounds allow.
To open the explorer in a browser, use `ordain serve`.

Exit status: 0 passed (ended as the scenario expects), 1 failed, 2 bad input,
3 internal error, 4 undecided, 130 interrupted.)";

constexpr const char* kWhyProgramsAreNotExplored =
    "a program cannot be model-checked, because its states cannot be compared; explore a story, or "
    "use `fuzz` or `test --runs`";

Blocks failed_variation_text(const api::StoryFailure& failure) {
  std::string where = "with " + count(failure.faults.size(), "placed fault");
  if (failure.faults.empty())
    where = failure.is_as_written ? "when run as written" : "without a placed fault";
  Blocks out = failure.violations.empty()
                   ? rows_under("undecided", {where, failure.undecided})
                   : violated_rows(failure.violations.front(), where, failure.steps);
  const bool shows_other_run = failure.run && is_shrunk(*failure.run);
  out += set_apart(StepList{failure.steps, shows_other_run ? "shrunk" : ""});
  std::vector<std::string> placed = failure.faults;
  if (shows_other_run && !placed.empty()) placed.back() += " (in the run before shrinking)";
  return out + rows_under("placed", placed);
}

Blocks search_scope_text(const StoryCoverage& coverage) {
  return row("faults", replace_all(join(coverage.kinds, ", "), "_", " ")) +
         row("", "first faults are placed until {}; outages and delays last {}",
             format_seconds(coverage.last_point.ns), format_duration(coverage.fault_length)) +
         row("liveness", coverage.checks_liveness ? "each run ended with the liveness phase" : "");
}

void write_failed_variation(JsonWriter& out, const api::StoryFailure& failure) {
  out.field("faults", failure.faults);
  out.field("as_written", failure.is_as_written);
  write_text_or_null(out, "repro", failure.repro);
  if (!failure.shrunk_story.empty()) out.field("shrunk_story", failure.shrunk_story);
}

void write_levels(JsonWriter& out, const StoryCoverage& coverage) {
  out.key("placements");
  out.begin_array();
  uint64_t faults = 0;
  for (const StoryCoverage::Level& level : coverage.levels) {
    out.begin_object();
    out.field("faults", ++faults);
    out.field("total", level.placements);
    out.field("tried", level.tried);
    out.end_object();
  }
  out.end_array();
}

Blocks variation_rows(const Registry& registry, const api::ExploreStoryOutcome& outcome) {
  const StoryCoverage& coverage = outcome.coverage;
  const auto& failure = outcome.failure;
  Blocks out = failure ? failed_variation_text(*failure) : Blocks();
  if (!coverage.levels.empty()) {
    if (failure || !outcome.conclusion.passed()) out += row("tried", coverage.text());
    out += account_lines(outcome.conclusion.evidence.story);
    if (!failure) out += search_scope_text(coverage);
  }
  if (failure) out += command_row("story", failure->shrunk_story);
  if (failure && !failure->repro.empty()) {
    const CommandLine replay = suggested_command(registry, "replay", failure->repro);
    out += reproduce_row(replay.text()) + debug_row(replay, failure->steps);
  }
  if (failure || !outcome.conclusion.passed() || coverage.cut_by == StoryCoverage::End::none)
    return out;
  const uint32_t more = coverage.complete_faults + 1;
  return out + row("next", "--faults {} tries every placement of {}, and --seed another run", more,
                   count(more, "fault"));
}

void write_variations(JsonWriter& out, const Scenario& story,
                      const api::ExploreStoryOutcome& outcome) {
  const StoryCoverage& coverage = outcome.coverage;
  const api::StoryFailure failure = outcome.failure.value_or(api::StoryFailure{});
  out.field("scenario", story.name);
  out.field("protocol", story.protocol);
  out.field("seed", std::to_string(story.seed));
  out.field("expected", outcome.conclusion.passed());

  write_levels(out, coverage);
  out.field("complete_faults", coverage.complete_faults);
  out.field("cut_by", coverage.cut_by);
  out.field("runs", coverage.runs());
  out.field("events", outcome.events);
  out.field("kinds", coverage.kinds);
  out.field("fault_length_ns", coverage.fault_length.ns);
  out.field("last_point_ns", coverage.last_point.ns);
  out.field("checks_liveness", coverage.checks_liveness);
  out.field("skipped_entries", coverage.skipped_entries);
  if (const auto& account = outcome.conclusion.evidence.story.account)
    write_account(out, *account, AccountOf::campaign);
  write_objects(out, "violations", failure.violations, [&](const Violation& violation) {
    write_members(out, violation, outcome.names);
    write_failed_variation(out, failure);
  });
  if (!failure.undecided.empty()) {
    out.key("undecided_run");
    out.begin_object();
    out.field("reason", failure.undecided);
    write_failed_variation(out, failure);
    out.end_object();
  }
  out.field("wall_ms", outcome.wall_ms);
}

struct ExploreCommand : Command {
  std::string repro;
  std::string page;
  bool all = false;
  uint32_t faults = 0;
  uint64_t runs = 0;
  std::optional<Duration> time;
  unsigned jobs = 0;
  std::string model_options = "--all";
};

class ExploreJob : public JobOf<ExploreCommand> {
 public:
  ExploreJob(ExploreCommand& parsed, Printer& to);

 private:
  Report execute() override { return loaded_.story ? vary_story() : check_model(); }
  void stream_header(const Scenario& explored) const;
  void add_page(Report& to, const std::optional<Scenario>& failing, const NumberedSteps& steps,
                const std::string& saved);
  bool add_trouble(Report& to, const std::string& saved, const std::string& trouble);
  Report check_model();
  Report vary_story();

  Scenario loaded_;
  std::optional<OutputFile> page_;
};

ExploreJob::ExploreJob(ExploreCommand& parsed, Printer& to) : JobOf(parsed, to) {
  ScenarioOptions source = command.scenario;
  bind({source.path});
  if (may_be_scenario_name(source.path) &&
      !protocol_called(builtin_registry(), source.path).empty())
    source.path.insert(0, "explore/");
  loaded_ = load(source);
  if (!loaded_.story &&
      (program.names_programs() || registry.find(loaded_.protocol)->runs_programs))
    throw InputError(loaded_.source, Problem{"", kWhyProgramsAreNotExplored, "", ""});
  if (loaded_.story) {
    refuse_options(command, command.model_options, "on a story, but only in model checking",
                   "limit its search with --faults, --runs or --time");
  } else {
    refuse_options(command, "--faults --runs --time --seed",
                   "in model checking, but only on a story",
                   R"(use bounds such as --crashes, or add actions under "events")");
  }
  loaded_.seed = command.seed.value_or(loaded_.seed);
  if (!command.page.empty()) page_.emplace("--report", command.page);
  catch_interrupts();
}

void ExploreJob::stream_header(const Scenario& explored) const {
  if (!output.is_full_text()) return;
  const ClusterPlan& plan = explored.group().plan;
  const bool has_groups = explored.groups.size() > 1;
  const std::string kinds = explored.nodes.kinds_text();
  const std::string nodes =
      count(has_groups ? explored.nodes.servers().size() : plan.servers, "server") +
      (kinds.empty() ? ", " : " (" + kinds + "), ") +
      count(has_groups ? explored.nodes.clients().size() : plan.clients, "client");
  printer.stream(palette.paint(Colour::bold, explored.name) + ": " + explored.protocol + ", " +
                 nodes + (explored.story ? ", seed " + std::to_string(explored.seed) : "") + "\n" +
                 wrapped(palette, explored.about, "  ") + "\n");
}

void ExploreJob::add_page(Report& to, const std::optional<Scenario>& failing,
                          const NumberedSteps& steps, const std::string& saved) {
  if (!failing) {
    if (page_) to.add({{"--report: no page is written, because there is no failing run"}});
    return;
  }
  to.document->blocks += page_row(command.page);
  to.saves.emplace_back([=, this](const Document& whole) {
    const std::string again =
        saved.empty() ? "" : suggested_command(registry, "replay", saved).text();
    if (page_) write_failure_page(whole, registry, *page_, *failing, steps, again);
  });
}

// A missing repro is an error only if the user has named it. Returns false after that error.
bool ExploreJob::add_trouble(Report& to, const std::string& saved, const std::string& trouble) {
  if (!command.repro.empty()) output_errors.attempt([&] { api::require_saved(saved, trouble); });
  if (!trouble.empty() && output_errors.all.empty()) to.add({{trouble}});
  return output_errors.all.empty();
}

Report ExploreJob::check_model() {
  const auto on_start = [this](const Scenario& explored) { stream_header(explored); };
  ProgressDisplay display(output.quiet, warn);
  const api::ExploreOutcome outcome =
      api::explore_for_report(builtin_registry(), loaded_,
                              {command.all, true, command.repro, on_start, display.control(),
                               jobs_or_default(command.jobs)});
  display.finish();

  ExploreReport shown{outcome.scenario, outcome.result, outcome.counterexamples, outcome.wall_ms,
                      outcome.raised};
  if (outcome.raised)
    shown.repeat = command.line.changed({"", {}, raised_options(outcome.scenario.explore)}).text();
  Document document = explore_document(shown);
  document.blocks += missed_mutants_rows(shown);
  Report out =
      report(document, [&](JsonWriter& json) { write_members(json, shown, outcome.names); });
  const auto& found = outcome.counterexamples;
  const api::Counterexample first = found.empty() ? api::Counterexample{} : found.front();
  add_page(out, first.timed_run, first.timed_steps, first.repro);
  if (first.timed_run && !add_trouble(out, first.repro, first.no_repro)) return out;
  if (outcome.status == api::Status::passed)
    out.add(undetected_mutant_warnings(registry, loaded_, command.scenario.request,
                                       remedy_for_mutants(shown)));
  return out;
}

Report ExploreJob::vary_story() {
  ProgressDisplay display(output.quiet, warn);
  api::ExploreStoryOptions options{{}, {jobs_or_default(command.jobs)}, true, command.repro};
  // The usual number of runs would take hours with programs.
  if (program.names_programs() && command.runs == 0 && !command.time) options.budget.faults = 1;
  if (command.faults > 0) options.budget.faults = command.faults;
  if (command.runs > 0) options.budget.runs = command.runs;
  if (command.time) options.budget.time = *command.time;
  options.on_start = [this](const Scenario& explored) { stream_header(explored); };
  options.control = display.control();
  const api::ExploreStoryOutcome outcome =
      api::explore_story_for_report(registry, loaded_, options);
  display.finish();

  Report out = report({outcome.conclusion, variation_rows(registry, outcome),
                       loaded_.name + ": " + outcome.conclusion.summary},
                      [&](JsonWriter& json) { write_variations(json, loaded_, outcome); });
  const api::StoryFailure failure = outcome.failure.value_or(api::StoryFailure{});
  if (!interrupted()) add_page(out, failure.run, failure.steps, failure.repro);
  if (!add_trouble(out, failure.repro, failure.trouble)) return out;
  out.add(warnings_about(loaded_, outcome.warnings));
  if (outcome.conclusion.passed())
    out.add(undetected_mutant_warnings(registry, loaded_, command.scenario.request,
                                       "more --faults, another story, or `fuzz`"));
  return out;
}

void add_story_search_options(CLI::App& verb, ExploreCommand& options) {
  verb.add_option("--faults", options.faults, "story: try every placement of up to N faults")
      ->check(CLI::Range(1U, Bound::kMost))
      ->option_text("N");
  verb.add_option("--runs", options.runs,
                  "story: try at most N placements; without any budget: " +
                      std::to_string(StoryBudget::kUsualRuns) + ", but all those of one fault")
      ->check(CLI::Range(uint64_t{1}, uint64_t{1'000'000'000'000}))
      ->option_text("N");
  add_time(verb, "--time", options.time, "story: search for this much real time, such as 90s");
  add_seed_option(verb, options, "")
      ->description("story: the seed of its run; default: the file's, or 1");
  add_jobs_option(verb, options.jobs);
}

}  // namespace

void add_explore_verb(Parser& parser) {
  auto [verb, command] =
      parser.add<ExploreJob>("explore", "Try every schedule, or every fault in a story");
  verb.footer(kExploreNotes);
  command.calls_handlers = true;
  add_scenario_options(verb, command.scenario, "SCENARIO",
                       "a story, another scenario file, or a system such as raft");
  add_story_search_options(verb, command);
  struct Option {
    const char* flag;
    const char* key;
    const char* about;
    const char* value = "N";
  };
  static constexpr Option kBounds[] = {
      {"--order", "order", "the search order, without a depth bound", "breadth_first|depth_first"},
      {"--depth", "depth", "maximum steps on a path"},
      {"--timeouts", "timeouts", "maximum timeouts on a path, of timers without their own bound"},
      {"--crashes", "crashes", "maximum crashes on a path"},
      {"--restarts", "restarts", "maximum restarts on a path"},
      {"--drops", "drops", "maximum lost messages on a path"},
      {"--duplications", "duplications", "maximum duplicated messages on a path, or any"},
      {"--operations", "operations", "total operations of all clients"},
      {"--picks", "picks", "try every value of a random choice that has at most N values"},
      {"--reduction", "reduction", ""},
      {"--max-states", "max_states", "stop as undecided after N distinct states"},
  };
  // These are settings of the scenario's "explore", so that both are checked in one place.
  for (const Option& bound : kBounds) {
    const auto take = [&bound, &request = command.scenario.request](const std::string& value) {
      request.settings.push_back({std::string("/explore/") + bound.key, value});
    };
    verb.add_option_function<std::string>(bound.flag, take, bound.about)->option_text(bound.value);
    command.model_options += std::string(" ") + bound.flag;
  }
  verb.get_option("--reduction")->group("");  // it has no effect, but older scripts give it
  verb.add_flag("--all", command.all,
                "continue after a violation, to find the first one of each property");
  verb.add_option("--save-repro", command.repro,
                  "save the first counterexample here; default: SCENARIO-PROPERTY.repro.json")
      ->option_text("FILE");
  verb.add_option("--report", command.page, "write the failure's HTML page")->option_text("FILE");
  add_program_options(verb, command.program);
  add_output_options(verb, command.output);
}

}  // namespace ordain::cli
