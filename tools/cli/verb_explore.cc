#include "tools/cli/verb_explore.h"

#include <memory>

#include "protocols/builtin.h"
#include "sim/base/error.h"
#include "sim/base/text.h"
#include "sim/run/export/event_text.h"
#include "sim/scenario/systems.h"
#include "tools/cli/explore_report.h"
#include "tools/cli/failure_report.h"
#include "tools/cli/options.h"
#include "tools/cli/program_options.h"
#include "tools/cli/progress.h"
#include "tools/cli/run_report.h"
#include "tools/cli/shared_options.h"
#include "tools/files/output_file.h"
#include "tools/files/scenario_names.h"
#include "tools/files/typed_command.h"
#include "tools/process/interrupt.h"

namespace ordain::cli {
namespace {

constexpr const char* kExploreNotes =
    R"(The scenario's "explore" object sets the bounds, and the options override them.
The search ignores the scenario's faults, delays and clocks: messages arrive in
any order and timers fire at any time, as often as the bounds allow.
To open the explorer in a browser, use `ordain serve`.

Exit status: 0 passed (ended as the scenario expects), 1 failed, 2 bad input,
3 internal error, 4 undecided, 130 interrupted.)";

constexpr const char* kWhyProgramsAreNotExplored =
    "a program cannot be model-checked, because its states cannot be compared; use `fuzz` or `test "
    "--runs` with --bin";

struct ExploreVerb {
  ScenarioOptions scenario;
  OutputOptions output;
  std::vector<std::pair<std::string, std::string>> bounds;  // key of "explore", value
  std::string repro;
  std::string page;
  bool all = false;

  int execute() const;

 private:
  Scenario load() const;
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

int ExploreVerb::execute() const {
  const BoundProgram none(kWhyProgramsAreNotExplored);
  const Scenario loaded = load();
  const Palette palette = output.palette();
  const auto print_header = [&](const Scenario& explored) {
    if (output.quiet || output.json()) return;
    const ClusterPlan& plan = explored.group().plan;
    write_to(stdout, palette.paint(Colour::bold, explored.name) + ": " + explored.protocol + ", " +
                         count(plan.servers, "server") + ", " + count(plan.clients, "client") +
                         "\n" + wrapped(palette, explored.about, "  ") + "\n");
  };
  std::optional<OutputFile> page_file;
  if (!page.empty()) page_file.emplace("--report", page);
  catch_interrupts();
  ProgressDisplay display(output.quiet);
  const api::ExploreOutcome outcome =
      api::explore(builtin_registry(), loaded, {all, true, repro, print_header, display.control()});
  display.finish();
  const ExploreReport report{outcome.scenario, outcome.result, outcome.counterexamples,
                             outcome.wall_ms};
  write_to(stdout, output.json()  ? explore_json(report, outcome.names)
                   : output.quiet ? explore_quiet_text(report, palette)
                                  : explore_text(report, palette));
  const auto& found = outcome.counterexamples;
  if (const api::Counterexample* first = found.empty() ? nullptr : &found.front();
      first != nullptr && first->timed_run) {
    if (page_file) {
      write_failure_page(*page_file, *first->timed_run, first->timed_steps,
                         command_of("replay") + shell_word(first->repro));
    }
    if (!output.json() && !output.quiet) write_to(stdout, page_row(page, palette));
  } else if (page_file) {
    write_lines(stderr, "warning", "--report: no page is written, because there is no failing run");
  }
  if (outcome.status == api::Status::passed)
    warn_of_undetected_mutants(loaded, scenario.request, remedy_for_mutants(report));
  return static_cast<int>(outcome.status);
}

}  // namespace

void add_explore_verb(CLI::App& app, int& status) {
  CLI::App* verb = app.add_subcommand("explore", "Model-check every schedule within bounds");
  verb->footer(kExploreNotes);
  auto options = std::make_shared<ExploreVerb>();
  add_scenario_options(*verb, options->scenario, "SCENARIO",
                       "a scenario file, or a system such as raft");
  struct Option {
    const char* flag;
    const char* key;
    const char* about;
    const char* value = "N";
  };
  static constexpr Option kBounds[] = {
      {"--order", "order", "the search order", "breadth_first|depth_first"},
      {"--depth", "depth", "maximum steps on a path"},
      {"--timeouts", "timeouts", "maximum timeouts on a path"},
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
  }
  verb->add_flag("--all", options->all,
                 "continue after a violation, to find the first one of each property");
  verb->add_option("--save-repro", options->repro,
                   "save the first counterexample here; default: SCENARIO-PROPERTY.repro.json")
      ->option_text("FILE");
  verb->add_option("--report", options->page, "write the failure's HTML page")->option_text("FILE");
  refuse_program_option(*verb, kWhyProgramsAreNotExplored);
  add_output_options(*verb, options->output);
  verb->callback([options, &status] { status = options->execute(); });
}

}  // namespace ordain::cli
