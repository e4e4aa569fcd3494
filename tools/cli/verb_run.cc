#include "tools/cli/verb_run.h"

#include <CLI/CLI.hpp>
#include <chrono>
#include <memory>
#include <random>

#include "sim/base/error.h"
#include "tools/cli/compare.h"
#include "tools/cli/node_state.h"
#include "tools/cli/program_options.h"
#include "tools/cli/run_many.h"
#include "tools/cli/run_report.h"
#include "tools/cli/scenario_files.h"
#include "tools/cli/sweep.h"
#include "tools/cli/told_run.h"
#include "tools/files/input_origins.h"
#include "tools/files/typed_command.h"
#include "tools/process/interrupt.h"

namespace ordain::cli {
namespace {

constexpr const char* kRunExamples = R"(Examples:
  ordain run scenarios/raft/leader_crash.json
  ordain run scenarios/raft/leader_crash.json --seed 0x2a --set /nodes=3
  ordain run scenarios/raft/leader_crash.json --report run.html
  ordain run scenarios/raft/leader_crash.json --trace run.perfetto.json
  ordain run scenarios/raft/leader_crash.json --state n3 --at 200
  ordain run scenarios/mutants/raft/fig8.json --why
  ordain run scenarios/raft/leader_crash.json --seeds 1..1000 --junit runs.xml
  ordain run scenarios/raft/leader_crash.json --format json | jq .verdict
  ordain run scenarios/raft/leader_crash.json --sweep /network/loss=1%,5%,20%
  ordain run scenarios/raft/leader_crash.json --compare raft,multi_paxos

Exit status: 0 passed (ended as the scenario expects), 1 failed, 2 bad input,
3 nondeterministic, 4 undecided, 130 interrupted.)";

struct RunVerb {
  ScenarioOptions scenario;
  ProgramOptions program;
  ToldRunOptions told;
  StateOptions state;
  std::string seed;
  std::string seeds;
  uint64_t runs = 0;
  bool verify = false;
  std::vector<std::string> contenders;
  std::vector<std::string> sweep;
  std::string junit;
  uint64_t outage_ms = 250;

  int execute() const;

 private:
  uint64_t choose_seed(const Scenario& loaded) const;
  int one(const PreparedRun& prepared) const;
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
  std::random_device device;
  return uint64_t{device()} << 32 | device();
}

std::string RunVerb::run_command(const Scenario& loaded, uint64_t first) const {
  const bool one_run = seeds.empty() && runs == 0 && junit.empty();
  if (told.output.quiet && !told.output.json() && one_run) return "";  // unused
  return scenario.command("run", loaded, " --seed " + std::to_string(first));
}

std::string RunVerb::replay_command(const Scenario& loaded, uint64_t first) const {
  const std::string& repro = told.files.repro;
  if (repro.empty() || is_transient_path(repro)) return run_command(loaded, first);
  return command_of("replay") + shell_word(repro);
}

int RunVerb::one(const PreparedRun& prepared) const {
  const auto start = std::chrono::steady_clock::now();
  const Scenario& loaded = prepared.scenario;
  SummaryFiles files("", junit);
  RunPrinter printer(loaded, loaded.seed, told);
  api::RunOptions options = printer.run_options();
  options.verify = verify;
  const api::RunOutcome run = api::run(bound_registry(), prepared, options);
  const std::string timeline = printer.finish(run, options.stop_at_violation);
  const std::string as_run = run.cause || run.divergence ? run_command(loaded, loaded.seed) : "";
  RunReport report = report_of(
      run, run.divergence ? as_run + " --verify" : replay_command(loaded, loaded.seed), as_run);
  report.verified = verify && !run.divergence;
  report.timeline = timeline;
  tell(report, told.output, std::chrono::steady_clock::now() - start);
  warn(loaded, run.warnings);
  if (run.divergence) write_to(stderr, divergence_text(*run.divergence, run.names));
  files.write_junit(run, report.replay);
  return static_cast<int>(run.status);
}

// The first and the last of many seeds.
std::pair<uint64_t, uint64_t> RunVerb::span(uint64_t first) const {
  if (!seeds.empty()) return parse_span("--seeds", seeds);
  if (runs == 0) return {first, first};
  if (first + (runs - 1) < first) {
    throw InputError("--runs", Problem{"", "more runs than there are seeds", "", ""});
  }
  return {first, first + (runs - 1)};
}

void RunVerb::require_no_single_run_options(const std::string& option) const {
  if (!told.files.any_but_report() && !told.verbose && !told.why && state.node.empty()) return;
  throw InputError(option,
                   Problem{"",
                           "--trace, --history, --output, --save-repro, --state, --why and "
                           "--verbose need a single run",
                           "", "leave out " + option + ", and choose one seed with --seed"});
}

int RunVerb::many(const Scenario& loaded, uint64_t first) const {
  const std::string option = !sweep.empty()   ? "--sweep"
                             : !seeds.empty() ? "--seeds"
                             : runs > 0       ? "--runs"
                                              : "--format csv";
  require_no_single_run_options(option);
  if (sweep.empty() && !told.files.report.empty()) {
    throw InputError("--report", Problem{"", "a report plots a single run, a sweep or a comparison",
                                         "", "leave out " + option + ", or add --sweep"});
  }
  const auto [from, to] = span(first);
  SummaryFiles files(told.files.report, junit);
  if (!sweep.empty() || told.output.format == "csv") {
    return run_sweep({loaded,
                      scenario,
                      sweep,
                      {from, to},
                      milliseconds(static_cast<int64_t>(outage_ms)),
                      verify,
                      told.output,
                      files});
  }
  const auto again = [&](uint64_t failing) { return run_command(loaded, failing); };
  return run_many({loaded, from, to, verify, again, told.output, &files});
}

int RunVerb::side_by_side(const Scenario& loaded, uint64_t first) const {
  require_no_single_run_options("--compare");
  if (verify || !junit.empty() || !sweep.empty()) {
    throw InputError("--compare",
                     Problem{"", "it cannot be combined with --verify, --junit or --sweep", "",
                             "use --sweep /protocol=A,B instead"});
  }
  const auto [from, to] = span(first);
  SummaryFiles files(told.files.report, "");
  return compare({loaded, parse_contenders(contenders), from, to,
                  milliseconds(static_cast<int64_t>(outage_ms)), told.output, &files});
}

int RunVerb::execute() const {
  const BoundProgram bound(program);
  const Scenario loaded = scenario.load();
  const uint64_t first = choose_seed(loaded);
  catch_interrupts();
  if (!contenders.empty()) return side_by_side(loaded, first);
  if (runs > 0 || !seeds.empty() || !sweep.empty() || told.output.format == "csv") {
    return many(loaded, first);
  }
  const PreparedRun prepared = api::prepare(bound_registry(), loaded, first);
  if (state.node.empty()) return one(prepared);
  parse_node("--state", state.node, prepared.scenario.nodes);  // before any file is replaced
  Conclusion whole;  // --at gives no verdict, because the rest of the run may hang
  if (told.files.any() || !state.at) {
    ToldRunOptions silent{told.output, told.files};
    silent.output.quiet = true;
    const ToldRun run = run_and_tell(prepared.scenario, prepared.spec, first, silent);
    if (!state.at) whole = conclude(prepared.scenario, run.result);
  }
  tell_state(prepared.scenario, prepared.spec, first, state, told.output);
  return static_cast<int>(whole.status());
}

}  // namespace

void add_run_verb(CLI::App& app, int& status) {
  CLI::App* verb = app.add_subcommand("run", "Simulate a scenario and check its properties");
  verb->footer(kRunExamples);
  auto options = std::make_shared<RunVerb>();
  add_scenario_options(*verb, options->scenario, "SCENARIO", "the scenario file");
  CLI::Option* seed = add_seed_option(*verb, options->seed, "the scenario's, or a new one");
  CLI::Option* seeds = verb->add_option("--seeds", options->seeds,
                                        "run every seed from A to B, and list the failures")
                           ->option_text("A..B")
                           ->excludes(seed);
  verb->add_option("--runs", options->runs, "run N seeds, starting at --seed")
      ->check(CLI::Range(uint64_t{1}, uint64_t{1'000'000'000}))
      ->option_text("N")
      ->excludes(seeds);
  verb->add_flag("--verify", options->verify,
                 "check determinism: run twice more and compare the events");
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
      ->option_text("/POINTER=A,B,...");
  verb->add_option("--outage", options->outage_ms,
                   "a longer time without any response counts as an outage; default: 250")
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
  verb->callback([options, &status] { status = options->execute(); });
}

}  // namespace ordain::cli
