// The default swarm and the grace period follow the timers that a protocol sets.
#include <gtest/gtest.h>

#include <atomic>
#include <cstdlib>
#include <set>

#include "protocols/builtin.h"
#include "sim/check/hears.h"
#include "sim/core/context.h"
#include "sim/scenario/add_nodes.h"
#include "sim/scenario/prepared_run.h"
#include "sim/scenario/swarm/default_swarm.h"

namespace ordain::time_scales_test {
namespace {

struct Beat {};
struct Suspected {};
struct Rested {};
BOOST_DESCRIBE_STRUCT(Beat, (), ())
BOOST_DESCRIBE_STRUCT(Suspected, (), ())
BOOST_DESCRIBE_STRUCT(Rested, (), ())
BOOST_DEFINE_ENUM_CLASS(DetectorTimer, tick, rest)

struct DetectorConfig {
  Duration tick = milliseconds(100);
  uint32_t timeout_ticks = 3;
  Duration rest{};  // after a restart
  void (*at_restart)() = [] {};
};

// A failure detector that has no timer for its timeout.
struct Detector {
  using Ctx = Context<Detector>;
  using Config = DetectorConfig;
  using Messages = std::variant<Beat>;
  using Timer = DetectorTimer;

  uint32_t silence = 0;
  bool restarted = false;

  Detector(const Config& /*config*/, NodeId /*self*/) {}
  static Detector recover(const Config& config, NodeId self, const Durable& /*disk*/) {
    config.at_restart();
    Detector out(config, self);
    out.restarted = true;
    return out;
  }
  void on_start(Ctx& ctx) const {
    ctx.set_timer(Timer::tick, ctx.config().tick);
    if (restarted) ctx.set_timer(Timer::rest, ctx.config().rest);
  }
  void on_timer(Timer timer, Ctx& ctx) {
    if (timer == Timer::rest) return ctx.fact(Rested{});
    if (++silence == ctx.config().timeout_ticks) ctx.fact(Suspected{});
    ctx.broadcast(Beat{});
    ctx.set_timer(Timer::tick, ctx.config().tick);
  }
  void on(const Beat& /*beat*/, NodeId /*from*/, Ctx& /*ctx*/) { silence = 0; }
  BOOST_DESCRIBE_CLASS(Detector, (), (silence, restarted), (), ())
};

struct RestEnds : Hears<RestEnds, Rested> {
  static constexpr PropertyText kText{"rest_ends", "", PropertyKind::eventually};
  void on(const Rested& /*fact*/, const FactEvent& /*at*/, Report& /*report*/) { ended = true; }
  std::string pending() const override { return ended ? "" : "no server has rested"; }
  bool ended = false;
};

Registry detectors(const DetectorConfig& config, bool synchronous = false) {
  Protocol protocol;
  protocol.name = "detector";
  protocol.facts = fact_types<Suspected, Rested>();
  protocol.properties = {{"rest_ends", "", PropertyKind::eventually,
                          [](const ClusterPlan&) { return std::make_unique<RestEnds>(); }}};
  protocol.assumes_synchrony = [=](const ClusterPlan&) { return synchronous; };
  protocol.build = [=](const ClusterPlan& plan) {
    std::vector<std::unique_ptr<NodeTable>> tables;
    add_nodes<Detector>(config, plan.servers, tables);
    return tables;
  };
  Registry out;
  out.add(protocol);
  return out;
}

Scenario load(const std::string& protocol, const std::string& keys,
              const Registry& registry = builtin_registry()) {
  return load_scenario(
      R"({"name": "t", "nodes": 3, "protocol": ")" + protocol + "\", " + keys + "}", "t.json",
      registry);
}

std::string swarm() { return R"("swarm": "default")"; }
std::string slow_raft() { return swarm() + R"(, "config": {"election_timeout": ["8s", "12s"]})"; }

std::string text_at(const Scenario& scenario, const char* pointer) {
  const Value* value = scenario.tree.at_pointer(pointer);
  return value == nullptr ? "" : value->text;
}

TEST(TimeScales, UsualTimeoutsKeepTheUsualTimes) {
  for (const char* protocol : {"raft", "paxos", "cas_paxos", "three_phase_commit", "mapreduce"}) {
    const Scenario scenario = load(protocol, swarm());
    EXPECT_EQ(text_at(scenario, "/duration"), "") << protocol;
    EXPECT_EQ(text_at(scenario, "/swarm/delay/1"), "40ms") << protocol;
    EXPECT_EQ(scenario.tree.at_pointer("/swarm/config/time scale"), nullptr) << protocol;
  }
}

TEST(TimeScales, TheTreeHoldsTheScaledTimes) {
  const Scenario slow = load("raft", slow_raft());
  EXPECT_EQ(slow.duration, seconds(500));
  EXPECT_EQ(slow.liveness.bound, seconds(500));
  EXPECT_EQ(text_at(slow, "/clients/timeout"), "15s");
  EXPECT_EQ(text_at(slow, "/swarm/faults/0/for/1"), "100s");
  EXPECT_EQ(text_at(slow, "/swarm/delay/1"), "40ms");  // it outlasts healing
  const Scenario fast = load("raft", swarm() + R"(, "network": {"delay": "1ms"},
      "config": {"election_timeout": ["15ms", "30ms"], "heartbeat": "5ms"})");
  EXPECT_EQ(fast.duration, seconds(1));
  EXPECT_EQ(text_at(fast, "/swarm/disk_latency/1"), "1ms");
}

TEST(TimeScales, TheScenariosOwnTimesStay) {
  const Scenario own = load("raft", slow_raft() + R"(, "duration": "300s",
      "clients": {"timeout": "2s"}, "liveness": {"bound": "20m"})");
  EXPECT_EQ(own.duration, seconds(300));
  EXPECT_EQ(own.liveness.grace, Duration{});
  EXPECT_EQ(text_at(own, "/clients/timeout"), "2s");
  EXPECT_EQ(text_at(own, "/clients/think/1"), "7.5s");
}

TEST(TimeScales, ATimeoutMayBeCountedInTicks) {
  EXPECT_EQ(load("detector", swarm(), detectors({})).duration, seconds(10));
  EXPECT_EQ(load("detector", swarm(), detectors({.timeout_ticks = 100})).duration, seconds(500));
}

TEST(TimeScales, SomeRunsFollowASlowTimerThatOnlyAFaultSets) {
  const Registry registry = detectors({.rest = seconds(30)});
  const Scenario scenario = load("detector", swarm(), registry);
  std::set<std::pair<Duration, Duration>> drawn;
  for (uint64_t seed = 1; seed <= 20; ++seed) {
    const RunSpec spec = prepare_run(scenario, registry, seed).spec;
    drawn.emplace(spec.duration, spec.swarm.rules.front().for_high);
  }
  EXPECT_TRUE(drawn.contains({seconds(10), seconds(2)}));
  EXPECT_TRUE(drawn.contains({seconds(500), seconds(100)}));
}

TEST(TimeScales, SomeRunsFollowASettingThatOutlastsTheMeasurement) {
  const Scenario scenario = load("mapreduce", swarm() + R"(, "config": {"lost_after": "2m"})");
  EXPECT_EQ(text_at(scenario, "/swarm/config/time scale/any/0/~1duration"), "2000s");
  EXPECT_EQ(scenario.liveness.grace, kMaxDuration);
}

TEST(TimeScales, SynchronousRoundsGetNoLongerDelays) {
  const Scenario scenario = load("detector", swarm(), detectors({.tick = milliseconds(25)}, true));
  EXPECT_EQ(text_at(scenario, "/swarm/delay/1"), "10ms");
  for (const FaultRule& rule : scenario.swarm.rules) {
    const std::string_view name = rule.action.text().name;
    EXPECT_TRUE(name == "crash" || name == "partition") << name;
  }
}

TEST(TimeScales, LoadingSurvivesACrashOrAHang) {
  const auto spin = +[] {
    for (std::atomic<bool> forever = true; forever;) {
    }
  };
  for (const auto failure : {+[] { std::abort(); }, +[] { std::exit(0); }, spin}) {
    const Registry registry = detectors({.timeout_ticks = 100, .at_restart = failure});
    EXPECT_EQ(load("detector", swarm(), registry).duration, seconds(500));
  }
}

TEST(TimeScales, TheGracePeriodOutlastsARunningTimer) {
  const auto outcome = [](Duration rest, const std::string& keys) {
    const Registry registry = detectors({.tick = seconds(2), .rest = rest});
    const std::string faults = R"("faults": [{"at": "1s", "crash": "all", "for": "1s"}])";
    return prepare_run(load("detector", faults + keys, registry), registry, 1)
        .run()
        .liveness.outcome;
  };
  EXPECT_EQ(outcome(seconds(300), ""), LivenessOutcome::late);
  EXPECT_EQ(outcome(seconds(3000), ""), LivenessOutcome::never);
  EXPECT_EQ(outcome(seconds(300), R"(, "liveness": {"grace": "80s"})"), LivenessOutcome::never);
}

}  // namespace
}  // namespace ordain::time_scales_test
