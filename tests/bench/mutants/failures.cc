#include "tests/bench/mutants/failures.h"

#include <algorithm>
#include <cstdio>
#include <nlohmann/json.hpp>

#include "sim/explore/campaign/worker_pool.h"
#include "sim/explore/strategy/strategy.h"
#include "tests/support/paths.h"
#include "tests/support/process.h"

namespace ordain::bench {
namespace {

using nlohmann::json;

// So long that the shrinker's own budget ends its search. After --time alone it would get 5 s, and
// the sizes would depend on the machine's speed and load.
constexpr const char* kShrinkTime = "4m";

struct Order {
  std::string mutant, scenario, strategy;
  uint64_t first_seed = 1;
};

// Every pair of a mutant and a strategy, in the own scenario and in the swarm.
std::vector<Order> all_pairs(const std::vector<Row>& rows) {
  std::vector<Order> out;
  for (const Row& row : rows) {
    for (const StrategyEntry& strategy : strategies()) {
      out.push_back({row.mutant, row.scenario, strategy.name});
      if (!row.swarm.empty()) out.push_back({row.mutant, row.swarm, strategy.name});
    }
  }
  return out;
}

// Each pair once, then each under later seeds; of a smaller number every so-manieth.
std::vector<Order> orders_of(const std::vector<Row>& rows, uint64_t count) {
  const std::vector<Order> pairs = all_pairs(rows);
  std::vector<Order> out;
  for (uint64_t i = 0; i < count; ++i) {
    const uint64_t place = count < pairs.size() ? i * pairs.size() / count : i % pairs.size();
    out.push_back(pairs[place]);
    out.back().first_seed += i / pairs.size() * 1'000'000;
  }
  return out;
}

// The failures that the campaign reports, each with whether it replays: in this build, and in
// those of $ORDAIN_OTHER_BUILDS.
json failures_of(const Order& order, const Plan& plan) {
  const test::TemporaryFolder folder;
  const test::Finished fuzz =
      test::ordain({"fuzz", order.scenario, "--set", "/mutants=[\"" + order.mutant + "\"]",
                    "--strategy", order.strategy, "--seed", std::to_string(order.first_seed),
                    "--runs", std::to_string(plan.budget), "--time",
                    std::to_string(static_cast<uint64_t>(plan.seconds)) + "s", "--until-failure",
                    "--shrink-time", kShrinkTime, "--format", "json", "--out", folder.path("out")});
  json out = json::array();
  if (fuzz.status > 1) return json::array({{{"error", fuzz.err}}});
  json report = json::parse(fuzz.out);
  for (json& failure : report["failures"]) {
    const std::string repro = failure["repro"].is_string() ? failure["repro"] : json("");
    const test::Finished replay = test::ordain({"replay", repro, "--quiet"});
    if (replay.status != 0) failure["error"] = replay.out + replay.err;
    for (const std::string& other : test::other_builds()) {
      const test::Finished there = test::run_process({other, "replay", repro, "--quiet"}, {});
      if (there.status != 0) failure["error"] = other + ": " + there.out + there.err;
    }
    out.push_back(std::move(failure));
  }
  return out;
}

struct Tally {
  uint64_t campaigns = 0, failures = 0, replayed = 0;
  std::vector<uint64_t> faults, operations;

  void add(const Order& order, const json& found);
};

void Tally::add(const Order& order, const json& found) {
  campaigns += found.empty() ? 0 : 1;
  for (const json& failure : found) {
    ++failures;
    const std::string what = order.mutant + ", " + order.scenario + ", " + order.strategy +
                             ", from seed " + std::to_string(order.first_seed);
    if (failure.contains("error")) {
      std::printf("NOT REPLAYED: %s: %s\n", what.c_str(),
                  failure["error"].get<std::string>().c_str());
      continue;
    }
    ++replayed;
    if (failure.contains("part_of"))
      continue;  // a further violation of a run that has been counted
    const json& size = failure["shrunk"].is_null() ? failure["original"] : failure["shrunk"];
    faults.push_back(size["faults"]);
    operations.push_back(size["operations"]);
    if (faults.back() > 5 || operations.back() > 8) {
      std::printf("large: %llu faults, %llu operations: %s\n",
                  static_cast<unsigned long long>(faults.back()),
                  static_cast<unsigned long long>(operations.back()), what.c_str());
    }
  }
}

// The least value that so many in a hundred do not exceed.
uint64_t percentile(std::vector<uint64_t> values, size_t percent) {
  if (values.empty()) return 0;
  std::sort(values.begin(), values.end());
  return values[(values.size() * percent + 99) / 100 - 1];
}

bool report(const Tally& tally) {
  struct Goal {
    const char* name;
    uint64_t is, most;
  };
  const Goal goals[] = {
      {"failures that do not replay from their files", tally.failures - tally.replayed, 0},
      {"faults, median", percentile(tally.faults, 50), 2},
      {"operations, median", percentile(tally.operations, 50), 3},
      {"faults, nine in ten", percentile(tally.faults, 90), 5},
      {"operations, nine in ten", percentile(tally.operations, 90), 8},
  };
  std::printf("%llu failures of %llu campaigns, of which %llu replay from their files\n",
              static_cast<unsigned long long>(tally.failures),
              static_cast<unsigned long long>(tally.campaigns),
              static_cast<unsigned long long>(tally.replayed));
  constexpr uint64_t kEnough = 100;  // of fewer, one long story is a tenth already
  bool met = tally.failures > 0 && tally.replayed == tally.failures;
  for (const Goal& goal : goals) {
    std::printf(
        "%-46s %3llu, at most %llu: %s\n", goal.name, static_cast<unsigned long long>(goal.is),
        static_cast<unsigned long long>(goal.most), goal.is <= goal.most ? "met" : "NOT MET");
    met = met && (goal.is <= goal.most || tally.failures < kEnough);
  }
  return met;
}

}  // namespace

bool judge_failures(const std::vector<Row>& rows, const Plan& plan) {
  const std::vector<Order> orders = orders_of(rows, plan.failures);
  PoolTasks tasks;
  tasks.count = static_cast<uint32_t>(orders.size());
  tasks.work = [&](uint32_t i) { return failures_of(orders[i], plan).dump(); };
  tasks.progress = [&, told = 0u](uint32_t done) mutable {
    if (done < told + 50) return;
    told = done;
    std::fprintf(stderr, "%u of %u campaigns\n", done, tasks.count);
  };
  WorkerLimits limits;
  limits.jobs = plan.jobs;
  limits.time = seconds(600);
  Tally tally;
  for (const WorkResult& result : run_forked(tasks, limits)) {
    const bool answered = result.end == WorkResult::End::answered;
    tally.add(orders[result.number],
              answered ? json::parse(result.answer) : json::array({{{"error", result.answer}}}));
  }
  return report(tally);
}

}  // namespace ordain::bench
