// Drives worlds with random faults and operations, and checks the whole world after each step.
#include <gtest/gtest.h>

#include <map>
#include <set>
#include <tuple>

#include "sim/base/rng.h"
#include "sim/fault/fault_table.h"
#include "sim/world/message_in_flight.h"
#include "tests/support/lab.h"

namespace ordain {
namespace {
namespace world_invariants {

using test::Puppet;

constexpr uint32_t kNodes = 4;

World chattering_world(uint64_t seed) {
  test::LabSpec lab = test::quiet_lab(kNodes);
  lab.seed = seed;
  lab.script.start = [](Puppet&, Ctx& ctx) {
    ctx.set_timer(Puppet::Timer::first, milliseconds(3));
  };
  lab.script.timer = [](Puppet& self, Puppet::Timer, uint64_t, Ctx& ctx) {
    ctx.broadcast(test::Poke{++self.number});
    ctx.put(Puppet::Area::single, test::Poke{self.number});
    ctx.send(NodeId(self.number % kNodes), test::Poke{self.number});
    ctx.set_timer(Puppet::Timer::first, milliseconds(7));
  };
  LinkConfig& link = lab.world.network.all;
  link.delay = Distribution::uniform({}, milliseconds(9));
  link.loss = link.duplicate = {static_cast<uint32_t>(seed % 3), 10};
  link.fifo = seed % 2 == 0;
  lab.world.disk.latency = Distribution::uniform({}, milliseconds(2));
  return test::build(lab);
}

std::vector<Action> some_faults() {
  const Target any{TargetKind::any, {}}, all{};
  const auto selecting = [](MessageEffect effect) {
    return std::make_shared<const MessageFault>(
        MessageFault{.effect = effect, .chance = {1, 2}, .by = milliseconds(5)});
  };
  return {faults::Crash{any, {}, any},
          faults::Kill{{any}},
          faults::Restart{any},
          faults::Pause{any},
          faults::Resume{all},
          faults::Slow{any, milliseconds(3)},
          faults::Wipe{any},
          faults::Clock{any, ClockChange::drift, -500'000, 500'000},
          faults::Partition{any},
          faults::Heal{},
          faults::Hold{any, all},
          faults::Release{},
          faults::Hold{all, all, selecting(MessageEffect::hold)},
          faults::Link{all, all, {}, 0, selecting(MessageEffect::drop)},
          faults::Link{all, all, {}, 0, selecting(MessageEffect::delay)},
          faults::Link{all, all, {}, 0, selecting(MessageEffect::duplicate)}};
}

// Takes the nth step. It depends only on the world and on the arguments.
void disturb_or_step(World& world, uint64_t seed, uint32_t nth) {
  uint64_t state = seed << 32 | nth << 8;
  const auto below = [&](size_t n) { return static_cast<uint32_t>(mix64(++state) % n); };
  const uint32_t choice = below(30);
  const std::vector<MessageInFlight> messages = world.messages_in_flight();
  if (choice < 2) {
    const std::vector<Action> all = some_faults();
    const Action& fault = all[below(all.size())];
    world.inject(test::rule_at({}, fault, milliseconds(fault.lasts() ? below(30) : 0)), {nth, 0});
  } else if (choice == 2 && !world.struck().empty()) {
    const uint32_t index = below(world.struck().size());
    if (world.is_in_force(index)) world.end_fault(index);
    EXPECT_FALSE(world.is_in_force(index));
  } else if (choice == 3 && !messages.empty()) {
    const MessageInFlight& one = messages[below(messages.size())];
    world.change_message(
        {static_cast<MessageChange::Kind>(below(3)), one.from, one.to, one.number});
  } else {
    world.step();
  }
}

// Knows only the trace, and compares it with the world.
class Ledger {
 public:
  void check(const World& world) {
    const std::vector<TraceEvent>& events = world.trace().events();
    for (; read_ < events.size(); ++read_) take(events[read_]);
    EXPECT_GE(world.now(), now_);
    uint64_t kept = 0;
    for (const auto& [type, count] : world.messages_waiting()) kept += count;
    for (const MessageInFlight& one : world.messages_in_flight()) {
      EXPECT_TRUE(open_.contains({one.from, one.to, one.number}));
      kept += one.is_held ? 1 : 0;
    }
    EXPECT_EQ(kept, open_.size());
    const MessageCounts& all = world.messages();
    EXPECT_EQ(all.sent + all.duplicated, all.delivered + all.dropped + kept);
    for (NodeId node(0); node.value < kNodes; ++node.value)
      EXPECT_EQ(world.is_up(node), up_.contains(node));
  }

 private:
  void take(const TraceEvent& event) {
    using enum EventKind;
    EXPECT_GE(event.time, std::exchange(now_, event.time));
    if (event.kind == start) up_.insert(event.node);
    if (event.kind == crash) up_.erase(event.node);
    if (event.kind == deliver || event.kind == timer || event.kind == send) {
      EXPECT_TRUE(up_.contains(event.node));
    }
    if (event.note && event.note->ends) {
      EXPECT_TRUE(ends_.emplace(event.note->strike, event.node).second);
    }
    if (event.kind == send || event.kind == duplicate)
      open_.emplace(event.node, event.peer, event.a);
    if (event.kind == deliver || event.kind == drop) {
      EXPECT_FALSE(open_.extract({event.peer, event.node, event.a}).empty());
    }
  }

  size_t read_ = 0;
  Time now_;
  std::set<NodeId> up_;
  std::set<std::pair<uint64_t, NodeId>> ends_;
  std::multiset<std::tuple<NodeId, NodeId, uint64_t>> open_;
};

TEST(WorldInvariants, HoldAfterEachStepAndAfterHealing) {
  std::set<FaultKind> effective;
  for (uint64_t seed = 1; seed <= 24; ++seed) {
    World world = chattering_world(seed);
    Ledger ledger;
    for (uint32_t nth = 0; nth < 600; ++nth) {
      if (nth < 500) disturb_or_step(world, seed, nth);
      if (nth == 500) world.heal({NodeId(0), NodeId(1), NodeId(2)});
      if (nth > 500) world.step();
      ledger.check(world);
      ASSERT_FALSE(HasFailure()) << "seed " << seed << ", step " << nth;
    }
    EXPECT_TRUE(world.observations().failures.empty());
    for (const MessageInFlight& one : world.messages_in_flight()) EXPECT_FALSE(one.is_held);
    for (const StruckFault& fault : world.struck()) {
      if (fault.changed) effective.insert(kind_of(fault.action));
    }
  }
  for (const Action& fault : some_faults())
    EXPECT_TRUE(effective.contains(kind_of(fault))) << fault.text().name;
}

TEST(WorldInvariants, ACopySharesNoStateWithItsOriginal) {
  for (uint64_t seed = 1; seed <= 8; ++seed) {
    World alone = chattering_world(seed), copied = chattering_world(seed);
    for (uint32_t nth = 0; nth < 400; ++nth) {
      if (nth % 50 == 0) {
        World other = copied;
        for (uint32_t i = 0; i < 50; ++i) disturb_or_step(other, seed + 100, nth + i);
      }
      disturb_or_step(alone, seed, nth);
      disturb_or_step(copied, seed, nth);
    }
    EXPECT_EQ(copied.final_digest(), alone.final_digest()) << "seed " << seed;
  }
}

TEST(WorldInvariants, ARuleOfTheWorldCanBeInjectedWithANewId) {
  World world = chattering_world(1);
  const NodeId node(0);
  ASSERT_TRUE(world.inject(test::rule_at({}, test::action_on<faults::Crash>({node})), {0, 0}));
  world.end_fault(0);
  ASSERT_TRUE(world.inject(world.rule(0), {1, 0}));
  EXPECT_FALSE(world.is_up(node));
}

TEST(WorldInvariants, AreAsserted) {
  World world = chattering_world(1);
  const NodeId node(0);
  ASSERT_TRUE(world.inject(test::rule_at({}, test::action_on<faults::Crash>({node})), {0, 0}));
  EXPECT_THROW(world.act(node, nullptr), AssertionError);
  world.end_fault(0);
  EXPECT_TRUE(world.is_up(node));
  EXPECT_THROW(world.end_fault(0), AssertionError);

  detail::Scheduler queue;
  queue.advance_to(Time{2});
  EXPECT_THROW(queue.schedule(Time{1}, PendingKind::timer, node), AssertionError);
}

}  // namespace world_invariants
}  // namespace
}  // namespace ordain
