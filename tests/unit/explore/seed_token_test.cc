#include "sim/explore/campaign/seed_token.h"

#include <gtest/gtest.h>

#include "protocols/builtin.h"
#include "sim/base/error.h"
#include "sim/explore/campaign/campaign.h"
#include "sim/explore/campaign/lost_run.h"
#include "sim/explore/campaign/watched_run.h"
#include "sim/scenario/prepared_run.h"
#include "tests/unit/explore/rogue_protocol.h"

namespace ordain {
namespace {

Scenario token_scenario(const std::vector<std::string>& settings = {}) {
  return load_scenario(R"({"name": "t", "protocol": "raft", "nodes": 3, "duration": "800ms",
      "liveness": false, "clients": {"count": 2, "workload": "kv", "operations": 40},
      "swarm": {"loss": ["1%", "5%"], "config": {"/nodes": [3, 4]}, "faults": [
        {"every": ["200ms", "1s"], "crash": "any", "for": ["10ms", "50ms"]},
        {"every": ["100ms", "1s"], "partition": "random", "for": ["10ms", "100ms"]}]}})",
                       "t.json", builtin_registry(), settings);
}

std::string refusal_of_token(const std::string& text, const Scenario& scenario) {
  try {
    const TokenRun run(scenario, builtin_registry(), read_seed_token(text));
  } catch (const InputError& error) {
    return error.problems().front().message;
  }
  return "";
}

TEST(SeedToken, RepeatsTheRunsOfEveryStrategyAfterItHasLearned) {
  const Scenario scenario = token_scenario();
  for (const StrategyEntry& entry : strategies()) {
    const auto strategy = entry.make();
    for (uint64_t index = 0; index < 9; ++index) {
      RunOrder order{scenario, builtin_registry(), *strategy, index, index + 1};
      order.entry = &entry;
      const std::string token = token_of_run(order, {});
      const WatchedRun found = run_watched(order, {});
      strategy->learn(found.summary.learned);
      const TokenRun again(scenario, builtin_registry(), read_seed_token(token));
      EXPECT_EQ(prepare_run(again.scenario(), builtin_registry()).run().digest, found.result.digest)
          << entry.name << " " << token;
      EXPECT_TRUE(&entry != strategies().data() || token.size() <= 40) << token;
    }
  }
}

TEST(SeedToken, IsRefusedWithTheReason) {
  const Scenario scenario = token_scenario({R"(/mutants=["rf.no_uptodate"])"});
  const std::string token = SeedToken{37, scenario_mark(scenario), strategies().data(), "1"}.text();
  EXPECT_EQ(refusal_of_token(token, token_scenario({"/about=fixed", "/seed=9"})), "");
  EXPECT_TRUE(refusal_of_token(token, token_scenario({"/nodes=5"})).ends_with("another scenario"));
  EXPECT_NE(refusal_of_token("37-h0zzzymk", scenario).find("from engine 0.7,"), std::string::npos);
  for (size_t at = 0; at < token.size(); ++at) {
    std::string typed = token;
    typed[at] = typed[at] == '2' ? '3' : '2';
    for (const std::string& text : {typed, token.substr(0, at)}) {
      EXPECT_TRUE(refusal_of_token(text, scenario).ends_with("mistyped or incomplete")) << text;
    }
  }
}

TEST(SeedToken, IgnoresOnlyTheFormattingThatHasNoEffect) {
  const auto mark_with = [](const std::string& setting) {
    return scenario_mark(token_scenario({setting}));
  };
  const uint64_t mark = scenario_mark(token_scenario());
  for (const char* same : {"/duration=0.8s", R"(/swarm/loss=[1e-2, "1/20"])",
                           R"(/clients={"operations": 40.0, "workload": "kv", "count": 2})"}) {
    EXPECT_EQ(mark_with(same), mark) << same;
  }
  for (const char* other : {"/duration=801ms", "/swarm/loss/0=2%", "/clients/count=1"}) {
    EXPECT_NE(mark_with(other), mark) << other;
  }
  EXPECT_NE(mark_with(R"(/swarm/config={"/nodes": [3, 4], "/clients/count": [2, 3]})"),
            mark_with(R"(/swarm/config={"/clients/count": [2, 3], "/nodes": [3, 4]})"));
}

TEST(SeedToken, RepeatsACrashInAWorker) {
  const Scenario scenario = test::rogue_scenario("lose_process");
  CampaignOptions options;
  options.strategy = "pos";
  options.runs = 12;
  options.workers.time = seconds(7);
  const CampaignOutcome outcome = run_campaign({{scenario, ""}}, test::rogue_registry(), options);
  const RunSummary& first = outcome.scenarios.at(0).failures.at(0).first;
  const SeedToken token = read_seed_token(first.token);
  const WorkerLimits limits = token.limits.value_or(WorkerLimits{});
  EXPECT_EQ(limits.time, seconds(7));
  const TokenRun run(scenario, test::rogue_registry(), token);
  const RunSummary again = rerun_lost(run.order(), limits, {}).value_or(RunSummary{});
  EXPECT_TRUE(is_lost(again));
  EXPECT_EQ(again.answered, first.answered);
}

}  // namespace
}  // namespace ordain
