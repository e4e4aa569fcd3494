#include "tools/cli/verb_run.h"

#include <CLI/CLI.hpp>
#include <chrono>
#include <memory>
#include <random>

#include "protocols/builtin.h"
#include "sim/base/error.h"
#include "tools/cli/compare.h"
#include "tools/cli/node_state.h"
#include "tools/cli/run_many.h"
#include "tools/cli/run_report.h"
#include "tools/cli/scenario_files.h"
#include "tools/cli/told_run.h"
#include "tools/files/input_origins.h"
#include "tools/files/typed_command.h"
#include "tools/process/interrupt.h"

namespace ordain::cli {
namespace {

constexpr const char* kRunExamples = R"(Examples:
  ordain run scenarios/raft/leader_crash.json               the story of the scenario's own seed
  ordain run scenarios/raft/leader_crash.json --seed 0x2a   another seed
  ordain run scenarios/raft/leader_crash.json --set /network/loss=20% --set /nodes=3
  ordain run scenarios/raft/leader_crash.json --trace run.perfetto.json --history run.edn
  ordain run scenarios/raft/leader_crash.json --state n3 --at 200     what n3 knew then
  ordain run scenarios/mutants/raft/fig8.json --why         what the violation comes from
  ordain run scenarios/raft/leader_crash.json --seeds 1..1000 --verify
  ordain run scenarios/raft/leader_crash.json --format json | jq .verdict
  ordain run scenarios/raft/leader_crash.json --compare 'raft,raft:{"heartbeat":"20ms"}' --runs 20

Exit status: 0 as the scenario expects, 1 not, 2 bad input, 3 nondeterminism, 4 undecided,
130 interrupted.)";

struct RunVerb {
  ScenarioOptions scenario;
  ToldRunOptions told;
  StateOptions state;
  std::string seed;
  std::string seeds;
  uint64_t runs = 0;
  bool verify = false;
  std::vector<std::string> contenders;
  uint64_t outage_ms = 250;

  int execute() const;

 private:
  uint64_t choose_seed(const Scenario& loaded) const;
  int one(const PreparedRun& prepared) const;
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
  if (told.output.quiet && !told.output.json() && seeds.empty() && runs == 0) return "";  // unused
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
  RunPrinter printer(loaded, loaded.seed, told);
  api::RunOptions options = printer.run_options();
  options.verify = verify;
  const api::RunOutcome run = api::run(builtin_registry(), prepared, options);
  printer.finish(run);
  RunReport report{loaded,
                   run.result,
                   run.names,
                   verify && !run.divergence,
                   replay_command(loaded, loaded.seed),
                   run.unsent_operations};
  if (run.cause) {
    report.why = &*run.cause;
    report.without = without_command(*run.cause, run_command(loaded, loaded.seed));
  }
  report.planted = run.mutants;
  tell(report, told.output, std::chrono::steady_clock::now() - start);
  warn(loaded, run.warnings);
  if (run.divergence) write_to(stderr, divergence_text(*run.divergence, run.names));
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

int RunVerb::many(const Scenario& loaded, uint64_t first) const {
  if (told.files.any() || told.verbose || told.why || !state.node.empty()) {
    throw InputError("", Problem{"", "many seeds have no story of their own",
                                 "--trace, --history, --output, --save-repro, --state, --why and "
                                 "--verbose go with one seed",
                                 ""});
  }
  const auto [from, to] = span(first);
  const auto again = [&](uint64_t failing) { return run_command(loaded, failing); };
  return run_many({loaded, from, to, verify, again, told.output});
}

int RunVerb::side_by_side(const Scenario& loaded, uint64_t first) const {
  if (told.files.any() || told.verbose || told.why || verify) {
    throw InputError("--compare", Problem{"", "a comparison tells no story of its runs",
                                          "it goes with --seed, --seeds, --runs and --format", ""});
  }
  const auto [from, to] = span(first);
  return compare({loaded, parse_contenders(contenders), from, to,
                  milliseconds(static_cast<int64_t>(outage_ms)), told.output});
}

int RunVerb::execute() const {
  const Scenario loaded = scenario.load();
  const uint64_t first = choose_seed(loaded);
  catch_interrupts();
  if (!contenders.empty()) return side_by_side(loaded, first);
  if (runs > 0 || !seeds.empty()) return many(loaded, first);
  const PreparedRun prepared = api::prepare(builtin_registry(), loaded, first);
  if (state.node.empty()) return one(prepared);
  if (told.files.any()) {
    parse_node("--state", state.node, prepared.scenario.nodes);  // before any file is replaced
    ToldRunOptions silent{told.output, told.files};
    silent.output.quiet = true;
    run_and_tell(prepared.scenario, prepared.spec, first, silent);
  }
  tell_state(prepared.scenario, prepared.spec, first, state, told.output);
  return 0;
}

}  // namespace

void add_run_verb(CLI::App& app, int& status) {
  CLI::App* verb = app.add_subcommand("run", "One run from a seed: its story and its verdict");
  verb->footer(kRunExamples);
  auto options = std::make_shared<RunVerb>();
  add_scenario_options(*verb, options->scenario, "SCENARIO", "the scenario file");
  CLI::Option* seed = add_seed_option(*verb, options->seed, "the scenario's, or a new one");
  CLI::Option* seeds =
      verb->add_option("--seeds", options->seeds, "every seed from A to B: only what is unusual")
          ->option_text("A..B")
          ->excludes(seed);
  verb->add_option("--runs", options->runs, "as many seeds, from --seed on")
      ->check(CLI::Range(uint64_t{1}, uint64_t{1'000'000'000}))
      ->option_text("N")
      ->excludes(seeds);
  verb->add_flag("--verify", options->verify, "run twice more and compare event by event");
  verb->add_flag("--verbose,-v", options->told.verbose, "tell every event");
  add_why_option(*verb, options->told.why);
  verb->add_option("--compare", options->contenders,
                   "the same runs with each of these protocols, side by side; "
                   "PROTOCOL:{...} sets more of its config")
      ->allow_extra_args(false)
      ->option_text("PROTOCOL,...");
  verb->add_option("--outage", options->outage_ms,
                   "with --compare: a silence that lasts longer counts as unavailability")
      ->option_text("MS")
      ->check(CLI::Range(uint64_t{1}, uint64_t{3'600'000}));
  add_state_options(*verb, options->state);
  add_run_output_options(*verb, options->told.files);
  add_output_options(*verb, options->told.output);
  verb->callback([options, &status] { status = options->execute(); });
}

}  // namespace ordain::cli
