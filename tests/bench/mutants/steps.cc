#include "tests/bench/mutants/steps.h"

#include <algorithm>
#include <cstdio>
#include <optional>
#include <set>

#include "protocols/builtin.h"
#include "sim/base/text.h"
#include "sim/explore/campaign/wire.h"
#include "sim/explore/campaign/worker_pool.h"
#include "sim/explore/shrink/shrink.h"
#include "sim/scenario/prepared_run.h"
#include "sim/scenario/repro.h"
#include "tests/bench/figures.h"
#include "tests/support/hidden_mutant.h"
#include "tests/support/paths.h"
#include "tools/cli/scenario_files.h"

namespace ordain::bench {
namespace {

std::optional<Scenario> longest_failure(const std::string& file, const Row& row, uint64_t seeds) {
  constexpr uint64_t kCompared = 3, kSeedsAfterTheFirst = 20;
  std::vector<std::string> settings = file == row.swarm ? row.settings : std::vector<std::string>{};
  settings.push_back("/mutants=[\"" + row.mutant + "\"]");
  const Scenario given = cli::load_scenario_file(file, {parse_settings(settings)});
  std::optional<Scenario> out;
  uint64_t most = 0, found = 0;
  for (uint64_t seed = 1; seed <= seeds && found < kCompared; ++seed) {
    PreparedRun prepared = prepare_run(given, builtin_registry(), seed);
    const RunResult result = prepared.run();
    if (result.violations.empty()) continue;
    if (found++ == 0) seeds = std::min(seeds, seed + kSeedsAfterTheFirst);
    if (result.events > most) out = std::move(prepared.scenario);
    most = std::max(most, result.events);
  }
  return out;
}

struct Shrunk {
  std::string text;
  bool sound = false;  // it replays, and passes without the mutant
  bool by_steps = false;
  uint64_t steps = 0;
  uint64_t cpu_ms = 0;
};

Shrunk shrink_longest(const Row& row, const Plan& plan) {
  constexpr uint64_t kSeedsOfTheSwarm = 10;
  std::optional<Scenario> named;
  if (!row.swarm.empty()) named = longest_failure(row.swarm, row, kSeedsOfTheSwarm);
  if (!named) named = longest_failure(test::source_dir() + "/" + row.scenario, row, plan.budget);
  if (!named) return {"no seed within the budget fails"};

  const Registry hidden = test::with_hidden_mutant(builtin_registry(), row.mutant);
  named->tree.erase("mutants");
  Scenario failing = read_scenario(named->tree, named->source, hidden);
  failing.seed = named->seed;
  ShrinkOptions options;
  options.max_replays = plan.replays;
  options.time = seconds(3600);  // the budgets are in replays and steps
  std::set<std::string> helped;
  options.progress = [&](const ShrinkProgress& now) { helped.insert(now.pass); };
  const double before = cpu_seconds();
  const ShrinkOutcome outcome = shrink(failing, hidden, options);
  const auto cpu_ms = static_cast<uint64_t>((cpu_seconds() - before) * 1000);
  if (!outcome.recurs) return {"the failure does not recur: " + outcome.found};

  const std::string file = write_scenario(outcome.scenario);
  const Scenario saved = load_scenario(file, failing.source, hidden);
  const RunResult again = prepare_run(saved, hidden).run();
  const Repro repro = read_repro(saved);
  const bool replays = recurrence(repro, again) != nullptr && repro.digest == again.digest.hex();
  const Scenario fixed = load_scenario(file, failing.source, builtin_registry());
  const bool passes = prepare_run(fixed, builtin_registry()).run().verdict == Verdict::pass;
  std::string text = failing.name + ", seed " + std::to_string(failing.seed) + ", " +
                     outcome.violation.property + ": " + std::to_string(outcome.original.steps) +
                     " -> " + std::to_string(outcome.shrunk.steps) + " steps, by " +
                     (outcome.by_steps ? "steps" : "passes") + ", " +
                     std::to_string(outcome.replays) + " replays, " +
                     std::to_string(outcome.steps_replayed) + " steps replayed, " +
                     std::to_string(cpu_ms) + " ms";
  if (!helped.empty()) text += " (" + join({helped.begin(), helped.end()}, ", ") + ")";
  if (!replays) text += "; it does not replay";
  if (!passes) text += "; it does not pass without the mutant:\n" + file;
  return {text, replays && passes, outcome.by_steps, outcome.shrunk.steps, cpu_ms};
}

std::string encoded(const Shrunk& shrunk) {
  WireWriter out;
  out.text(shrunk.text);
  out.number(shrunk.sound ? 1 : 0);
  out.number(shrunk.by_steps ? 1 : 0);
  out.number(shrunk.steps);
  out.number(shrunk.cpu_ms);
  return out.take();
}

Shrunk decoded(const WorkResult& work) {
  if (work.end != WorkResult::End::answered) return {work.answer};
  WireReader in(work.answer);
  return {in.text(), in.number() != 0, in.number() != 0, in.number(), in.number()};
}

// Returns the least value that so many results in a hundred do not exceed.
uint64_t quantile(std::vector<Shrunk> all, uint64_t Shrunk::*figure, size_t percent) {
  if (all.empty()) return 0;
  std::sort(all.begin(), all.end(),
            [&](const Shrunk& a, const Shrunk& b) { return a.*figure < b.*figure; });
  return all[(all.size() * percent + 99) / 100 - 1].*figure;
}

bool meets_goals(const std::vector<Shrunk>& all, bool complete) {
  const auto count = [&](bool Shrunk::*flag) {
    return static_cast<uint64_t>(std::count_if(all.begin(), all.end(), std::mem_fn(flag)));
  };
  std::vector<Shrunk> stepped;
  std::copy_if(all.begin(), all.end(), std::back_inserter(stepped), std::mem_fn(&Shrunk::by_steps));
  std::printf("all results: a median of %s steps, and nine in ten at most %s\n",
              std::to_string(quantile(all, &Shrunk::steps, 50)).c_str(),
              std::to_string(quantile(all, &Shrunk::steps, 90)).c_str());
  struct Goal {
    const char* name;
    uint64_t is, least, most;
  };
  const Goal goals[] = {
      {"results that replay, and pass without the mutant", count(&Shrunk::sound), all.size(),
       all.size()},
      {"results of shrinking by steps", count(&Shrunk::by_steps), complete ? 193U : 0U, all.size()},
      {"their steps, median", quantile(stepped, &Shrunk::steps, 50), 0, 16},
      {"their steps, nine in ten", quantile(stepped, &Shrunk::steps, 90), 0, 40},
      {"their CPU milliseconds, median", quantile(stepped, &Shrunk::cpu_ms, 50), 0, 2000},
  };
  bool all_met = true;
  for (const Goal& goal : goals) {
    const bool met = goal.least <= goal.is && goal.is <= goal.most;
    std::printf("%-50s %5s  (goal: %s to %s) %s\n", goal.name, std::to_string(goal.is).c_str(),
                std::to_string(goal.least).c_str(), std::to_string(goal.most).c_str(),
                met ? "met" : "NOT MET");
    all_met = all_met && met;
  }
  return all_met;
}

}  // namespace

bool judge_steps(const std::vector<Row>& rows, const Plan& plan) {
  PoolTasks tasks;
  tasks.count = static_cast<uint32_t>(rows.size());
  tasks.work = [&](uint32_t i) { return encoded(shrink_longest(rows[i], plan)); };
  WorkerLimits limits;
  limits.jobs = plan.jobs;
  limits.time = seconds(3600);
  std::vector<Shrunk> all;
  all.reserve(rows.size());
  for (const WorkResult& work : run_forked(tasks, limits)) {
    const Shrunk& shrunk = all.emplace_back(decoded(work));
    std::printf("%s  %s: %s\n", shrunk.sound ? "ok  " : "FAIL", rows[work.number].mutant.c_str(),
                shrunk.text.c_str());
  }
  return meets_goals(all, plan.only.empty());
}

}  // namespace ordain::bench
