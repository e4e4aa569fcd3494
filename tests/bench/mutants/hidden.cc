#include "tests/bench/mutants/hidden.h"

#include <algorithm>
#include <cstdio>
#include <filesystem>
#include <map>
#include <optional>

#include "protocols/builtin.h"
#include "sim/base/text.h"
#include "sim/explore/campaign/wire.h"
#include "sim/explore/campaign/worker_pool.h"
#include "sim/explore/shrink/shrink.h"
#include "sim/scenario/swarm_ranges.h"
#include "sim/scenario/without_mutants.h"
#include "tests/support/hidden_mutant.h"
#include "tests/support/paths.h"
#include "tools/cli/scenario_files.h"

namespace ordain::bench {
namespace {

constexpr uint64_t kSwarmSeeds = 20;  // for each failure; then the mutant's own scenario is used

// The failure to take: the mutant's `nth`, counted from 0.
struct Pick {
  const Row* row = nullptr;
  uint64_t nth = 0;
  bool from_swarm = false;
};

bool is_goal(const std::string& name) {
  for (const Protocol& protocol : builtin_registry().protocols()) {
    for (const PropertyEntry& property : protocol.properties) {
      if (property.name == name && property.kind == PropertyKind::eventually) return true;
    }
  }
  return false;
}

// Returns the first mutant of each family, then the second of each, and so on.
std::vector<const Row*> by_turns(const std::vector<Row>& rows, bool liveness) {
  std::map<std::filesystem::path, size_t> taken;
  std::multimap<size_t, const Row*> turns;
  for (const Row& row : rows) {
    if (is_goal(row.property) != liveness) continue;
    turns.emplace(taken[std::filesystem::path(row.scenario).parent_path()]++, &row);
  }
  std::vector<const Row*> out;
  out.reserve(turns.size());
  for (const auto& [turn, row] : turns) out.push_back(row);
  return out;
}

std::vector<Pick> picks_of(const std::vector<Row>& rows, uint64_t count) {
  const std::vector<const Row*> kinds[] = {by_turns(rows, false), by_turns(rows, true)};
  size_t taken[] = {0, 0};
  std::vector<Pick> out;
  out.reserve(count);
  for (uint64_t i = 0; i < count; ++i) {
    const size_t kind = kinds[0].empty() || (i % 4 == 0 && !kinds[1].empty()) ? 1 : 0;
    const size_t place = taken[kind]++, size = kinds[kind].size();
    out.push_back({kinds[kind][place % size], place / size, i % 3 == 2});
  }
  return out;
}

struct Failure {
  Scenario scenario;  // as its seed draws it, with the mutant named
  RunResult result;
};

std::optional<Failure> nth_failure(const std::string& file, const Pick& pick, uint64_t seeds) {
  const Registry& registry = builtin_registry();
  const Scenario given =
      cli::load_scenario_file(file, {parse_settings({"/mutants=[\"" + pick.row->mutant + "\"]"})});
  for (uint64_t seed = 1, found = 0; seed <= seeds; ++seed) {
    Scenario drawn = draw_ranges(given, registry, seed).value_or(given);
    drawn.seed = seed;
    RunResult result = run(make_run_spec(drawn, registry), seed);
    if (result.violations.empty() || found++ < pick.nth) continue;
    return Failure{std::move(drawn), std::move(result)};
  }
  return std::nullopt;
}

std::string verdict_of(const Scenario& scenario) {
  const RunResult result = run(make_run_spec(scenario, builtin_registry()), scenario.seed);
  return result.violations.empty() ? std::string(enum_name(result.verdict))
                                   : "violates " + result.violations.front().property;
}

std::string size_text(const StorySize& size) {
  return std::to_string(size.events) + "/" + std::to_string(size.faults) + "/" +
         std::to_string(size.operations) + "/" + std::to_string(size.nodes);
}

struct Result {
  std::string text;
  bool passes = false;
  bool liveness = false;
  StorySize size{};
};

Result shrink_hidden(const Pick& pick, const Plan& plan) {
  const Row& row = *pick.row;
  std::optional<Failure> failure;
  if (pick.from_swarm && !row.swarm.empty()) {
    failure = nth_failure(row.swarm, pick, kSwarmSeeds * (pick.nth + 1));
  }
  if (!failure) failure = nth_failure(test::source_dir() + "/" + row.scenario, pick, plan.budget);
  if (!failure) return {"no seed within the budget fails"};

  const Registry hidden = test::with_hidden_mutant(builtin_registry(), row.mutant);
  Value tree = failure->scenario.tree;
  tree.erase("mutants");
  Scenario failing = read_scenario(std::move(tree), failure->scenario.source, hidden);
  failing.seed = failure->scenario.seed;
  if (run(make_run_spec(failing, hidden), failing.seed).digest != failure->result.digest) {
    return {"hiding the mutant changes the run"};
  }
  ShrinkOptions options;
  options.max_replays = plan.replays;
  options.time = seconds(3600);  // the budget is in replays
  const ShrinkOutcome outcome = shrink(failing, hidden, options);
  if (!outcome.recurs) return {"the failure does not recur: " + outcome.found};

  const std::string verdict =
      verdict_of(read_scenario(outcome.scenario, failing.source, builtin_registry()));
  std::string text = failing.name + ", seed " + std::to_string(failing.seed) + ", " +
                     outcome.violation.property + ": " + size_text(outcome.original) + " -> " +
                     size_text(outcome.shrunk) + " in " + std::to_string(outcome.replays) +
                     " replays; without the mutant: " + verdict;
  if (verdict != "pass") {
    Value shrunk = outcome.scenario;
    for (const char* key : {"$schema", "about", "expect", "repro"}) shrunk.erase(key);
    text += " (the original: " + verdict_of(without_mutants(failure->scenario)) + ")\n      " +
            write_value_inline(shrunk);
  }
  return {text, verdict == "pass", is_goal(outcome.violation.property), outcome.shrunk};
}

std::string to_bytes(const Result& result) {
  WireWriter out;
  out.text(result.text);
  out.number(result.passes ? 1 : 0);
  out.number(result.liveness ? 1 : 0);
  const StorySize& size = result.size;
  for (const uint64_t n : {size.events, size.faults, size.operations, size.nodes}) out.number(n);
  return out.take();
}

Result from_worker(const WorkResult& work) {
  if (work.end != WorkResult::End::answered) return {work.answer};
  WireReader in(work.answer);
  Result out{in.text()};
  out.passes = in.number() != 0;
  out.liveness = in.number() != 0;
  out.size = {in.number(), in.number(), in.number(), in.number()};
  return out;
}

uint64_t median_of(std::vector<StorySize> sizes, uint64_t StorySize::*part) {
  std::sort(sizes.begin(), sizes.end(),
            [&](const StorySize& a, const StorySize& b) { return a.*part < b.*part; });
  return sizes[sizes.size() / 2].*part;
}

}  // namespace

bool judge_hidden(const std::vector<Row>& rows, const Plan& plan) {
  const std::vector<Pick> picks = picks_of(rows, plan.hidden);
  PoolTasks tasks;
  tasks.count = static_cast<uint32_t>(picks.size());
  tasks.work = [&](uint32_t i) { return to_bytes(shrink_hidden(picks[i], plan)); };
  WorkerLimits limits;
  limits.jobs = plan.jobs;
  limits.time = seconds(3600);
  size_t passed = 0, liveness = 0;
  std::vector<StorySize> sizes;
  sizes.reserve(picks.size());
  for (const WorkResult& work : run_forked(tasks, limits)) {
    const Result result = from_worker(work);
    std::printf("%s  %s: %s\n", result.passes ? "ok  " : "FAIL",
                picks[work.number].row->mutant.c_str(), result.text.c_str());
    passed += result.passes ? 1 : 0;
    liveness += result.liveness ? 1 : 0;
    sizes.push_back(result.size);
  }
  const StorySize median{median_of(sizes, &StorySize::events), median_of(sizes, &StorySize::faults),
                         median_of(sizes, &StorySize::operations),
                         median_of(sizes, &StorySize::nodes)};
  std::printf("%zu of %zu shrunk failures pass without the mutant; %zu are liveness failures\n",
              passed, picks.size(), liveness);
  std::printf("median events/faults/operations/nodes: %s\n", size_text(median).c_str());
  const bool small = plan.median_events == 0 || median.events <= plan.median_events;
  if (!small) std::printf("the median exceeds --median-events\n");
  return passed == picks.size() && small && (liveness >= picks.size() / 5 || !plan.only.empty());
}

}  // namespace ordain::bench
