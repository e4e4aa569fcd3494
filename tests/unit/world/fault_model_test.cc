// Compares the world with a simple model of overlapping faults, over random lists of faults.
#include <gtest/gtest.h>

#include <algorithm>
#include <map>
#include <set>
#include <tuple>

#include "sim/base/rng.h"
#include "tests/support/lab.h"

namespace ordain {
namespace {

namespace fault_model {

using test::Puppet;

constexpr uint32_t kNodes = 3;
constexpr uint32_t kFaults = 30;
constexpr Duration kEnd = milliseconds(400);

class Dice {
 public:
  explicit Dice(uint64_t seed) : state_(seed << 32) {}
  uint32_t below(uint32_t n) { return static_cast<uint32_t>(mix64(++state_) % n); }
  Ratio ratio() { return {below(3), 4}; }
  Duration time() { return milliseconds(1 + below(40)); }
  Target nodes() {
    Target out{TargetKind::nodes, {}};
    const uint32_t bits = 1 + below((1U << kNodes) - 1);
    for (uint32_t i = 0; i < kNodes; ++i) {
      if ((bits >> i & 1) != 0) out.nodes.emplace_back(i);
    }
    return out;
  }

 private:
  uint64_t state_;
};

Action random_action(Dice& dice) {
  const Target one{TargetKind::nodes, {NodeId(dice.below(kNodes))}};
  switch (dice.below(11)) {
    case 0:
      return faults::Crash{one};
    case 1:
      return faults::Pause{dice.nodes()};
    case 2:
      return dice.below(2) == 0 ? Action(faults::Restart{one}) : Action(faults::Resume{one});
    case 3:
      return dice.below(2) == 0 ? faults::Slow{dice.nodes(), dice.time()}
                                : faults::Slow{dice.nodes(), {}, {1 + dice.below(9), 10}};
    case 4: {
      faults::Disk disk{dice.nodes(), {}, 0};
      disk.config.stall = dice.ratio();
      disk.config.latency = Distribution::constant(dice.time());
      disk.settings = setting_bit<DiskConfig>(dice.below(2) == 0 ? "stall" : "latency");
      return disk;
    }
    case 5:
      return faults::Clock{dice.nodes(), ClockChange::freeze};
    case 6: {
      const int64_t ppm = (int64_t{dice.below(19)} - 9) * 100'000;
      return faults::Clock{dice.nodes(), ClockChange::drift, ppm, ppm};
    }
    case 7:
      return faults::Partition{one};
    case 8:
      return faults::Hold{dice.nodes(), dice.nodes()};
    default: {
      faults::Link link{dice.nodes(), dice.nodes(), {}, 0};
      link.config.loss = dice.ratio();
      link.config.delay = Distribution::constant(dice.time());
      link.settings = setting_bit<LinkConfig>(dice.below(2) == 0 ? "loss" : "delay");
      return link;
    }
  }
}

// Nodes write and broadcast every 7 ms over FIFO links; n1 to n2 has a rule of its own. Faults
// begin at whole tens of milliseconds and end at distinct times between whole milliseconds.
test::LabSpec random_lab(uint64_t seed) {
  test::LabSpec lab = test::quiet_lab(kNodes);
  lab.seed = seed;
  lab.script.start = [](Puppet&, Ctx& ctx) {
    ctx.set_timer(Puppet::Timer::first, milliseconds(7));
  };
  lab.script.timer = [](Puppet& self, Puppet::Timer, uint64_t, Ctx& ctx) {
    ctx.broadcast(test::Poke{++self.number});
    ctx.put(Puppet::Area::single, test::Poke{self.number});
    ctx.set_timer(Puppet::Timer::first, milliseconds(7));
  };
  lab.world.network.all.fifo = true;
  LinkConfig far = lab.world.network.all;
  far.delay = Distribution::constant(milliseconds(25));
  lab.world.network.links = {{{NodeId(0)}, {NodeId(1)}, far}};
  Dice dice(seed);
  for (uint32_t i = 0; i < kFaults; ++i) {
    const Action action = random_action(dice);
    const bool ends = action.lasts() && dice.below(8) != 0;
    const Duration lasts = milliseconds(dice.below(150)) + microseconds(1 + i);
    lab.world.faults.push_back(
        test::rule_at(milliseconds(10) * (i + 1), action, ends ? lasts : Duration{}));
  }
  return lab;
}

bool has(const Target& target, NodeId node) {
  return std::find(target.nodes.begin(), target.nodes.end(), node) != target.nodes.end();
}

// Answers each question by looking through the whole list of faults.
struct Model {
  const WorldSpec& spec;

  template <class Kind>
  std::vector<const FaultRule*> in_force(NodeId node, Time t) const {
    std::vector<const FaultRule*> out;
    for (const FaultRule& rule : spec.faults) {
      const bool over = rule.for_high.ns > 0 && rule.trigger.at + rule.for_high <= t;
      const Kind* kind = rule.action.as<Kind>();
      if (kind != nullptr && has(kind->target, node) && rule.trigger.at <= t && !over) {
        out.push_back(&rule);
      }
    }
    return out;
  }
  template <class Kind>
  bool struck(NodeId node, Time after, Time t) const {
    return std::any_of(spec.faults.begin(), spec.faults.end(), [&](const FaultRule& rule) {
      const Kind* kind = rule.action.as<Kind>();
      return kind != nullptr && has(kind->target, node) && rule.trigger.at > after &&
             rule.trigger.at <= t;
    });
  }

  bool down(NodeId node, Time t) const {
    const auto crashes = in_force<faults::Crash>(node, t);
    return !crashes.empty() && !struck<faults::Restart>(node, crashes.back()->trigger.at, t);
  }
  bool paused(NodeId node, Time t) const {
    const auto pauses = in_force<faults::Pause>(node, t);
    return std::any_of(pauses.begin(), pauses.end(), [&](const FaultRule* rule) {
      const Time at = rule->trigger.at;
      return !down(node, at) && !struck<faults::Resume>(node, at, t) &&
             !struck<faults::Crash>(node, at, t);
    });
  }
  // How far the node's clock advances in 100 microseconds.
  Duration tick(NodeId node, Time t) const {
    int64_t ppm = 0;
    for (const FaultRule* rule : in_force<faults::Clock>(node, t)) {
      const faults::Clock& clock = *rule->action.as<faults::Clock>();
      if (clock.change == ClockChange::freeze) return {};
      ppm = clock.low;
    }
    return {100'000 + ppm / 10};
  }
  // The service time in nanoseconds, and the named speed in parts per million.
  std::pair<uint64_t, uint64_t> slowness(NodeId node, Time t) const {
    std::pair<uint64_t, uint64_t> out;
    for (const FaultRule* rule : in_force<faults::Slow>(node, t)) {
      const faults::Slow& slow = *rule->action.as<faults::Slow>();
      if (slow.speed.zero()) out.first = static_cast<uint64_t>(slow.service_time.ns);
      if (!slow.speed.zero()) out.second = uint64_t{slow.speed.num} * 100'000;
    }
    return out;
  }
  DiskConfig disk(NodeId node, Time t) const {
    DiskConfig out = spec.disk;
    for (const FaultRule* rule : in_force<faults::Disk>(node, t)) {
      const faults::Disk& fault = *rule->action.as<faults::Disk>();
      if (fault.settings == setting_bit<DiskConfig>("stall")) out.stall = fault.config.stall;
      if (fault.settings == setting_bit<DiskConfig>("latency")) out.latency = fault.config.latency;
    }
    return out;
  }
  LinkConfig link(NodeId from, NodeId to, Time t) const {
    const bool far = from == NodeId(0) && to == NodeId(1);
    LinkConfig out = far ? spec.network.links.front().config : spec.network.all;
    for (const FaultRule* rule : in_force<faults::Link>(from, t)) {
      const faults::Link& fault = *rule->action.as<faults::Link>();
      if (!has(fault.other, to)) continue;
      if (fault.settings == setting_bit<LinkConfig>("loss")) out.loss = fault.config.loss;
      if (fault.settings == setting_bit<LinkConfig>("delay")) out.delay = fault.config.delay;
    }
    return out;
  }
  bool cut(NodeId from, NodeId to, Time t) const {
    return !in_force<faults::Partition>(from, t).empty() ||
           !in_force<faults::Partition>(to, t).empty();
  }
  bool held(NodeId from, NodeId to, Time t) const {
    const auto holds = in_force<faults::Hold>(from, t);
    return std::any_of(holds.begin(), holds.end(),
                       [&](const FaultRule* rule) { return has(*rule->action.other(), to); });
  }
};

std::pair<uint64_t, uint64_t> last_slowness(const World& world, NodeId node) {
  const std::vector<TraceEvent>& events = world.trace().events();
  const auto found = std::find_if(events.rbegin(), events.rend(), [&](const TraceEvent& event) {
    return event.kind == EventKind::slow && event.node == node;
  });
  if (found == events.rend()) return {};
  return {found->a, found->b};
}

void expect_as_modelled(const World& world, const Model& model, NodeId node) {
  const Time t = world.now();
  EXPECT_EQ(world.is_up(node), !model.down(node, t));
  EXPECT_EQ(world.is_paused(node), model.paused(node, t));
  EXPECT_EQ(last_slowness(world, node), model.slowness(node, t));
  EXPECT_TRUE(world.disk_config(node) == model.disk(node, t));
  for (NodeId to(0); to.value < kNodes; ++to.value) {
    if (to == node) continue;
    EXPECT_TRUE(world.network().link(node, to) == model.link(node, to, t));
    EXPECT_EQ(world.network().cuts().dropped(node, to), model.cut(node, to, t));
    EXPECT_EQ(world.network().cuts().held(node, to), model.held(node, to, t));
  }
}

}  // namespace fault_model

TEST(FaultModel, EachFaultLastsAsLongAsItSaysAndChangesOnlyWhatItNames) {
  for (uint64_t seed = 1; seed <= 150 && !HasFailure(); ++seed) {
    const test::LabSpec lab = fault_model::random_lab(seed);
    const fault_model::Model model{lab.world};
    World world = test::build(lab);
    for (Duration t = microseconds(500); t < fault_model::kEnd; t += milliseconds(7)) {
      SCOPED_TRACE(testing::Message() << "seed " << seed << " at " << t.ns);
      test::run_until(world, t);
      std::vector<LocalTime> before;
      for (NodeId node(0); node.value < fault_model::kNodes; ++node.value) {
        fault_model::expect_as_modelled(world, model, node);
        before.push_back(world.local_time(node));
      }
      test::run_until(world, t + microseconds(100));
      for (NodeId node(0); node.value < fault_model::kNodes; ++node.value) {
        EXPECT_EQ(world.local_time(node) - before[node.value], model.tick(node, world.now()));
      }
    }
  }
}

// A message that has reached a paused or slow node is in its memory, and a hold does not affect it.
TEST(FaultModel, NoMessageCrossesAHeldLinkAndFifoLinksKeepTheirOrder) {
  uint64_t caught = 0;
  for (uint64_t seed = 1; seed <= 150 && !HasFailure(); ++seed) {
    test::LabSpec lab = fault_model::random_lab(seed);
    std::erase_if(lab.world.faults, [](const FaultRule& rule) {
      return rule.action.as<faults::Pause>() != nullptr ||
             rule.action.as<faults::Slow>() != nullptr;
    });
    const fault_model::Model model{lab.world};
    const World world = test::run_lab(lab, fault_model::kEnd);
    std::map<std::pair<NodeId, NodeId>, uint64_t> last;
    EventKind previous = EventKind::start;
    for (const TraceEvent& event : world.trace().events()) {
      caught += event.kind == EventKind::hold && previous == EventKind::hold && event.payload;
      previous = event.kind;
      if (event.kind != EventKind::deliver) continue;
      EXPECT_FALSE(model.held(event.peer, event.node, event.time)) << seed;
      uint64_t& number = last[{event.peer, event.node}];
      EXPECT_GT(event.a, number) << seed;
      number = event.a;
    }
  }
  EXPECT_GT(caught, 100u);
}

// The longest link takes 25 ms, and each node sends every 7 ms.
TEST(FaultModel, NothingThatAFaultDelayedOutlastsHealing) {
  for (uint64_t seed = 1; seed <= 150 && !HasFailure(); ++seed) {
    World world = test::run_lab(fault_model::random_lab(seed), milliseconds(305));
    world.heal({NodeId(0), NodeId(1), NodeId(2)});
    const Time settled = world.now() + milliseconds(25);
    test::run_until(world, milliseconds(600));
    std::map<std::tuple<NodeId, NodeId, uint64_t>, Time> sent;
    std::set<std::pair<NodeId, NodeId>> working;
    for (const TraceEvent& event : world.trace().events()) {
      if (event.kind == EventKind::send) sent[{event.node, event.peer, event.a}] = event.time;
      if (event.time <= settled) continue;
      EXPECT_NE(event.kind, EventKind::durable) << seed;  // only a slow write is traced so
      if (event.kind != EventKind::deliver) continue;
      const Duration took = event.time - sent.at({event.peer, event.node, event.a});
      EXPECT_LE(took.ns, milliseconds(25).ns + 100) << seed;  // FIFO adds 1 ns for each message
      if (event.time <= settled + milliseconds(10)) working.emplace(event.peer, event.node);
    }
    EXPECT_EQ(working.size(), 6u) << seed;
  }
}

namespace backlogs {

using test::Puppet;
constexpr NodeId kSender(0), kReceiver(1);

// The sender sends ten messages at 10 ms.
test::LabSpec burst() {
  test::LabSpec lab = test::quiet_lab(2);
  lab.script.start = [](Puppet&, Ctx& ctx) {
    if (ctx.self() == kSender) ctx.set_timer(Puppet::Timer::first, milliseconds(10));
  };
  lab.script.timer = [](Puppet&, Puppet::Timer, uint64_t, Ctx& ctx) {
    for (uint64_t i = 0; i < 10; ++i) ctx.send(kReceiver, test::Poke{i});
  };
  return lab;
}

size_t heard_soon_after_healing(const test::LabSpec& lab) {
  World world = test::run_lab(lab, milliseconds(20));
  world.heal({kSender, kReceiver});
  test::run_until(world, milliseconds(25));
  return test::numbers_heard(world, 1).size();
}

}  // namespace backlogs

TEST(Backlogs, HealingEndsABandwidthQueueOnlyIfAFaultCausedIt) {
  test::LabSpec lab = backlogs::burst();
  lab.world.network.all.bandwidth = 10;
  EXPECT_EQ(backlogs::heard_soon_after_healing(lab), 0u);
  faults::Link narrow{{}, {}, {}, setting_bit<LinkConfig>("bandwidth")};
  narrow.config.bandwidth = 1;
  lab.world.faults = {test::rule_at(milliseconds(1), narrow)};
  EXPECT_EQ(backlogs::heard_soon_after_healing(lab), 10u);
  lab.world.rules = EngineRules::of_engine("0.3");
  EXPECT_EQ(backlogs::heard_soon_after_healing(lab), 0u);
}

TEST(Backlogs, ANodeThatIsNoLongerSlowHandlesItsQueueAtOnce) {
  test::LabSpec lab = backlogs::burst();
  lab.world.faults = {
      test::rule_at(milliseconds(1), faults::Slow{{}, seconds(1)}, milliseconds(19))};
  EXPECT_EQ(test::numbers_heard(test::run_lab(lab, milliseconds(20)), 1),
            (std::vector<uint64_t>{0, 1, 2, 3, 4, 5, 6, 7, 8, 9}));
}

TEST(Backlogs, ATimerSetUnderASlowClockRunsOutOnceTheDriftEnds) {
  test::LabSpec lab = backlogs::burst();
  lab.script.timer = [](test::Puppet&, test::Puppet::Timer timer, uint64_t, Ctx& ctx) {
    if (timer == test::Puppet::Timer::first) ctx.set_timer(test::Puppet::Timer::second, seconds(1));
  };
  const faults::Clock crawl{{}, ClockChange::drift, -999'000, -999'000};
  lab.world.faults = {test::rule_at(milliseconds(1), crawl, milliseconds(1009))};
  // In the second from 10 ms to 1,010 ms the clock advances by 1 ms.
  const auto fired = test::events_of(test::run_lab(lab, seconds(3)), EventKind::timer);
  ASSERT_EQ(fired.size(), 2u);
  EXPECT_EQ(fired.back().time.ns, milliseconds(2009).ns);
}

TEST(Backlogs, HealingEndsAReadFromAThrottledDisk) {
  test::LabSpec lab = backlogs::burst();
  lab.script.timer = [](test::Puppet&, test::Puppet::Timer timer, uint64_t, Ctx& ctx) {
    if (timer == test::Puppet::Timer::first) ctx.read(test::Puppet::Timer::second, 1'000'000);
  };
  faults::Disk throttled{{}, {}, setting_bit<DiskConfig>("throughput")};
  throttled.config.throughput = 10;
  lab.world.faults = {test::rule_at(milliseconds(1), throttled)};
  World world = test::run_lab(lab, milliseconds(20));
  EXPECT_EQ(test::events_of(world, EventKind::timer).size(), 1u);
  world.heal({backlogs::kSender, backlogs::kReceiver});
  test::run_until(world, milliseconds(21));
  EXPECT_EQ(test::events_of(world, EventKind::timer).size(), 2u);
}

}  // namespace
}  // namespace ordain
