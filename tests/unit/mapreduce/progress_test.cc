// The liveness goals of MapReduce and RDD, on whole runs: a slow job is undecided, a hang or a
// livelock is a violation, and a node with a damaged disk halts.
#include <gtest/gtest.h>

#include <algorithm>

#include "protocols/builtin.h"
#include "protocols/mapreduce/files/damage.h"
#include "protocols/mapreduce/messages.h"
#include "protocols/rdd/messages.h"
#include "sim/world/world.h"
#include "tests/support/scenarios.h"

namespace ordain::mapreduce {
namespace {

using Settings = std::vector<std::string>;

RunResult run_job(const std::string& name, const Settings& settings, uint64_t seed = 1) {
  RunOptions options;
  options.record_trace = true;
  const Scenario scenario = test::load(test::scenario_path(name), settings);
  return run(make_run_spec(scenario, builtin_registry()), seed, options);
}

void expect_slow(const std::string& name, const Settings& settings) {
  Settings without_grace = settings;
  without_grace.emplace_back("/liveness/grace=0s");
  const RunResult result = run_job(name, without_grace);
  EXPECT_EQ(result.verdict, Verdict::undecided) << name << ' ' << settings.front();
  EXPECT_NE(result.undecided.find("still making progress"), std::string::npos);
  EXPECT_NE(run_job(name, settings).verdict, Verdict::violation) << name << ' ' << settings.front();
}

RunResult run_livelock(const std::string& name) {
  return run_job(name, {"/config/ping=40ms", "/config/lost_after=41ms", "/nodes=3", "/duration=2s",
                        R"(/network={"delay": {"uniform": ["1ms", "70ms"]}})"});
}

TEST(JobProgress, ManyShortTasksThatOutlastTheRunAreUndecided) {
  expect_slow("mapreduce/word_count", {"/config/text/lines=20000"});
  expect_slow("rdd/word_count", {"/config/text/lines=20000"});
}

TEST(JobProgress, OneLongTaskIsUndecided) {
  expect_slow("mapreduce/word_count", {"/config/map_speed=1"});
  expect_slow("mapreduce/word_count", {"/config/reduce_speed=1"});
  expect_slow("rdd/word_count", {"/config/parse_speed=1"});
  expect_slow("rdd/word_count", {R"(/machines={"speed": "1/100000"})"});
}

TEST(JobProgress, ALongReadFromDiskIsUndecided) {
  for (const char* name : {"mapreduce/word_count", "rdd/word_count"}) {
    expect_slow(name, {R"(/disk={"throughput": 1000})", "/config/text/lines=20000",
                       "/config/block=1000000"});
  }
}

TEST(JobProgress, ALongReadOfAPersistedPartitionDoesNotTimeOut) {
  const RunResult result = run_job(
      "rdd/word_count",
      {R"json(/config={"program": ["a = text().persist(disk)", "a.count()", "a.count()"]})json",
       R"(/disk={"throughput": 200})", "/duration=60s"});
  EXPECT_EQ(result.verdict, Verdict::pass);
  EXPECT_EQ(result.probes.at("fetch_failed"), 0u);
}

TEST(JobProgress, TasksThatRestartForEverAreAViolation) {
  EXPECT_EQ(run_livelock("mapreduce/word_count").verdict, Verdict::violation);
  EXPECT_EQ(run_livelock("rdd/word_count").verdict, Verdict::violation);
}

// Runs a job whose handlers omit some effects, as if a statement were missing.
Verdict verdict_without(const std::string& name, bool (*is_omitted)(const Effect&)) {
  struct Omitter : StepObserver {
    bool (*matches)(const Effect&) = nullptr;
    void on_step(World& /*world*/, const HandlerStep& step) override {
      // NOLINTNEXTLINE(cppcoreguidelines-pro-type-const-cast): the world's list is not const
      std::erase_if(const_cast<EffectList*>(step.effects)->effects, matches);
    }
  } omitter;
  omitter.matches = is_omitted;
  const Scenario scenario = test::load(test::scenario_path(name));
  return run(make_run_spec(scenario, builtin_registry()), 1, {.steps = &omitter}).verdict;
}

TEST(JobProgress, RequestsThatAreServedForEverAreAViolation) {
  const auto is_data = [](const Effect& effect) {
    return effect.payload.is<Pieces>() || effect.payload.is<rdd::FetchedBlocks>();
  };
  EXPECT_EQ(verdict_without("mapreduce/word_count", is_data), Verdict::violation);
  EXPECT_EQ(verdict_without("rdd/word_count", is_data), Verdict::violation);
}

TEST(JobProgress, TasksThatReportComputingWithoutAProcessorAreAViolation) {
  const auto is_work = [](const Effect& effect) { return effect.kind == EffectKind::work; };
  EXPECT_EQ(verdict_without("mapreduce/word_count", is_work), Verdict::violation);
  EXPECT_EQ(verdict_without("rdd/word_count", is_work), Verdict::violation);
}

TEST(JobProgress, AHangAndALivelockHaveDifferentFingerprints) {
  const RunResult hang = run_job("mutants/mapreduce/map_output_lost", {});
  const RunResult livelock = run_livelock("mapreduce/word_count");
  ASSERT_EQ(hang.violations.size(), 1u);
  ASSERT_EQ(livelock.violations.size(), 1u);
  EXPECT_EQ(hang.violations[0].property, livelock.violations[0].property);
  EXPECT_NE(hang.violations[0].fingerprint, livelock.violations[0].fingerprint);
}

TEST(DamagedDisks, AnyNodeHaltsAndTheJobEndsIfItCanDoWithoutThatNode) {
  const auto is_halt = [](const TraceEvent& event) {
    return event.kind == EventKind::fact && event.fact.is<Halted>();
  };
  for (const char* name : {"mapreduce/word_count", "rdd/word_count"}) {
    for (const std::string node : {"n1", "n3"}) {
      const std::string crash = R"(/faults=[{"at": "600ms", "for": "10ms", "crash": ")" + node;
      const Settings rot{crash + R"("}])", R"(/disk={"bit_rot": "100%"})"};
      const Settings wipe{crash + R"("}, {"at": "605ms", "wipe": "crashed"}])",
                          "/config/identity=true"};
      for (const Settings& settings : {rot, wipe}) {
        const RunResult result = run_job(name, settings);
        EXPECT_EQ(result.verdict, Verdict::pass) << name << ' ' << settings.front();
        EXPECT_TRUE(std::any_of(result.trace.begin(), result.trace.end(), is_halt));
        EXPECT_EQ(result.outputs.empty(), node == "n1");
      }
    }
  }
}

}  // namespace
}  // namespace ordain::mapreduce
