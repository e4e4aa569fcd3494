#include "tools/api/with_seed.h"

#include "sim/base/typed_number.h"
#include "sim/explore/campaign/lost_run.h"
#include "sim/run/engine_version.h"
#include "tools/api/loading/scenario_names.h"
#include "tools/api/run_steps.h"
#include "tools/files/command_line.h"
#include "tools/files/typed_command.h"

namespace ordain::api {

Seeds seeds_of_runs(uint64_t first, uint64_t runs) {
  if (first + (runs - 1) >= first) return {first, first + (runs - 1)};
  throw InputError("--runs", Problem{"", "more runs than there are seeds", "", ""});
}

uint64_t read_plain_seed(const std::string& text) {
  if (const std::optional<uint64_t> seed = parse_count(text)) return *seed;
  if (is_seed_token(text)) {
    throw InputError("--seed", Problem{"", "a seed token selects a single simulated run", "",
                                       "give a number here, or give the token to `run`, `test` or "
                                       "`shrink` without options for several runs"});
  }
  throw InputError("--seed", Problem{"", "\"" + text + "\" is not a seed",
                                     "expected a 64-bit number, decimal or 0x hexadecimal",
                                     "--seed random selects a new one"});
}

namespace {

SeededScenario lost_scenario(const Registry& registry, const Scenario& scenario,
                             const RunSummary& lost, const WorkerLimits& limits) {
  const PreparedRun prepared = prepare(registry, scenario, lost.seed());
  RunOutcome outcome{prepared.scenario, {}, Names(make_cast(prepared.spec))};
  outcome.result.seed = lost.seed();
  outcome.result.verdict = lost.verdict;
  outcome.result.violations = lost.violations;
  set_conclusion(outcome, conclude(outcome.scenario, outcome.result));
  return {read_scenario(make_campaign_repro(scenario, registry, lost, 0, limits), scenario.source,
                        registry),
          std::move(outcome)};
}

// Unlike a token, a number does not find the version of `path` that an earlier engine has run.
std::string arguments_today(const Registry& registry, const RunSummary& run,
                            const std::string& path) {
  const std::string typed = shell_word(path);
  if (run.engine.empty() || is_seed_token(run.token) || !run.arguments.starts_with(typed))
    return run.arguments;
  std::string word = path;
  for (const std::string folder : kReplacedFolders) {
    const std::string release = "0." + folder.substr(folder.rfind('_') + 1);
    const std::string earlier = replaced_word(registry, path, folder);
    if (earlier != path && !is_earlier_engine(release, run.engine)) word = earlier;
  }
  return shell_word(word) + run.arguments.substr(typed.size());
}

}  // namespace

std::optional<SeededScenario> lose_in_worker(const Registry& registry, const Scenario& scenario,
                                             const std::string& reason) {
  const WorkerLimits limits;
  Repro repro;
  repro.time = limits.time;
  repro.memory = limits.memory;
  const std::optional<Violation> violation = replay_lost(scenario, registry, repro);
  if (!violation) return std::nullopt;
  RunSummary lost = lost_run(0, scenario.seed, {});
  lost.violations = {*violation};
  lost.violations.front().reason = reason;
  return lost_scenario(registry, scenario, lost, limits);
}

SeededScenario resolve_seed(const Registry& registry, const Scenario& scenario,
                            const std::string& seed, const Control& control) {
  if (!is_seed_token(seed)) {
    SeededScenario out{scenario};
    out.scenario.seed = read_plain_seed(seed);
    return out;
  }
  const SeedToken token = read_seed_token(seed);
  const TokenRun run(scenario, registry, token);
  begin_stage(control, "repeating the strategy's choices");
  if (!token.limits) return {run.scenario(control.stop)};
  const std::optional<RunSummary> lost = rerun_lost(run.order(), *token.limits, control.stop);
  if (control.stopped()) throw Interrupted{};
  if (!lost) return {run.scenario(control.stop)};
  return lost_scenario(registry, run.order().scenario, *lost, *token.limits);
}

Scenario with_seed(const Registry& registry, const Scenario& scenario, const std::string& seed,
                   const Control& control) {
  return resolve_seed(registry, scenario, seed, control).scenario;
}

void set_seed_commands(const Registry& registry, FuzzOutcome& outcome, const std::string& command) {
  const std::string of_run = suggested_command(registry, "run").text() + " ";
  const auto set = [&](DistinctFailure& failure, size_t scenario) {
    const RunSummary& run = failure.first;
    if (run.token.empty() || (command.empty() && run.arguments.empty())) return;
    failure.seed_command =
        (command.empty() ? of_run + arguments_today(registry, run, outcome.scenarios[scenario].path)
                         : command) +
        " --seed " + run.token;
    // Unlike a token, a number does not select the rules of the engine that made its run.
    if (!run.engine.empty() && !is_seed_token(run.token) &&
        outcome.scenarios[scenario].scenario.tree.find("fault_semantics") == nullptr) {
      failure.seed_command +=
          " --set /fault_semantics=" + std::string(EngineRules::of_engine(run.engine).name());
    }
  };
  for (SavedFailure& saved : outcome.failures) set(saved.failure, saved.scenario);
  for (size_t i = 0; i < outcome.campaign.scenarios.size(); ++i) {
    for (DistinctFailure& failure : outcome.campaign.scenarios[i].failures) set(failure, i);
  }
}

}  // namespace ordain::api
