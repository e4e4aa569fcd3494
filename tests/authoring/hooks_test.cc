// The engine calls recover() of a node without a disk, and reports messages that no handler takes.
#include <gtest/gtest.h>

#include "sim/explore/exhaustive/local_steps.h"
#include "sim/run/run.h"
#include "sim/scenario/in_vain.h"

namespace ordain {
namespace {

struct Known {};
struct Stray {};
struct Noise {};
struct Booted {
  bool recovered;
};
BOOST_DESCRIBE_STRUCT(Known, (), ())
BOOST_DESCRIBE_STRUCT(Stray, (), ())
BOOST_DESCRIBE_STRUCT(Noise, (), ())
BOOST_DESCRIBE_STRUCT(Booted, (), (recovered))

struct Diskless {
  using Ctx = Context<Diskless>;
  struct Config {};
  using Messages = std::variant<Known>;
  using IgnoredMessages = std::variant<Noise>;

  bool recovered = false;
  BOOST_DESCRIBE_CLASS(Diskless, (), (recovered), (), ())

  Diskless(const Config& /*config*/, NodeId /*self*/) {}
  static Diskless recover(const Config& config, NodeId self, const Durable& disk) {
    Diskless out(config, self);
    out.recovered = disk.area_count() == 0;
    return out;
  }
  void on_start(Ctx& ctx) const {
    ctx.fact(Booted{recovered});
    ctx.broadcast(Known{});
    ctx.broadcast(Stray{});
    ctx.broadcast(Noise{});
  }
  void on(const Known& /*message*/, NodeId /*from*/, Ctx& /*ctx*/) {}
};

RunSpec diskless_spec() {
  RunSpec spec;
  spec.group().servers = spec.group().quorum = 3;
  spec.group().build = [] {
    std::vector<std::unique_ptr<NodeTable>> out;
    out.push_back(std::make_unique<TypedNodes<Diskless>>(std::make_shared<Diskless::Config>(), 3));
    return out;
  };
  return spec;
}

TEST(Hooks, ARunRecoversADisklessNodeOnlyAfterACrash) {
  ordain::Run running(diskless_spec(), 1);
  World& world = running.world();
  const auto& nodes = dynamic_cast<const TypedNodes<Diskless>&>(world.table(NodeId(0)));
  EXPECT_FALSE(nodes.node(0).recovered);
  world.crash(NodeId(0));
  world.restart(NodeId(0));
  EXPECT_TRUE(nodes.node(0).recovered);
}

TEST(Hooks, TheModelCheckerRecoversADisklessNodeOnlyAfterACrash) {
  LocalSteps steps(diskless_spec(), 0);
  LocalState state = steps.unborn(NodeId(0));
  std::vector<bool> recovered;
  using Kind = LocalEvent::Kind;
  for (const Kind kind : {Kind::start, Kind::crash, Kind::restart}) {
    LocalEvent event;
    event.kind = kind;
    steps.each_outcome(LocalState(state), event, [&](LocalState& after, const LocalEffects& out) {
      steps.keep(after);
      state = after;
      for (const LocalEffects::Seen& seen : out.seen) {
        if (seen.fact.is<Booted>()) recovered.push_back(seen.fact.as<Booted>().recovered);
      }
    });
  }
  EXPECT_EQ(recovered, (std::vector{false, true}));
}

TEST(Hooks, AMessageThatIsNeitherHandledNorIgnoredIsCountedAndReported) {
  const RunResult result = run(diskless_spec(), 1);
  EXPECT_EQ(result.messages.delivered, 18U);
  EXPECT_EQ(result.unhandled, (UnhandledMessages{{{"Diskless", "Stray"}, 6}}));
  const std::vector<Problem> warnings = unhandled_warnings(result.unhandled);
  ASSERT_EQ(warnings.size(), 1U);
  EXPECT_EQ(warnings[0].text(),
            "Diskless received 6 Stray messages that no handler took; add Stray to "
            "Diskless::Messages with a handler, or to Diskless::IgnoredMessages");
}

}  // namespace
}  // namespace ordain
