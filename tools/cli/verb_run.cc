#include "tools/cli/verb_run.h"

#include <CLI/CLI.hpp>
#include <chrono>
#include <memory>

#include "sim/base/error.h"
#include "sim/scenario/swarm/story_swarm.h"
#include "tools/api/requests.h"
#include "tools/api/seeds.h"
#include "tools/api/with_seed.h"
#include "tools/cli/compare.h"
#include "tools/cli/node_state.h"
#include "tools/cli/options/fault_options.h"
#include "tools/cli/options/program_options.h"
#include "tools/cli/options/shared_options.h"
#include "tools/cli/output_errors.h"
#include "tools/cli/reports/failed_variant.h"
#include "tools/cli/reports/failure_report.h"
#include "tools/cli/reports/run_overview.h"
#include "tools/cli/reports/token_report.h"
#include "tools/cli/run_many.h"
#include "tools/cli/run_report.h"
#include "tools/cli/run_several.h"
#include "tools/cli/scenario_files.h"
#include "tools/cli/sweep.h"
#include "tools/cli/told_run.h"
#include "tools/files/input_origins.h"
#include "tools/files/typed_command.h"
#include "tools/files/unmet_settings.h"
#include "tools/process/interrupt.h"

namespace ordain::cli {
namespace {

constexpr const char* kRunExamples =
    R"(Exit status: 0 passed (ended as the scenario expects), 1 failed, 2 bad input,
3 nondeterministic, 4 undecided, 130 interrupted.)";

struct RunVerb {
  ScenarioOptions scenario;
  std::vector<std::string> more_paths;
  ProgramOptions program;
  ToldRunOptions told;
  StateOptions state;
  std::string seed;
  std::string seeds;
  uint64_t runs = 0;
  std::string time;
  unsigned jobs = 0;
  bool until_failure = false;
  bool verify = false;
  std::vector<std::string> contenders;
  std::vector<std::string> sweep;
  std::string junit;
  uint64_t outage_ms = 250;

  int execute() const;
  int execute_several(const CLI::App& verb) const;

 private:
  uint64_t choose_seed(const Scenario& loaded) const;
  bool has_many_seeds() const { return runs > 0 || !seeds.empty() || !time.empty(); }
  bool has_single_run_options() const {
    return told.files.any_but_report() || told.verbose || told.timeline || told.why ||
           !state.node.empty();
  }
  int simulate(const Scenario& loaded) const;
  int run_token(const Scenario& loaded) const;
  int show_state(const PreparedRun& prepared) const;
  void require_fixed_seeds() const;
  int one(const PreparedRun& prepared, const Scenario& unsampled) const;
  void require_no_single_run_options(const std::string& option) const;
  int many(const Scenario& loaded, uint64_t first) const;
  int side_by_side(const Scenario& loaded, uint64_t first) const;
  std::pair<uint64_t, uint64_t> span(uint64_t first) const;
  std::string run_command(const Scenario& loaded, uint64_t first) const;
  std::string replay_command(const Scenario& loaded, uint64_t first) const;
};

// The command line's, else the scenario's, else a new one each time: it is printed with every run.
uint64_t RunVerb::choose_seed(const Scenario& loaded) const {
  if (!seed.empty()) return parse_seed(seed);
  if (loaded.tree.find("seed") != nullptr) return loaded.seed;
  const uint64_t fresh = random_seed();
  return scenario.request.faults.empty() || !is_undisturbed_seed(fresh) ? fresh : fresh + 1;
}

std::string RunVerb::run_command(const Scenario& loaded, uint64_t first) const {
  const bool one_run = !has_many_seeds() && junit.empty() && told.files.report.empty();
  if (told.output.quiet && !told.output.json() && one_run) return "";  // unused
  if (is_seed_token(seed) && !is_transient_path(scenario.path)) {
    return command_of("run") + shell_word(scenario.path) + " --seed " + seed + scenario.words();
  }
  return scenario.command("run", loaded, " --seed " + std::to_string(first)) +
         (contenders.empty() ? "" : variant_words(parse_contenders(contenders).front()));
}

std::string RunVerb::replay_command(const Scenario& loaded, uint64_t first) const {
  const std::string& repro = told.files.repro;
  if (repro.empty() || is_transient_path(repro)) return run_command(loaded, first);
  return command_of("replay") + shell_word(repro);
}

int RunVerb::one(const PreparedRun& prepared, const Scenario& unsampled) const {
  const auto start = std::chrono::steady_clock::now();
  const Scenario& loaded = prepared.scenario;
  SummaryFiles files("", junit);
  ToldRunOptions printing = told;
  if (is_seed_token(seed)) printing.seed_token = seed;
  ScenarioRequest changes = scenario.request;
  changes.mutants.clear();
  printing.changes = api::request_words(changes);
  // A story, or a scenario that is written to show a violation, reads better as a timeline.
  printing.counterexample = told.is_brief(loaded) && !told.why && !told.output.quiet &&
                            !told.output.json() && !loaded.story &&
                            loaded.nodes.subject() == TestSubject::protocol &&
                            loaded.expect.verdict != Verdict::violation;
  RunPrinter printer(loaded, loaded.seed, printing);
  api::RunOptions options = printer.run_options();
  options.verify = verify;
  const api::RunOutcome run = api::run(bound_registry(), prepared, options);
  OutputErrors outputs;
  std::string timeline;
  outputs.attempt([&] { timeline = printer.finish(run, options.stop_at_violation); });
  const std::string as_run = run.cause || run.divergence ? run_command(loaded, loaded.seed) : "";
  RunReport report =
      report_of(run, run.divergence ? as_run + " --verify" : replay_command(loaded, loaded.seed),
                variable_command(run, seed, as_run));
  report.verified = verify && !run.divergence;
  report.timeline = timeline;
  report.is_brief = told.is_brief(loaded) && !needs_timeline(run);
  report.seed_token = printing.seed_token;
  report.verbose = told.verbose;
  report.closing =
      told.why || !told.files.report.empty()
          ? page_row(told.files.report, told.output.palette())
          : labelled(told.output.palette(), "next",
                     "add --why to shrink this run, and --report FILE.html for its page");
  if (!outputs.all().empty() && !run.divergence) report.replay = run_command(loaded, loaded.seed);
  outputs.attempt([&] { printer.write_report(run, report.replay); });
  if (!outputs.all().empty()) report.closing.clear();
  tell(report, told.output, std::chrono::steady_clock::now() - start);
  warn(loaded, run.warnings);
  warn_of_faults(scenario.request.selected_faults(), unsampled, run.conclusion.evidence);
  if (run.result.messages.sent == 0)
    warn_of_idle_network(loaded, scenario.request, bound_registry());
  if (run.divergence) write_to(stderr, divergence_text(*run.divergence, run.names));
  files.write_junit(run, report.replay);
  outputs.throw_first();
  return static_cast<int>(run.status);
}

// The first and the last of many seeds.
std::pair<uint64_t, uint64_t> RunVerb::span(uint64_t first) const {
  if (!seeds.empty()) return parse_span("--seeds", seeds);
  if (runs == 0) return {first, time.empty() ? first : UINT64_MAX};
  if (first + (runs - 1) < first) {
    throw InputError("--runs", Problem{"", "more runs than there are seeds", "", ""});
  }
  return {first, first + (runs - 1)};
}

void RunVerb::require_no_single_run_options(const std::string& option) const {
  if (!has_single_run_options()) return;
  throw InputError(
      option, Problem{"",
                      "--trace, --history, --output, --save-repro, --state, --timeline, --why and "
                      "--verbose need a single run",
                      "", "leave out " + option + ", and choose one seed with --seed"});
}

void RunVerb::require_fixed_seeds() const {
  if (!time.empty() || until_failure) {
    throw InputError(until_failure ? "--until-failure" : "--time",
                     Problem{"", "a sweep, comparison or CSV table needs a fixed range of seeds",
                             "", "use only --runs or --seeds"});
  }
}

int RunVerb::many(const Scenario& loaded, uint64_t first) const {
  const std::string option = !sweep.empty()   ? "--sweep"
                             : !seeds.empty() ? "--seeds"
                             : runs > 0       ? "--runs"
                             : !time.empty()  ? "--time"
                                              : "--format csv";
  require_no_single_run_options(option);
  if (sweep.empty() && !told.files.report.empty()) {
    throw InputError("--report", Problem{"", "a report plots a single run, a sweep or a comparison",
                                         "", "leave out " + option + ", or add --sweep"});
  }
  const auto [from, to] = span(first);
  SummaryFiles files(told.files.report, junit);
  if (!sweep.empty() || told.output.format == "csv") {
    require_fixed_seeds();
    return run_sweep({loaded,
                      scenario,
                      sweep,
                      {from, to},
                      milliseconds(static_cast<int64_t>(outage_ms)),
                      verify,
                      told.output,
                      files,
                      jobs_or_default(jobs)});
  }
  const auto again = [&](uint64_t failing) { return run_command(loaded, failing); };
  return run_many({loaded, from, to, verify, again, told.output, &files, jobs_or_default(jobs),
                   time.empty() ? Duration{} : read_duration("--time", time), until_failure,
                   scenario.request});
}

int RunVerb::side_by_side(const Scenario& loaded, uint64_t first) const {
  require_no_single_run_options("--compare");
  require_fixed_seeds();
  if (verify || !junit.empty() || !sweep.empty()) {
    throw InputError("--compare",
                     Problem{"", "it cannot be combined with --verify, --junit or --sweep", "",
                             "use --sweep /protocol=A,B instead"});
  }
  const auto [from, to] = span(first);
  SummaryFiles files(told.files.report, "");
  const auto again = [&](uint64_t failing) {
    return scenario.command("run", loaded, " --seed " + std::to_string(failing));
  };
  return compare({loaded, parse_contenders(contenders), from, to,
                  milliseconds(static_cast<int64_t>(outage_ms)), told.output, &files,
                  jobs_or_default(jobs), again, scenario.request});
}

int RunVerb::execute() const {
  const BoundProgram bound(program);
  const Scenario loaded = scenario.load(seed);
  const int status = simulate(loaded);
  if (status == 0 && !state.has_moment()) warn_of_undetected_mutants(loaded, scenario.request);
  return status;
}

// Loads all scenarios first, so that a mistake in the last one does not wait for the others' runs.
int RunVerb::execute_several(const CLI::App& verb) const {
  const auto refuse = [&](const std::string& option, const std::string& what) {
    throw InputError(option, Problem{"",
                                     what + " needs a single scenario, but \"" +
                                         more_paths.front() + "\" is a second one",
                                     "", "leave out " + option + ", or run each scenario alone"});
  };
  for (const char* option :
       {"--trace", "--html", "--history", "--output", "--save-repro", "--report", "--state",
        "--timeline", "--why", "--verbose", "--sweep", "--compare", "--time"}) {
    if (verb.count(option) > 0) refuse(option, "this option");
  }
  if (told.output.format == "csv") refuse("--format", "a CSV table");
  if (is_seed_token(seed)) refuse("--seed", "a seed token");
  const BoundProgram bound(program);
  SeveralScenarios several{{}, has_many_seeds(), verify, until_failure, jobs_or_default(jobs)};
  std::vector<std::string> paths = more_paths;
  paths.insert(paths.begin(), scenario.path);
  for (const std::string& path : paths) {
    const ScenarioOptions source{path, scenario.request, scenario.inputs};
    Scenario loaded = source.load();
    const auto [from, to] = span(choose_seed(loaded));
    several.scenarios.push_back({source, std::move(loaded), {from, to}});
  }
  SummaryFiles files("", junit);
  catch_interrupts();
  return run_several(several, told.output, files);
}

int RunVerb::simulate(const Scenario& loaded) const {
  const bool is_many = has_many_seeds() || !sweep.empty() || told.output.format == "csv";
  if (is_seed_token(seed) && !is_many && contenders.empty()) return run_token(loaded);
  const uint64_t first = choose_seed(loaded);
  catch_interrupts();
  const std::vector<ContenderName> variants = parse_contenders(contenders);
  const bool shows_variant = variants.size() == 1 && !is_many && has_single_run_options();
  if (!variants.empty() && !shows_variant) return side_by_side(loaded, first);
  if (is_many) return many(loaded, first);
  const PreparedRun prepared =
      shows_variant ? api::prepare_compared(bound_registry(), loaded, variants.front(), first)
                    : api::prepare(bound_registry(), loaded, first);
  return state.node.empty() ? one(prepared, loaded) : show_state(prepared);
}

int RunVerb::run_token(const Scenario& loaded) const {
  catch_interrupts();
  const api::SeededScenario seeded = api::resolve_seed(
      bound_registry(), loaded, seed, ProgressDisplay(told.output.quiet).control());
  if (seeded.lost && !state.has_moment()) {
    return report_lost_run(*seeded.lost, seeded.scenario, told, junit,
                           replay_command(seeded.scenario, seeded.scenario.seed));
  }
  const PreparedRun prepared = api::prepare(bound_registry(), seeded.scenario);
  return state.node.empty() ? one(prepared, loaded) : show_state(prepared);
}

int RunVerb::show_state(const PreparedRun& prepared) const {
  const Scenario& loaded = prepared.scenario;
  parse_node("--state", state.node, loaded.nodes);  // before any file is replaced
  ToldRunOptions silent{told.output, told.files};
  const StateOptions wanted = with_output_folder(state, loaded, silent.files.folder);
  if (silent.files.any()) {
    silent.output.quiet = true;
    run_and_tell(loaded, prepared.spec, loaded.seed, silent);
  }
  Conclusion whole;  // --at gives no verdict, because the rest of the run may hang
  tell_state(loaded, prepared.spec, loaded.seed, wanted, told.output, &whole);
  return static_cast<int>(whole.status());
}

}  // namespace

void add_run_verb(CLI::App& app, int& status) {
  CLI::App* verb = app.add_subcommand("run", "Simulate and check a story or another scenario");
  verb->footer(kRunExamples);
  auto options = std::make_shared<RunVerb>();
  add_scenario_options(
      *verb, options->scenario, "SCENARIO",
      "a story or another scenario file, or a name such as raft or raft/put_crash_get");
  // SCENARIO itself takes one word, because with --bin the others are the program's arguments.
  verb->add_option("MORE", options->more_paths,
                   "further scenarios; the report then has a line for each")
      ->option_text("FILE...");
  add_fault_options(*verb, options->scenario.request);
  add_seed_option(*verb, options->seed, "the scenario's, or a new one");
  verb->add_option("--runs", options->runs, "run N seeds, starting at --seed")
      ->check(CLI::Range(uint64_t{1}, uint64_t{1'000'000'000}))
      ->option_text("N");
  add_seeds_and_time_options(*verb, options->seeds, options->time);
  verb->add_flag("--until-failure", options->until_failure, "stop at the first seed that fails");
  add_jobs_option(*verb, options->jobs);
  verb->add_flag("--verify", options->verify,
                 "check determinism: run twice more and compare the events");
  verb->add_flag("--timeline", options->told.timeline,
                 "print a longer timeline and all statistics");
  verb->add_flag("--verbose,-v", options->told.verbose, "print every event");
  add_why_option(*verb, options->told.why);
  verb->add_option("--compare", options->contenders,
                   "measure these protocols under the same seeds and faults; "
                   "PROTOCOL:{...} overrides its config")
      ->allow_extra_args(false)
      ->option_text("PROTOCOL,...");
  verb->add_option(
          "--sweep", options->sweep,
          "measure the scenario with each of these values of a key; repeat it for all combinations")
      ->allow_extra_args(false)
      ->option_text("KEY=A,B,...");
  verb->add_option("--outage", options->outage_ms,
                   "a longer time in which no client is served is an outage; default: 250")
      ->option_text("MS")
      ->check(CLI::Range(uint64_t{1}, uint64_t{3'600'000}));
  add_program_options(*verb, options->program);
  add_state_options(*verb, options->state);
  add_run_output_options(*verb, options->told.files);
  verb->add_option("--junit", options->junit, "write JUnit XML")
      ->option_text("FILE")
      ->excludes("--state");
  add_output_options(*verb, options->told.output);
  verb->remove_option(verb->get_option("--format"));
  verb->add_option(
          "--format", options->told.output.format,
          "json prints one object; csv prints a row for each seed, protocol or swept value")
      ->check(CLI::IsMember({"text", "json", "csv"}))
      ->option_text("text|json|csv");
  verb->callback([options, verb, &status] {
    status = options->more_paths.empty() ? options->execute() : options->execute_several(*verb);
  });
}

}  // namespace ordain::cli
