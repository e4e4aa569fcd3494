// A run whose time stands still is a storm.
#include <gtest/gtest.h>

#include "sim/run/policy.h"
#include "tests/unit/run/noting_puppets.h"

namespace ordain {
namespace standstill {
struct Committed {
  uint64_t number = 0;
};
BOOST_DESCRIBE_STRUCT(Committed, (), (number))
}  // namespace standstill

namespace {

constexpr uint64_t kLongChain = 1'050'000;

// A node sends itself a chain of messages, which takes no time, and calls `halfway` within it.
RunSpec chain_of_pokes(void (*halfway)(Ctx&) = [](Ctx&) {}) {
  test::Puppet::Config script;
  script.start = [](test::Puppet&, Ctx& ctx) { ctx.send(ctx.self(), test::Poke{1}); };
  script.poke = [halfway](test::Puppet& self, const test::Poke& poke, NodeId, Ctx& ctx) {
    self.heard.clear();
    if (poke.number == kLongChain / 2) halfway(ctx);
    if (poke.number < kLongChain) ctx.send(ctx.self(), test::Poke{poke.number + 1});
  };
  RunSpec out = test::puppets(1, script);
  out.policy = std::make_shared<detail::RunPolicy>(detail::RunPolicy::Livelocks::given_up);
  return out;
}

TEST(Standstill, AMillionIdleStepsAreAStormUnlessTheLimitIsHigher) {
  RunSpec spec = chain_of_pokes([](Ctx& ctx) { ctx.fact(test::Noted{1}); });
  const RunResult result = run(spec, 1);
  EXPECT_EQ(result.undecided_cause.kind, UndecidedKind::message_limit);
  EXPECT_PRED_FORMAT2(testing::IsSubstring, "livelock", result.undecided);
  EXPECT_PRED_FORMAT2(testing::IsSubstring, "1 Poke", result.undecided);
  spec.limits.messages = kLongChain;
  EXPECT_EQ(run(spec, 1).messages.delivered, kLongChain);
}

TEST(Standstill, ProgressBeginsTheCountAgain) {
  const RunSpec spec = chain_of_pokes([](Ctx& ctx) { ctx.fact(standstill::Committed{1}); });
  EXPECT_EQ(run(spec, 1).messages.delivered, kLongChain);
}

TEST(Standstill, AsManyStepsOverTimeAreNoStorm) {
  test::Puppet::Config script;
  script.start = [](test::Puppet& self, Ctx& ctx) {
    self.fired.clear();
    if (++self.number < kLongChain) ctx.set_timer(test::Puppet::Timer::first, Duration{1});
  };
  script.timer = [start = script.start](test::Puppet& self, auto, uint64_t, Ctx& ctx) {
    start(self, ctx);
  };
  RunSpec spec = test::puppets(1, script);
  spec.policy = chain_of_pokes().policy;
  EXPECT_FALSE(run(spec, 1).undecided_cause.gave_up());
}

TEST(Standstill, WithoutOptingInOnlyARunAtItsEventLimitIsAStorm) {
  RunSpec spec = chain_of_pokes();
  spec.policy = nullptr;
  const RunResult whole = run(spec, 1);
  EXPECT_EQ(whole.messages.delivered, kLongChain);
  spec.limits.events = whole.events - 1000;
  EXPECT_EQ(run(spec, 1).undecided_cause.kind, UndecidedKind::message_limit);
  spec.stored_rules = EngineRules::of_engine("0.13");
  EXPECT_EQ(run(spec, 1).undecided_cause.kind, UndecidedKind::event_limit);
}

}  // namespace
}  // namespace ordain
