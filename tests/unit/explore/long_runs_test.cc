// A long setting adds no operations, and a run that takes too long is not taken for a hang.
#include <gtest/gtest.h>
#include <unistd.h>

#include "protocols/builtin.h"
#include "sim/explore/campaign/campaign.h"
#include "sim/explore/campaign/conclude.h"
#include "sim/explore/campaign/execute.h"
#include "sim/explore/campaign/lost_run.h"
#include "sim/scenario/prepared_run.h"
#include "sim/scenario/repro.h"
#include "tests/support/growing_ledger.h"
#include "tests/unit/explore/rogue_protocol.h"

namespace ordain {
namespace {

using test::ledger_registry;
using test::ledger_scenario;

ScenarioOutcome fuzz_ledger(const Scenario& scenario, CampaignOptions options) {
  options.until_failure = true;
  return run_campaign({{scenario, "ledger.json"}}, ledger_registry(), options).scenarios.at(0);
}

TEST(LongRuns, AGrowingStatePassesWithNoMoreOperations) {
  CampaignOptions options;
  options.runs = 500;
  const ScenarioOutcome outcome = fuzz_ledger(ledger_scenario("120s"), options);
  EXPECT_TRUE(conclude(outcome).passed()) << conclude(outcome).summary;
  EXPECT_EQ(outcome.runs, 500U);
  // In the usual 10 s, three clients that think for 200 ms invoke at most 150 operations.
  EXPECT_LE(outcome.evidence.invoked, 500U * 150);
}

TEST(LongRuns, PausedClientsStillExposeABugBehindTheSetting) {
  CampaignOptions options;
  options.runs = 50;
  const auto outcome = fuzz_ledger(ledger_scenario("120s", {"/config/forgets=true"}), options);
  ASSERT_EQ(outcome.failures.size(), 1U);
  EXPECT_EQ(outcome.failures[0].violation.property, "booked_once");
}

TEST(LongRuns, ASlowRunIsUndecidedAndNamesItsCause) {
  const Scenario unpaced = ledger_scenario("120s", {R"(/swarm/without=["pauses"])"});
  CampaignOptions options;
  options.strategy = "random";
  options.runs = 1;
  options.workers.time = milliseconds(10);
  while (prepare_run(unpaced, ledger_registry(), options.first_seed).spec.duration < seconds(1000))
    ++options.first_seed;
  const Conclusion conclusion = conclude(fuzz_ledger(unpaced, options));
  ASSERT_EQ(conclusion.status(), api::Status::undecided);
  const std::string& reason = conclusion.reasons.front().text;
  for (const char* part : {"/duration is 2000s", "/config/retention (120s)", " operation"})
    EXPECT_NE(reason.find(part), std::string::npos) << reason;
}

TEST(LongRuns, SleepingInEveryStepIsNoHang) {
  CampaignOptions options;
  options.runs = 1;
  options.workers.time = milliseconds(200);
  const RunWatch nap{.before_step = [](const World&) { usleep(100'000); }};
  options.first_run = &nap;
  EXPECT_EQ(conclude(fuzz_ledger(ledger_scenario("1s"), options)).status(), api::Status::undecided);
}

TEST(LongRuns, TheLimitOfAHandlerGrowsWithTheData) {
  const Registry& registry = builtin_registry();
  const auto limit_for = [&](const std::string& keys) {
    const std::string text = R"({"protocol": "placement", "nodes": 100,
        "config": {"methods": ["rendezvous"], "keys": )" +
                             keys + "}}";
    return prepare_run(load_scenario(text, "", registry), registry, 1).spec.limits.handler_time;
  };
  EXPECT_EQ(limit_for("100").ns, kHandlerTime.ns);
  EXPECT_GT(limit_for("1000000").ns, seconds(60).ns);
}

CampaignOptions from_a_hanging_seed() {
  CampaignOptions out;
  out.strategy = "random";
  out.runs = 2;
  out.workers.jobs = 2;
  while (test::rogue_seeds("hang", out.first_seed, 2) != std::vector{out.first_seed})
    ++out.first_seed;
  return out;
}

TEST(LongRuns, TheReproOfAHandlerThatHangsReplays) {
  const Registry& registry = test::rogue_registry();
  const Scenario scenario = test::rogue_scenario("hang", "40ms");
  const CampaignOptions options = from_a_hanging_seed();
  const ScenarioOutcome outcome = run_campaign({{scenario, ""}}, registry, options).scenarios.at(0);
  const Scenario saved = read_scenario(
      make_campaign_repro(scenario, registry, outcome.failures.at(0).first, 0, options.workers), "",
      registry);
  EXPECT_EQ(replay_lost(saved, registry, read_repro(saved)).value_or(Violation{}).property,
            kNoHang);
}

// Runs that have begun get a second more, which is less than the handler's limit.
TEST(LongRuns, TheTimeLimitWaitsForAHandlerThatHangs) {
  CampaignOptions options = from_a_hanging_seed();
  options.time = milliseconds(200);
  const Scenario scenario = test::rogue_scenario("hang", "1400ms");
  const ScenarioOutcome outcome =
      run_campaign({{scenario, ""}}, test::rogue_registry(), options).scenarios.at(0);
  ASSERT_EQ(outcome.failures.size(), 1U);
  EXPECT_EQ(outcome.failures[0].violation.property, kNoHang);
}

TEST(LongRuns, TheFinishedRunsDecideAtTheTimeLimit) {
  CampaignOptions options = from_a_hanging_seed();
  options.time = seconds(1);
  const RunWatch nap{.before_step = [](const World&) { sleep(1); }};
  options.first_run = &nap;
  const CampaignOutcome outcome =
      run_campaign({{test::rogue_scenario("nothing"), ""}}, test::rogue_registry(), options);
  EXPECT_TRUE(conclude(outcome).passed()) << conclude(outcome).summary;
  EXPECT_EQ(outcome.scenarios[0].unfinished_seeds, std::vector{std::to_string(options.first_seed)});
}

}  // namespace
}  // namespace ordain
