// `ordain run`: its options, and the kind of work that they choose.
#include <algorithm>

#include "sim/explore/campaign/seed_token.h"
#include "sim/scenario/swarm/story_swarm.h"
#include "sim/scenario/systems.h"
#include "tools/api/with_seed.h"
#include "tools/cli/options/fault_options.h"
#include "tools/cli/options/ignored_options.h"
#include "tools/cli/run_job.h"
#include "tools/cli/scenario_files.h"
#include "tools/cli/subcommands.h"
#include "tools/process/interrupt.h"

namespace ordain::cli {
namespace {

constexpr const char* kRunExamples =
    R"(Exit status: 0 passed (ended as the scenario expects), 1 failed, 2 bad input,
3 nondeterministic, 4 undecided, 130 interrupted.)";

constexpr const char* kSingleRunOptions =
    "--trace --html --history --output --save-repro --state --timeline --why --verbose";

bool has_single_run_options(const RunCommand& command) {
  return std::ranges::any_of(listed_words(kSingleRunOptions),
                             [&](const std::string& name) { return command.has(name); });
}

// The command line's, else the scenario's, else a new one each time: it is printed with every run.
uint64_t first_seed(const RunCommand& command, const Scenario& loaded) {
  if (command.has("--seed")) return command.seed.value_or(0);
  if (loaded.tree.find("seed") != nullptr) return loaded.seed;
  const uint64_t fresh = random_seed();
  return command.scenario.request.faults.empty() || !is_undisturbed_seed(fresh) ? fresh : fresh + 1;
}

api::Seeds seeds_from(uint64_t first, const SeriesOptions& series) {
  if (series.seeds) return *series.seeds;
  if (series.runs == 0) return {first, series.time ? UINT64_MAX : first};
  return api::seeds_of_runs(first, series.runs);
}

}  // namespace

RunJob::RunJob(RunCommand& parsed, Printer& to)
    : JobOf(parsed, to), jobs(jobs_or_default(parsed.jobs)) {
  command.told.output = output;
  if (!command.paths.empty()) {
    load_several();
    return;
  }
  bind();
  catch_interrupts();  // loading a swarm already calls handlers
  scenarios.push_back({command.scenario, load(command.scenario, command.seed.text)});
  const bool is_many = command.has_many_seeds() || !command.sweep.empty() || output.format == "csv";
  if (is_many || !command.contenders.empty() || !is_seed_token(command.seed.text))
    scenarios.front().seeds.first = first_seed(command, loaded());
  variants = parse_contenders(command.contenders);
  const bool shows_variant = variants.size() == 1 && !is_many && has_single_run_options(command);
  if (!variants.empty() && !shows_variant) {
    load_comparison();
  } else if (is_many) {
    load_series();
  }
}

// Loads all scenarios first, so that a mistake in the last one does not wait for the others' runs.
void RunJob::load_several() {
  const std::string reason = "with a second scenario, \"" + command.paths.front() + '"';
  const std::string advice = "remove it, or name a single scenario";
  refuse_options(command, std::string(kSingleRunOptions) + " --report --sweep --compare --time",
                 reason, advice);
  if (output.format == "csv") refuse_options(command, "--format", reason, advice);
  if (is_seed_token(command.seed.text))
    refuse_options(command, "--seed", "as a token " + reason, advice);
  bind();
  catch_interrupts();
  command.paths.insert(command.paths.begin(), command.scenario.path);
  for (const std::string& path : command.paths) {
    const ScenarioOptions source{path, command.scenario.request, command.scenario.inputs};
    ListedScenario& listed = scenarios.emplace_back(ListedScenario{source, load(source)});
    listed.seeds = seeds_from(first_seed(command, listed.scenario), command.series);
  }
  files.emplace("", command.junit);
  work_ = run_several;
}

void RunJob::load_comparison() {
  refuse_options(command, kSingleRunOptions, "on several runs",
                 "choose one protocol and one --seed");
  scenarios.front().seeds = seeds_from(seeds().first, command.series);
  files.emplace(command.told.files.report, "");
  work_ = run_comparison;
}

void RunJob::load_series() {
  const std::string report = command.sweep.empty() ? " --report" : "";
  refuse_options(command, kSingleRunOptions + report, "on several runs",
                 "choose a single run with --seed");
  scenarios.front().seeds = seeds_from(seeds().first, command.series);
  files.emplace(command.told.files.report, command.junit);
  work_ = command.sweep.empty() && output.format != "csv" ? run_many : run_sweep;
}

Report RunJob::execute() {
  Report out = work_(*this);
  if (scenarios.size() == 1 && out.status == 0 && output_errors.all.empty() &&
      !command.state.has_moment())
    out.add(undetected_mutant_warnings(registry, loaded(), command.scenario.request));
  return out;
}

// A single run gets its usual JSON and its repro.
Report RunJob::report_crash(const platform::Death& death) {
  if (work_ == run_once && variants.empty() && !is_seed_token(command.seed.text) &&
      !is_own_crash(death)) {
    Scenario seeded = loaded();
    seeded.seed = seeds().first;
    if (const auto again = api::lose_in_worker(registry, seeded, crash_reason(death)))
      return report_lost_run(*this, *again->lost, again->scenario);
  }
  return crash_report(output, death);
}

CommandLine RunJob::seed_command(uint64_t seed, size_t scenario) const {
  return suggest("run", scenarios[scenario].source, scenarios[scenario].scenario,
                 {{"--seed", std::to_string(seed)}});
}

api::SeedsOptions RunJob::seeds_options(ProgressDisplay& display) const {
  return {command.verify, command.until_failure, {}, display.control()};
}

Warnings RunJob::warnings_of(const std::vector<Problem>& problems, const Conclusion& conclusion,
                             size_t scenario) const {
  Warnings out = warnings_about(scenarios[scenario].scenario, problems);
  std::ranges::move(fault_warnings(registry, command.scenario.request.selected_faults(),
                                   scenarios[scenario].scenario, conclusion),
                    std::back_inserter(out));
  return out;
}

void add_run_verb(Parser& parser) {
  auto [verb, command] =
      parser.add<RunJob>("run", "Simulate and check a story or another scenario");
  verb.footer(kRunExamples);
  command.calls_handlers = true;
  add_scenario_options(
      verb, command.scenario, "SCENARIO",
      "a story or another scenario file, or a name such as raft or raft/put_crash_get");
  // SCENARIO itself takes one word, because with --bin the others are the program's arguments.
  verb.add_option("MORE", command.paths, "further scenarios; the report then has a line for each")
      ->option_text("FILE...");
  add_fault_options(verb, command.scenario.request);
  add_seed_option(verb, command, "the scenario's, or a new one");
  add_runs_option(verb, command.series);
  add_seeds_and_time_options(verb, command.series);
  verb.add_flag("--until-failure", command.until_failure, "stop at the first seed that fails");
  add_jobs_option(verb, command.jobs);
  verb.add_flag("--verify", command.verify,
                "check determinism: run twice more and compare the events");
  verb.add_flag("--timeline", command.told.timeline, "print a longer timeline and all statistics");
  verb.add_flag("--verbose,-v", command.told.verbose, "print every event");
  add_why_option(verb, command.told.why);
  verb.add_option("--compare", command.contenders,
                  "measure these protocols under the same seeds and faults; "
                  "PROTOCOL:{...} overrides its config")
      ->allow_extra_args(false)
      ->option_text("PROTOCOL,...");
  verb.add_option(
          "--sweep", command.sweep,
          "measure the scenario with each of these values of a key; repeat it for all combinations")
      ->allow_extra_args(false)
      ->option_text("KEY=A,B,...");
  verb.add_option("--outage", command.outage_ms,
                  "a longer time in which no client is served is an outage; default: 250")
      ->option_text("MS")
      ->check(CLI::Range(uint64_t{1}, uint64_t{3'600'000}));
  add_program_options(verb, command.program);
  add_state_options(verb, command.state);
  add_run_output_options(verb, command.told.files);
  verb.add_option("--junit", command.junit, "write JUnit XML")
      ->option_text("FILE")
      ->excludes("--state");
  add_output_options(verb, command.output);
  verb.remove_option(verb.get_option("--format"));
  verb.add_option("--format", command.output.format,
                  "json prints one object; csv prints a row for each seed, protocol or swept value")
      ->check(CLI::IsMember({"text", "json", "csv"}))
      ->option_text("text|json|csv");
}

}  // namespace ordain::cli
