// The fault `kill`: the process stops, and its machine keeps running.
#include <gtest/gtest.h>

#include "sim/core/file_changes.h"
#include "tests/support/lab.h"

namespace ordain {
namespace {

using test::action_on;
using test::events_of;
using test::LabSpec;
using test::Poke;
using test::Puppet;
using test::rule_at;
using test::run_lab;
using Area = Puppet::Area;
using Numbers = std::vector<uint64_t>;

constexpr NodeId kN0(0), kN1(1);

FaultRule kill_at(int64_t at, int64_t lasts = 0, std::vector<NodeId> nodes = {kN0}) {
  const faults::Kill kill{action_on<faults::Crash>(std::move(nodes))};
  return rule_at(milliseconds(at), kill, milliseconds(lasts));
}

FaultRule crash_at(int64_t at, int64_t lasts = 0) {
  return rule_at(milliseconds(at), action_on<faults::Crash>({kN0}), milliseconds(lasts));
}

// Writes take 10 ms. n0 begins with a forced write, a reply that waits for it, and an unforced one.
LabSpec writing_lab(std::vector<FaultRule> faults) {
  LabSpec lab = test::quiet_lab(2);
  lab.world.disk.latency = Distribution::constant(milliseconds(10));
  lab.world.faults = std::move(faults);
  lab.script.start = [](Puppet& self, Ctx& ctx) {
    if (ctx.self() != kN0 || self.recovered) return;
    ctx.append(Area::log, 1, Poke{1});
    ctx.send(kN1, Poke{7});
    ctx.append_unforced(Area::log, 2, Poke{2});
    ctx.set_timer(Puppet::Timer::first, milliseconds(8));
  };
  return lab;
}

TEST(Kill, KeepsWritesInFlightAndUnforcedOnesButDropsWhatWaitsForThem) {
  for (uint64_t seed = 1; seed <= 10; ++seed) {
    LabSpec lab = writing_lab({kill_at(5, 2)});
    lab.seed = seed;
    const World world = run_lab(lab, seconds(1));
    EXPECT_EQ(test::puppet(world, 0).kept, (Numbers{1, 2}));
    EXPECT_TRUE(world.disk_contents(kN0)->after_kill());
    EXPECT_TRUE(test::numbers_heard(world, 1).empty());
    EXPECT_TRUE(events_of(world, EventKind::timer).empty());
    EXPECT_EQ(events_of(world, EventKind::crash).at(0).detail, 1);
  }
  test::expect_deterministic(writing_lab({kill_at(5, 2)}), milliseconds(12));
}

TEST(Kill, ACrashWhileTheNodeIsDownCutsThePower) {
  const World world = run_lab(writing_lab({kill_at(5, 20), crash_at(10, 1)}), seconds(1));
  EXPECT_FALSE(world.disk_contents(kN0)->after_kill());
  EXPECT_TRUE(world.struck().at(1).changed);
  EXPECT_EQ(events_of(world, EventKind::start).back().time, test::at(milliseconds(25)));
}

TEST(Kill, ACrashCountsUnforcedRecordsAsLost) {
  const World world = run_lab(writing_lab({crash_at(20)}), seconds(1));
  EXPECT_EQ(events_of(world, EventKind::crash).at(0).b, 1U);
}

TEST(Kill, DoesNothingToACrashedNode) {
  const World world = run_lab(writing_lab({crash_at(20, 20), kill_at(25, 1)}), seconds(1));
  EXPECT_EQ(test::puppet(world, 0).kept, Numbers{1});
  EXPECT_FALSE(world.disk_contents(kN0)->after_kill());
  EXPECT_FALSE(world.struck().at(1).changed);
}

TEST(Kill, RestartEndsIt) {
  const FaultRule restart = rule_at(milliseconds(50), action_on<faults::Restart>({kN0}));
  EXPECT_FALSE(run_lab(writing_lab({kill_at(5), restart}), milliseconds(49)).is_up(kN0));
  EXPECT_TRUE(run_lab(writing_lab({kill_at(5), restart}), milliseconds(51)).is_up(kN0));
}

TEST(Kill, ObeysMaxDown) {
  LabSpec lab = test::quiet_lab(3);
  lab.world.max_down.nodes = 1;
  lab.world.faults = {kill_at(1, 0, {kN0, kN1}), kill_at(2, 0, {NodeId(2)})};
  EXPECT_EQ(events_of(run_lab(lab, seconds(1)), EventKind::crash).size(), 1U);
}

TEST(Kill, ANodeWithoutOnKillGetsNoMessages) {
  LabSpec lab = test::quiet_lab(2);
  lab.script.start = [](Puppet&, Ctx& ctx) {
    ctx.set_timer(Puppet::Timer::first, milliseconds(5));
  };
  lab.script.timer = [](Puppet&, Puppet::Timer, uint64_t, Ctx& ctx) { ctx.send(kN0, Poke{1}); };
  lab.world.faults = {kill_at(1)};
  EXPECT_EQ(events_of(run_lab(lab, seconds(1)), EventKind::drop).size(), 1U);
}

TEST(Kill, ACrashLeavesUnforcedChangesToFilesToTheNode) {
  LabSpec lab = writing_lab({crash_at(20)});
  lab.script.start = [](Puppet&, Ctx& ctx) {
    ctx.append_unforced(Area::log, 1, FileChangeRecord{});
    ctx.append_unforced(Area::log, 2, Poke{2});
  };
  EXPECT_EQ(run_lab(lab, seconds(1)).disk_contents(kN0)->area(1).log.size(), 1U);
}

// n1 pokes n0 every 10 ms. Once n0 is killed, it writes, sets a timer and then answers.
struct Kernel {
  using Ctx = Context<Kernel>;
  using Messages = std::variant<Poke>;
  struct Config {};
  enum class Timer : uint8_t { tick };
  enum class Area : uint8_t { last };
  BOOST_DESCRIBE_NESTED_ENUM(Timer, tick)
  BOOST_DESCRIBE_NESTED_ENUM(Area, last)

  Kernel(const Config&, NodeId) {}
  static Kernel recover(const Config& config, NodeId self, const Durable&) {
    return {config, self};
  }
  void on_start(Ctx& ctx) {
    if (ctx.self() == kN1) ctx.set_timer(Timer::tick, milliseconds(10));
  }
  void on_timer(Timer, Ctx& ctx) {
    EXPECT_EQ(ctx.self(), kN1);
    ctx.send(kN0, Poke{++number});
    on_start(ctx);
  }
  void on_kill(Ctx& ctx) {
    killed = true;
    on(Poke{0}, kN1, ctx);
  }
  void on(const Poke& poke, NodeId from, Ctx& ctx) {
    if (!killed) return heard.push_back(poke.number);
    ctx.put(Area::last, poke);
    ctx.set_timer(Timer::tick, milliseconds(1));
    ctx.send(from, poke);
  }

  Numbers heard;
  uint64_t number = 0;
  bool killed = false;
  BOOST_DESCRIBE_CLASS(Kernel, (), (heard, number, killed), (), ())
};

World kernels(std::vector<FaultRule> faults) {
  WorldSpec spec = writing_lab(std::move(faults)).world;
  spec.groups = Groups(2);
  std::vector<std::unique_ptr<NodeTable>> tables;
  tables.push_back(
      std::make_unique<TypedNodes<Kernel>>(std::make_shared<const Kernel::Config>(), 2));
  World world(std::move(tables), std::move(spec), 1);
  world.start();
  test::run_until(world, milliseconds(59));
  return world;
}

const Numbers& heard_by(const World& world, NodeId node) {
  return dynamic_cast<const TypedNodes<Kernel>&>(world.table(node)).node(world.slot(node)).heard;
}

TEST(Kill, ANodeWithOnKillAnswersUntilItRestarts) {
  const World world = kernels({kill_at(15, 18)});
  EXPECT_EQ(heard_by(world, kN1), (Numbers{0, 2, 3}));
  EXPECT_EQ(heard_by(world, kN0), (Numbers{4, 5}));
  EXPECT_EQ(world.disk_contents(kN0)->find<Poke>(Kernel::Area::last)->number, 3U);
}

TEST(Kill, ANodeWithOnKillIsSilentAfterACrash) {
  EXPECT_EQ(heard_by(kernels({kill_at(15), crash_at(25)}), kN1), (Numbers{0, 2}));
}

}  // namespace
}  // namespace ordain
