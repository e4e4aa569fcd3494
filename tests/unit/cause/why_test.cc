// Runs made by hand, whose cause is known.
#include "sim/explore/cause/why.h"

#include <gtest/gtest.h>

#include "sim/explore/cause/told_why.h"
#include "sim/explore/counterexample/record_steps.h"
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

Asked ask(const RunSpec& spec, uint64_t seed = 1, const NumberedSteps* shrunk = nullptr) {
  Timeline timeline(spec, seed, [](const World&, uint32_t) {});
  WhySearch search(spec, seed, timeline, shrunk);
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

TEST(Why, OffersNoTimerAndNoPunctualMessage) {
  const Asked asked = ask(watched_puppets(passing_on({n2})));
  EXPECT_FALSE(asked.why.cause) << "the run needs n2's timer and its Poke, but any run has those";
  EXPECT_EQ(asked.why.tried, 0u);
  EXPECT_FALSE(asked.told.passes);
  EXPECT_EQ(asked.why.unavoidable, 0u) << "nothing is left to chance";
}

// n1 sends 1 and then 2. n2 notes something bad if they arrive in the other order.
TEST(Why, OffersALateMessageOnlyIfTheShrunkRunHasOne) {
  Puppet::Config script;
  script.start = [](Puppet& self, Ctx& ctx) {
    if (self.self != n1) return;
    ctx.send(n2, Poke{1});
    ctx.send(n2, Poke{2});
  };
  script.poke = [](Puppet& self, const Poke& poke, NodeId, Ctx& ctx) {
    if (std::exchange(self.number, poke.number) > poke.number) ctx.fact(Noted{kBad});
  };
  RunSpec spec = watched_puppets(script);
  spec.network.all.delay = Distribution::uniform(milliseconds(1), milliseconds(9));
  uint64_t seed = 1;
  while (run(spec, seed).violations.empty()) ++seed;
  const Asked alone = ask(spec, seed);
  EXPECT_EQ(alone.told.setting, "/overrides/n1>n2#1 drop=1");
  EXPECT_FALSE(alone.told.in_counterexample);

  const NumberedSteps steps = record_steps(spec, seed, run(spec, seed).violations.front());
  ToldWhy told = ask(spec, seed, &steps).told;
  told.conclude(steps, StepsOrigin::shrunk);
  EXPECT_TRUE(told.cause.starts_with(
      "The failure shrinks to 2 steps. Ordain cannot tell which step is faulty. Check the last "
      "steps and the late message of step 2 first. This run passes without the late Poke"))
      << told.cause;
}

TEST(Why, SaysSoWhereNothingAtAllHasAPartInIt) {
  Puppet::Config script;
  script.start = [](Puppet&, Ctx& ctx) { ctx.fact(Noted{kBad}); };
  const Asked asked = ask(watched_puppets(script));
  EXPECT_FALSE(asked.why.cause);
  EXPECT_EQ(asked.told.setting, "");
  EXPECT_EQ(asked.told.cause,
            "Ordain found no single fault or late message without which the run passes.");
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
  EXPECT_EQ(asked.told.thing, "the crash of n1 at 0.420s");

  NumberedSteps timers{{NumberedStep{}}, 1, 0, false, "never_bad is violated"};
  timers.steps.front().kind = EventKind::timer;
  ToldWhy told = ask(spec, 1, &timers).told;
  told.conclude(timers, StepsOrigin::shrunk);
  EXPECT_EQ(told.cause.find("crash"), std::string::npos) << "the shrunk run does without one";
}

// n2 notes something bad if it is poked after its restart at 210 ms.
TEST(Why, OffersNoCrashThatMayOnlyShiftTheSchedule) {
  const auto told_with = [](Duration until_poke, std::vector<FaultRule> faults) {
    Puppet::Config script;
    script.start = [until_poke](Puppet& self, Ctx& ctx) {
      if (self.self == n1) ctx.set_timer(Timer::first, until_poke);
      self.number = ctx.now().ns > 0 ? kBad : 0;
    };
    script.timer = [](Puppet&, Timer, uint64_t, Ctx& ctx) { ctx.send(n2, Poke{}); };
    script.poke = [](Puppet& self, const Poke&, NodeId, Ctx& ctx) { ctx.fact(Noted{self.number}); };
    RunSpec spec = watched_puppets(script);
    spec.faults = std::move(faults);
    NumberedSteps restart{{NumberedStep{}}, 1, 0, false, "never_bad is violated"};
    restart.steps.front().kind = EventKind::start;
    ToldWhy told = ask(spec, 1, &restart).told;
    told.conclude(restart, StepsOrigin::shrunk);
    return told.cause;
  };
  const auto crash = [](NodeId node, int64_t at) {
    return test::rule_at(milliseconds(at), test::action_on<faults::Crash>({node}),
                         milliseconds(10));
  };
  const std::string alone = told_with(milliseconds(250), {crash(n2, 200)});
  EXPECT_NE(alone.find("passes without the crash of n2"), std::string::npos) << alone;

  // The crash of n1 merely postpones its Poke.
  const std::string shifted = told_with(milliseconds(205), {crash(n2, 200), crash(n1, 202)});
  EXPECT_EQ(shifted.find("crash"), std::string::npos) << shifted;
  EXPECT_NE(shifted.find("offers no counterfactual"), std::string::npos) << shifted;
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
  EXPECT_EQ(asked.told.setting, "");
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
