// Runs made by hand, whose cause is known.
#include "sim/explore/cause/why.h"

#include <gtest/gtest.h>

#include "sim/explore/cause/told_why.h"
#include "tests/support/lab.h"

namespace ordain {
namespace {

using test::Noted;
using test::Poke;
using test::Puppet;
using Timer = Puppet::Timer;
using Pick = Puppet::Pick;

constexpr NodeId n1(0), n2(1), n3(2);
constexpr uint64_t kBad = 666;

struct NeverBad : PropertyOf<NeverBad> {
  std::string_view name() const override { return "never_bad"; }
  PropertyKind kind() const override { return PropertyKind::always; }
  std::vector<const FactType*> facts() const override { return {&kFactType<Noted>}; }
  void on_fact(const FactEvent& event, Report& report) override {
    if (event.fact.as<Noted>().number == kBad) report.violated(name(), "it was bad", event);
  }
};

// A millisecond from each other.
RunSpec watched_puppets(Puppet::Config script) {
  RunSpec out = test::puppets(std::move(script));
  out.group().properties = {[] { return std::make_unique<NeverBad>(); }};
  out.network.all.delay = Distribution::constant(milliseconds(1));
  out.liveness.on = false;
  return out;
}

struct Asked {
  Why why;
  ToldWhy told;
};

Asked ask(const RunSpec& spec, uint64_t seed = 1) {
  Timeline timeline(spec, seed, [](const World&, uint32_t) {});
  WhySearch search(spec, seed, timeline);
  while (search.advance()) {
  }
  EXPECT_EQ(search.percent(), 100u);
  return {search.found(), tell(search, spec)};
}

// Each node tells the next one its number; who hears of `bad` notes it.
Puppet::Config passing_on(std::vector<NodeId> bad) {
  Puppet::Config script;
  script.start = [](Puppet& self, Ctx& ctx) {
    ctx.set_timer(Timer::first, milliseconds(100 * (1 + self.self.value)));
  };
  script.timer = [bad](Puppet& self, Timer, uint64_t, Ctx& ctx) {
    const bool is_bad = std::find(bad.begin(), bad.end(), self.self) != bad.end();
    ctx.send(NodeId((self.self.value + 1) % 3), Poke{is_bad ? kBad : self.self.value});
  };
  script.poke = [](Puppet&, const Poke& poke, NodeId, Ctx& ctx) { ctx.fact(Noted{poke.number}); };
  return script;
}

TEST(Why, NamesTheOneMessageThatMattered) {
  const Asked asked = ask(watched_puppets(passing_on({n2})));
  ASSERT_TRUE(asked.why.cause);
  EXPECT_FALSE(asked.why.cause->later);
  EXPECT_TRUE(asked.told.passes);
  EXPECT_EQ(asked.told.setting, "/overrides/n2>n3#1 drop=1");
  EXPECT_EQ(asked.told.cause, "Without the Poke from n2 to n3 at 0.201s, the run passes.");
  EXPECT_EQ(asked.why.unavoidable, 0u) << "nothing is left to chance";
}

TEST(Why, SaysSoWhereNothingSingleSavesTheRun) {
  const Asked asked = ask(watched_puppets(passing_on({n1, n2})));
  ASSERT_TRUE(asked.why.cause);
  ASSERT_TRUE(asked.why.cause->later);
  EXPECT_EQ(asked.why.cause->later->time, test::at(milliseconds(201)));
  EXPECT_FALSE(asked.told.passes);
  EXPECT_EQ(asked.told.cause,
            "Removing a single message, fault or random choice does not prevent the failure (2 "
            "tried). Without "
            "the Poke from n1 to n2 at 0.101s, the run fails later, at 0.201s.");
}

TEST(Why, SaysSoWhereNothingAtAllHasAPartInIt) {
  Puppet::Config script;
  script.start = [](Puppet&, Ctx& ctx) { ctx.fact(Noted{kBad}); };
  const Asked asked = ask(watched_puppets(script));
  EXPECT_FALSE(asked.why.cause);
  EXPECT_EQ(asked.told.setting, "");
  EXPECT_EQ(asked.told.cause,
            "Removing a single message, fault or random choice does not prevent the failure.");
}

// n2 notes something bad once it has not heard of n1 for 150 ms.
TEST(Why, NamesTheFaultRatherThanWhatItLedTo) {
  Puppet::Config script;
  script.start = [](Puppet& self, Ctx& ctx) {
    ctx.set_timer(Timer::first, milliseconds(self.self == n1 ? 50 : 150));
  };
  script.timer = [](Puppet& self, Timer, uint64_t, Ctx& ctx) {
    if (self.self == n2) ctx.fact(Noted{kBad});
    if (self.self != n1) return;
    ctx.send(n2, Poke{});
    ctx.set_timer(Timer::first, milliseconds(50));
  };
  script.poke = [](Puppet&, const Poke&, NodeId, Ctx& ctx) {
    ctx.set_timer(Timer::first, milliseconds(150));
  };
  RunSpec spec = watched_puppets(script);
  spec.faults = {
      test::rule_at(milliseconds(420), test::action_on<faults::Crash>({n1}), milliseconds(300))};
  const Asked asked = ask(spec);
  EXPECT_EQ(asked.told.setting, "/overrides/fault 0#0 skip=1");
  EXPECT_EQ(asked.told.cause, "Without the crash of n1 at 0.420s, the run passes.");
}

// At 500 ms n1 tosses a coin; only one side leads to something bad, 100 ms later.
TEST(Why, FindsTheStepFromWhichChanceHelpsNoMore) {
  Puppet::Config script;
  script.start = [](Puppet& self, Ctx& ctx) {
    if (self.self != n3) ctx.set_timer(Timer::first, milliseconds(self.self == n1 ? 500 : 10));
  };
  script.timer = [](Puppet& self, Timer timer, uint64_t, Ctx& ctx) {
    if (self.self == n2) return ctx.set_timer(Timer::first, milliseconds(10));
    if (timer == Timer::second) return ctx.fact(Noted{kBad});
    if (ctx.pick(Pick::one, 2) == 1) ctx.set_timer(Timer::second, milliseconds(100));
  };
  const RunSpec spec = watched_puppets(script);
  uint64_t seed = 1;
  while (run(spec, seed).violations.empty()) ++seed;
  const Asked asked = ask(spec, seed);
  EXPECT_EQ(asked.told.setting, R"(/overrides/clock n1#1 late="3600s")");
  EXPECT_EQ(asked.told.cause, "Without n1's first timer at 0.500s, the run passes.");
  EXPECT_NE(asked.told.avoidable.find("at 0.500s, when n1's first timer fires"), std::string::npos)
      << asked.told.avoidable;
  for (const CurvePoint& point : asked.why.curve) {
    EXPECT_EQ(point.violated == point.continuations, point.step >= asked.why.unavoidable);
  }
}

TEST(Why, AnswersTheSameAgain) {
  const RunSpec spec = watched_puppets(passing_on({n2}));
  std::string first, second;
  for (std::string* text : {&first, &second}) {
    JsonWriter out(*text);
    out.begin_object();
    ask(spec).told.write(out, "time_ns");
    out.end_object();
  }
  EXPECT_EQ(first, second);
}

}  // namespace
}  // namespace ordain
