#include "tools/cli/verb_explore.h"

#include <memory>

#include "protocols/builtin.h"
#include "sim/base/error.h"
#include "sim/base/text.h"
#include "sim/run/export/event_text.h"
#include "sim/scenario/systems.h"
#include "tools/api/explore_for_report.h"
#include "tools/cli/explore_report.h"
#include "tools/cli/options.h"
#include "tools/cli/options/program_options.h"
#include "tools/cli/options/shared_options.h"
#include "tools/cli/progress.h"
#include "tools/cli/reports/failure_report.h"
#include "tools/cli/reports/result_line.h"
#include "tools/cli/reports/variation_report.h"
#include "tools/cli/run_report.h"
#include "tools/cli/scenario_files.h"
#include "tools/files/output_file.h"
#include "tools/files/scenario_names.h"
#include "tools/files/typed_command.h"
#include "tools/process/interrupt.h"

namespace ordain::cli {
namespace {

constexpr const char* kExploreNotes =
    R"(In a story, whose "events" include actions, it tries every placement of one
fault in the timed run, then of two, and so on within a budget.

Any other scenario is model-checked in one process, so --jobs does not apply.
Its "explore" object sets the bounds, and the options override them.
The search ignores the scenario's faults, delays and clocks: messages arrive in
any order and timers fire at any time, as often as the bounds allow.
To open the explorer in a browser, use `ordain serve`.

Exit status: 0 passed (ended as the scenario expects), 1 failed, 2 bad input,
3 internal error, 4 undecided, 130 interrupted.)";

constexpr const char* kWhyProgramsAreNotExplored =
    "a program cannot be model-checked, because its states cannot be compared; explore a story, or "
    "use `fuzz` or `test --runs`";

struct ExploreVerb {
  ScenarioOptions scenario;
  ProgramOptions program;
  OutputOptions output;
  std::vector<std::pair<std::string, std::string>> bounds;  // key of "explore", value
  std::string repro;
  std::string page;
  bool all = false;
  uint32_t faults = 0;
  uint64_t runs = 0;
  std::string time, seed;
  unsigned jobs = 0;
  std::vector<const CLI::Option*> model_options, story_options;

  int execute() const;

 private:
  Scenario load() const;
  void refuse_other_options(const Scenario& loaded) const;
  void print_header(const Scenario& explored) const;
  void write_page(std::optional<OutputFile>& file, const std::optional<Scenario>& failing,
                  const NumberedSteps& steps, const std::string& saved) const;
  void report_trouble(const std::string& saved, const std::string& trouble) const;
  int check_model(const Scenario& loaded, std::optional<OutputFile>& page_file) const;
  int vary_story(const Scenario& loaded, std::optional<OutputFile>& page_file) const;
};

// Options are settings of the scenario's "explore", so that both are checked in one place.
Scenario ExploreVerb::load() const {
  ScenarioOptions changed = scenario;
  if (may_be_scenario_name(changed.path) &&
      !protocol_called(builtin_registry(), changed.path).empty()) {
    changed.path.insert(0, "explore/");
    auto& settings = changed.request.settings;
    settings.insert(settings.begin(), TreeSetting{"/explore/reduction", "idle_deliveries"});
  }
  for (const auto& [key, value] : bounds) {
    if (!value.empty()) changed.request.settings.push_back({"/explore/" + key, value});
  }
  return changed.load();
}

void ExploreVerb::refuse_other_options(const Scenario& loaded) const {
  for (const CLI::Option* option : loaded.story ? model_options : story_options) {
    if (option->count() == 0) continue;
    if (loaded.story) {
      throw InputError(option->get_name(),
                       Problem{"", "applies only to model checking, and this scenario is a story",
                               "", "limit its search with --faults, --runs or --time"});
    }
    throw InputError(option->get_name(),
                     Problem{"", "applies only to a story, and this scenario is model-checked", "",
                             R"(use bounds such as --crashes, or add actions under "events")"});
  }
}

void ExploreVerb::print_header(const Scenario& explored) const {
  if (output.quiet || output.json()) return;
  const Palette palette = output.palette();
  const ClusterPlan& plan = explored.group().plan;
  const bool has_groups = explored.groups.size() > 1;
  const std::string nodes =
      count(has_groups ? explored.nodes.servers().size() : plan.servers, "server") + ", " +
      count(has_groups ? explored.nodes.clients().size() : plan.clients, "client");
  write_to(stdout, palette.paint(Colour::bold, explored.name) + ": " + explored.protocol + ", " +
                       nodes + (explored.story ? ", seed " + std::to_string(explored.seed) : "") +
                       "\n" + wrapped(palette, explored.about, "  ") + "\n");
}

void ExploreVerb::write_page(std::optional<OutputFile>& file,
                             const std::optional<Scenario>& failing, const NumberedSteps& steps,
                             const std::string& saved) const {
  if (failing) {
    const std::string again = saved.empty() ? "" : command_of("replay") + shell_word(saved);
    if (file) write_failure_page(*file, *failing, steps, again);
    if (!output.json() && !output.quiet) write_to(stdout, page_row(page, output.palette()));
  } else if (file) {
    write_lines(stderr, "warning", "--report: no page is written, because there is no failing run");
  }
}

// A missing repro is an error only if the user has named it.
void ExploreVerb::report_trouble(const std::string& saved, const std::string& trouble) const {
  if (!repro.empty()) api::require_saved(saved, trouble);
  if (!trouble.empty()) write_lines(stderr, "warning", trouble);
}

int ExploreVerb::execute() const {
  const BoundProgram bound(program, {scenario.path});
  Scenario loaded = load();
  if (!loaded.story &&
      (program.names_programs() || bound_registry().find(loaded.protocol)->runs_programs))
    throw InputError(loaded.source, Problem{"", kWhyProgramsAreNotExplored, "", ""});
  refuse_other_options(loaded);
  if (!seed.empty()) loaded.seed = parse_seed(seed);
  std::optional<OutputFile> page_file;
  if (!page.empty()) page_file.emplace("--report", page);
  catch_interrupts();
  return loaded.story ? vary_story(loaded, page_file) : check_model(loaded, page_file);
}

int ExploreVerb::check_model(const Scenario& loaded, std::optional<OutputFile>& page_file) const {
  const Palette palette = output.palette();
  const auto on_start = [this](const Scenario& explored) { print_header(explored); };
  ProgressDisplay display(output.quiet);
  const api::ExploreOutcome outcome = api::explore_for_report(
      builtin_registry(), loaded, {all, true, repro, on_start, display.control()});
  display.finish();
  const ExploreReport report{outcome.scenario, outcome.result, outcome.counterexamples,
                             outcome.wall_ms};
  write_to(stdout, output.json() ? explore_json(report, outcome.names)
                   : output.quiet
                       ? explore_quiet_text(report, palette)
                       : explore_text(report, palette) + missed_mutants_rows(report, palette));
  const auto& found = outcome.counterexamples;
  const api::Counterexample first = found.empty() ? api::Counterexample{} : found.front();
  write_page(page_file, first.timed_run, first.timed_steps, first.repro);
  if (first.timed_run) report_trouble(first.repro, first.no_repro);
  if (outcome.status == api::Status::passed)
    warn_of_undetected_mutants(loaded, scenario.request, remedy_for_mutants(report));
  return static_cast<int>(outcome.status);
}

int ExploreVerb::vary_story(const Scenario& loaded, std::optional<OutputFile>& page_file) const {
  ProgressDisplay display(output.quiet);
  api::ExploreStoryOptions options{{}, {jobs_or_default(jobs)}, true, repro};
  // The usual number of runs would take hours with programs.
  if (program.names_programs() && runs == 0 && time.empty()) options.budget.faults = 1;
  if (faults > 0) options.budget.faults = faults;
  if (runs > 0) options.budget.runs = runs;
  if (!time.empty()) options.budget.time = read_duration("--time", time);
  options.on_start = [this](const Scenario& explored) { print_header(explored); };
  options.control = display.control();
  const api::ExploreStoryOutcome outcome =
      api::explore_story_for_report(bound_registry(), loaded, options);
  display.finish();
  const Palette palette = output.palette();
  const std::string summary = loaded.name + ": " + outcome.conclusion.summary;
  write_to(stdout, output.json()  ? variations_json(loaded, outcome)
                   : output.quiet ? unwrapped_result(outcome.status, summary, palette)
                                  : variations_text(outcome, palette));
  const api::StoryFailure failure = outcome.failure.value_or(api::StoryFailure{});
  if (!interrupted()) write_page(page_file, failure.run, failure.steps, failure.repro);
  report_trouble(failure.repro, failure.trouble);
  warn(loaded, outcome.warnings);
  if (outcome.conclusion.passed())
    warn_of_undetected_mutants(loaded, scenario.request, "more --faults, another story, or `fuzz`");
  return static_cast<int>(outcome.status);
}

void add_story_search_options(CLI::App& verb, ExploreVerb& options) {
  verb.add_option("--faults", options.faults, "story: try every placement of up to N faults")
      ->check(CLI::Range(1U, Bound::kMost))
      ->option_text("N");
  verb.add_option("--runs", options.runs,
                  "story: try at most N placements; without any budget: " +
                      std::to_string(StoryBudget::kUsualRuns) + ", but all those of one fault")
      ->check(CLI::Range(uint64_t{1}, uint64_t{1'000'000'000'000}))
      ->option_text("N");
  verb.add_option("--time", options.time, "story: search for this much real time, such as 90s")
      ->option_text("TIME");
  add_seed_option(verb, options.seed, "")
      ->description("story: the seed of its run; default: the file's, or 1");
  add_jobs_option(verb, options.jobs);
  for (const char* name : {"--faults", "--runs", "--time", "--seed", "--jobs"})
    options.story_options.push_back(verb.get_option(name));
}

}  // namespace

void add_explore_verb(CLI::App& app, int& status) {
  CLI::App* verb = app.add_subcommand("explore", "Try every schedule, or every fault in a story");
  verb->footer(kExploreNotes);
  auto options = std::make_shared<ExploreVerb>();
  add_scenario_options(*verb, options->scenario, "SCENARIO",
                       "a story, another scenario file, or a system such as raft");
  add_story_search_options(*verb, *options);
  struct Option {
    const char* flag;
    const char* key;
    const char* about;
    const char* value = "N";
  };
  static constexpr Option kBounds[] = {
      {"--order", "order", "the search order", "breadth_first|depth_first"},
      {"--depth", "depth", "maximum steps on a path"},
      {"--timeouts", "timeouts", "maximum timeouts on a path, of timers without their own bound"},
      {"--crashes", "crashes", "maximum crashes on a path"},
      {"--restarts", "restarts", "maximum restarts on a path"},
      {"--drops", "drops", "maximum lost messages on a path"},
      {"--duplications", "duplications", "maximum duplicated messages on a path, or any"},
      {"--operations", "operations", "total operations of all clients"},
      {"--picks", "picks", "try every value of a random choice that has at most N values"},
      {"--reduction", "reduction", "idle_deliveries skips deliveries that change nothing",
       "none|idle_deliveries"},
      {"--max-states", "max_states", "stop as undecided after N distinct states"},
  };
  options->bounds.resize(std::size(kBounds));
  for (size_t i = 0; i < std::size(kBounds); ++i) {
    options->bounds[i].first = kBounds[i].key;
    verb->add_option(kBounds[i].flag, options->bounds[i].second, kBounds[i].about)
        ->option_text(kBounds[i].value);
    options->model_options.push_back(verb->get_option(kBounds[i].flag));
  }
  verb->add_flag("--all", options->all,
                 "continue after a violation, to find the first one of each property");
  options->model_options.push_back(verb->get_option("--all"));
  verb->add_option("--save-repro", options->repro,
                   "save the first counterexample here; default: SCENARIO-PROPERTY.repro.json")
      ->option_text("FILE");
  verb->add_option("--report", options->page, "write the failure's HTML page")->option_text("FILE");
  add_program_options(*verb, options->program);
  add_output_options(*verb, options->output);
  verb->callback([options, &status] { status = options->execute(); });
}

}  // namespace ordain::cli
