// Shrinking delays a timer only if the scenario could.
#include <gtest/gtest.h>

#include "sim/check/hears.h"
#include "sim/core/node_table.h"
#include "sim/explore/shrink/shrink.h"
#include "sim/scenario/field_table.h"
#include "sim/scenario/prepared_run.h"

namespace ordain {
namespace {

struct LeaseConfig {
  bool faulty = false;
};
BOOST_DEFINE_ENUM_CLASS(LeaseTimer, expiry)
struct Expired {
  uint64_t lease = 0;
};
BOOST_DESCRIBE_STRUCT(Expired, (), (lease))

// n2 gives up its lease after 100 ms, and n1 takes it back after 150 ms. The faulty n2 extends its
// lease when it receives any message.
struct LeaseNode {
  using Ctx = Context<LeaseNode>;
  using Config = LeaseConfig;
  using Messages = std::variant<Expired>;
  using Timer = LeaseTimer;

  bool holds;

  LeaseNode(const Config&, NodeId self) : holds(self.value == 1) {}
  void on_start(Ctx& ctx) const {
    if (ctx.servers() < 2) return;
    ctx.set_timer(Timer::expiry, milliseconds(holds ? 100 : 150));
    if (!holds) ctx.send(NodeId(1), Expired{});
  }
  void on(const Expired&, NodeId, Ctx& ctx) {
    if (ctx.config().faulty) ctx.set_timer(Timer::expiry, milliseconds(500));
  }
  void on_timer(Timer, Ctx& ctx) { ctx.fact(Expired{1}); }
  BOOST_DESCRIBE_CLASS(LeaseNode, (), (holds), (), ())
};

struct HolderFirst : Hears<HolderFirst, Expired> {
  static constexpr PropertyText kText{"holder_first", "a lease expires first at its holder"};
  void on(const Expired&, const FactEvent& at, Report& report) {
    released = released || at.node.value == 1;
    if (!released) report.violated(name(), "n2 still holds the lease", at);
  }
  bool released = false;
};

Registry lease_registry(bool faulty) {
  Protocol lease;
  lease.name = "lease";
  lease.config = Table<LeaseConfig>("lease").share();
  lease.properties = {{"holder_first", "a lease expires first at its holder", PropertyKind::always,
                       [](const ClusterPlan&) { return std::make_unique<HolderFirst>(); }}};
  lease.facts = {&kFactType<Expired>};
  lease.build = [faulty](const ClusterPlan& plan) {
    std::vector<std::unique_ptr<NodeTable>> out;
    out.push_back(std::make_unique<TypedNodes<LeaseNode>>(
        std::make_shared<const LeaseConfig>(LeaseConfig{faulty}), plan.servers));
    return out;
  };
  Registry out;
  out.add(std::move(lease));
  return out;
}

ShrinkOutcome shrink_with_pause_of(const std::string& node) {
  const Registry registry = lease_registry(true);
  const std::string text = R"({"name": "x", "protocol": "lease", "nodes": 2, "duration": "1s",
      "faults": [{"at": "20ms", "for": "1ms", "pause": ")" +
                           node + "\"}]}";
  ShrinkOptions options;
  options.max_replays = 50;
  return shrink(load_scenario(text, "x", registry), registry, options);
}

TEST(PunctualTimers, TheResultPassesOnTheFixedCode) {
  const ShrinkOutcome outcome = shrink_with_pause_of("n1");
  ASSERT_GT(outcome.steps_replayed, 0U);
  const Registry fixed = lease_registry(false);
  EXPECT_TRUE(
      prepare_run(read_scenario(outcome.scenario, "x", fixed), fixed).run().violations.empty());
  EXPECT_TRUE(outcome.steps.overdue_nodes.empty());
}

TEST(PunctualTimers, ATimerThatThePauseMayDelayIsReportedEvenIfItNeverFires) {
  const ShrinkOutcome outcome = shrink_with_pause_of("n2");
  EXPECT_EQ(outcome.steps.count, 1U);
  EXPECT_EQ(outcome.steps.overdue_nodes, std::vector<std::string>{"n2"});
}

}  // namespace
}  // namespace ordain
