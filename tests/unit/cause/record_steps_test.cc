#include "sim/explore/counterexample/record_steps.h"

#include <gtest/gtest.h>

#include <cstdlib>
#include <sstream>

#include "sim/check/state_invariant.h"
#include "sim/explore/shrink/witnesses.h"
#include "tests/support/lab.h"
#include "tools/cli/reports/counterexample_text.h"
#include "tools/cli/story.h"

namespace ordain {
namespace {

using test::Noted;
using test::Poke;
using test::Puppet;
using Timer = Puppet::Timer;

constexpr NodeId kFirst(0), kSecond(1), kThird(2);
constexpr uint64_t kForbidden = 666;

struct NeverForbidden : PropertyOf<NeverForbidden> {
  std::string_view name() const override { return "safe"; }
  std::vector<const FactType*> facts() const override { return {&kFactType<Noted>}; }
  void on_fact(const FactEvent& event, Report& report) override {
    if (event.fact.as<Noted>().number == kForbidden) report.violated(name(), "666", event);
  }
};

// Each message takes 1 ms, except that n1's first message to n2 takes `late` more.
RunSpec spec_of(Puppet::Config script, Duration late = {}) {
  RunSpec out = test::puppets(std::move(script));
  out.group().properties = {[] { return std::make_unique<NeverForbidden>(); }};
  out.network.all.delay = Distribution::constant(milliseconds(1));
  out.liveness.on = false;
  const Site site{Stream::link, static_cast<uint8_t>(LinkAspect::delay), 0, 1, 1};
  out.overrides =
      std::make_shared<const Overrides>(Overrides{{site, static_cast<uint64_t>(late.ns)}});
  return out;
}

NumberedSteps steps_of(const RunSpec& spec, bool programs = false) {
  RecordStepsOptions options;
  options.phrases.shows_messages = programs;
  return record_steps(spec, 1, run(spec, 1).violations.at(0), options);
}

// n1 sends the forbidden number after 1 ms, and then counts up to `last`, once a millisecond.
Puppet::Config counting(uint64_t last) {
  Puppet::Config script;
  script.start = [](Puppet& self, Ctx& ctx) {
    if (self.self == kFirst) ctx.set_timer(Timer::first, milliseconds(1));
  };
  script.timer = [last](Puppet& self, Timer, uint64_t, Ctx& ctx) {
    ctx.send(kSecond, Poke{self.number == 0 ? kForbidden : self.number});
    if (self.number++ < last) ctx.set_timer(Timer::first, milliseconds(1));
  };
  script.poke = [](Puppet&, const Poke& poke, NodeId, Ctx& ctx) { ctx.fact(Noted{poke.number}); };
  return script;
}

TEST(RecordSteps, MarkAnOvertakenMessageWithItsSendingStep) {
  const NumberedSteps steps = steps_of(spec_of(counting(1), milliseconds(50)));
  ASSERT_EQ(steps.count, 4U);
  ASSERT_EQ(steps.steps.size(), 4U);
  EXPECT_EQ(steps.steps[1].changes.back().text(), "number: 1 -> 2");
  EXPECT_EQ(steps.steps[2].late, "");
  EXPECT_EQ(steps.steps[2].sent_in, 2U);
  EXPECT_EQ(steps.steps[3].headline(), "n2 receives Poke from n1: number=666");
  EXPECT_EQ(steps.steps[3].late, "sent in step 1, overtaken");
  EXPECT_EQ(steps.steps[3].reports.at(0).text, "noted number=666");
  EXPECT_EQ(steps.ending, "safe is violated: 666");
}

TEST(RecordSteps, MarkAMessageWhoseReceiverRestarted) {
  RunSpec spec = spec_of(counting(0), milliseconds(50));
  spec.faults = {
      test::rule_at(milliseconds(10), test::action_on<faults::Crash>({kSecond}), milliseconds(5))};
  const NumberedSteps steps = steps_of(spec);
  ASSERT_EQ(steps.count, 4U);
  EXPECT_EQ(steps.steps[2].text, "n2 restarts");
  EXPECT_EQ(steps.steps[2].changes.at(0).text(), "recovered: false -> true");
  EXPECT_EQ(steps.steps[3].late, "sent in step 1, in flight when n2 restarted");
}

TEST(RecordSteps, CutALongRunAndKeepItsFaultsAndItsLastStep) {
  RunSpec spec = spec_of(counting(400), milliseconds(500));
  spec.faults = {test::rule_at(milliseconds(200), test::action_on<faults::Crash>({kThird}))};
  const NumberedSteps steps = steps_of(spec);
  EXPECT_EQ(steps.count, 2 * 401U + 1);
  EXPECT_LE(steps.steps.size(), 200U);
  EXPECT_EQ(steps.steps.back().number, steps.count);
  const std::string text = cli::steps_text(steps, {});
  EXPECT_NE(text.find(" steps omitted"), text.npos) << text;
  EXPECT_NE(text.find("n3 crashes"), text.npos) << text;
  EXPECT_NE(text.find("failure  safe is violated: 666\n"), text.npos) << text;
  EXPECT_LE(std::count(text.begin(), text.end(), '\n'), 32);
  ASSERT_EQ(steps.highlights().steps.size(), 3U);
  EXPECT_EQ(steps.highlights().steps[0].number, 1U) << "it has sent the last step's message";
  EXPECT_EQ(steps.highlights().steps[1].fields, "number=400") << "it has the last checked fact";
}

// It is violated by 666 after 7, and crashes unless the first number that it sees is 1.
struct NotAfterSeven : PropertyOf<NotAfterSeven, NeverForbidden> {
  void on_fact(const FactEvent& event, Report& report) override {
    const uint64_t number = event.fact.as<Noted>().number;
    if (!std::exchange(has_begun, true) && number != 1) std::abort();
    has_seven = has_seven || number == 7;
    if (has_seven) NeverForbidden::on_fact(event, report);
  }
  bool has_begun = false, has_seven = false;
};

TEST(RecordSteps, KeepTheInferredWitnessesOfALongRun) {
  RunSpec spec = spec_of(counting(3000), seconds(4));
  spec.duration = seconds(5);
  spec.group().properties = {[] { return std::make_unique<NotAfterSeven>(); }};
  const Violation violation = shrinking::with_witnesses(spec, 1, run(spec, 1).violations.at(0));
  std::vector<std::string> witnesses;
  for (const NumberedStep& step : record_steps(spec, 1, violation).highlights().steps) {
    if (step.is_witness) witnesses.push_back(step.fields);
  }
  EXPECT_EQ(witnesses, (std::vector<std::string>{"number=1", "number=7", "number=666"}));
}

TEST(RecordSteps, KeepTheSenderOfEarlyEvidence) {
  RunSpec spec = spec_of(counting(400), milliseconds(500));
  spec.group().properties = {[] { return std::make_unique<NotAfterSeven>(); }};
  const Violation violation = shrinking::with_witnesses(spec, 1, run(spec, 1).violations.at(0));
  const NumberedSteps steps = record_steps(spec, 1, violation);
  const auto seven =
      std::find_if(steps.steps.begin(), steps.steps.end(),
                   [](const NumberedStep& step) { return step.fields == "number=7"; });
  ASSERT_NE(seven, steps.steps.end());
  const std::string text = cli::steps_text(steps, {});
  EXPECT_NE(text.find(" " + std::to_string(seven->sent_in) + "  0.008s  n1's"), text.npos) << text;
  EXPECT_NE(text.find("sends  Poke to n2"), text.npos) << text;
}

struct AwaitsThird : PropertyOf<AwaitsThird, NeverForbidden> {
  PropertyKind kind() const override { return PropertyKind::eventually; }
  void on_fact(const FactEvent& /*event*/, Report& /*report*/) override {}
  std::string pending() const override { return "no response"; }
  GoalSubject pending_subject() const override { return {kThird}; }
};

TEST(RecordSteps, ShowTheStepInWhichTheAwaitedClientGaveUp) {
  Puppet::Config script;
  script.start = [](Puppet& self, Ctx& ctx) {
    if (self.self == kThird) ctx.operation({.phase = OpPhase::invoke, .number = 1});
    ctx.set_timer(Timer::first, milliseconds(100));
  };
  script.timer = [](Puppet& self, Timer, uint64_t, Ctx& ctx) {
    if (++self.number == 20 && self.self == kThird)
      return ctx.operation({.phase = OpPhase::indeterminate, .number = 1});
    ctx.set_timer(Timer::first, milliseconds(100));
  };
  RunSpec spec = test::puppets(std::move(script));
  spec.duration = seconds(1);
  spec.liveness.on = true;
  spec.group().properties = {[] { return std::make_unique<AwaitsThird>(); }};
  const std::string text = cli::steps_text(steps_of(spec), {});
  EXPECT_PRED_FORMAT2(testing::IsSubstring, "(indeterminate)", text);
  EXPECT_PRED_FORMAT2(testing::IsSubstring, "given up at 2.000s", text);
}

TEST(RecordSteps, ShowAFactOrElseTheStateWithoutDeclarations) {
  const NumberedSteps steps = steps_of(spec_of(counting(1), milliseconds(50)));
  ASSERT_EQ(steps.steps.at(1).key_reports.size(), 1U);
  EXPECT_NE(steps.steps[1].key_reports[0].text.find("number: 1 -> 2"), std::string::npos);
  EXPECT_EQ(steps.steps.at(2).summary, "n2 receives Poke from n1: number=1");
  ASSERT_EQ(steps.steps[2].key_reports.size(), 1U);
  EXPECT_EQ(steps.steps[2].key_reports[0].text, "n2 noted number=1");
}

TEST(RecordSteps, NameTheTriggerOfAFaultAndShowItsReport) {
  RunSpec spec = spec_of(counting(400), milliseconds(500));
  FaultRule rule = test::rule_at({}, test::action_on<faults::Crash>({kThird}));
  rule.trigger.kind = TriggerKind::fact;
  rule.trigger.fact = {&kFactType<Noted>, kNoNode, {{0, Comparison::equal, 77}}};
  rule.trigger.after_low = rule.trigger.after_high = milliseconds(20);
  spec.faults = {rule};
  std::vector<std::string> causes;
  for (const KeyCause& cause : steps_of(spec).causes) causes.push_back(cause.text);
  EXPECT_EQ(causes, (std::vector<std::string>{"n2 reports noted number=77",
                                              "n3 crashes (triggered by the fact noted)",
                                              "n2 reports noted number=400"}));
}

TEST(RecordSteps, PrintTheStateThatViolatesAnInvariant) {
  RunSpec spec = spec_of(counting(9));
  spec.group().properties = {[] {
    const auto check = [](const NodeStates& nodes) {
      for (const auto& [id, node] : nodes.running<Puppet>()) {
        if (node.number == 2) return std::string("too large");
      }
      return std::string();
    };
    return std::make_unique<StateInvariant>("small", check, false);
  }};
  const NumberedSteps steps = steps_of(spec);
  ASSERT_EQ(steps.at_violation.size(), 3U);
  EXPECT_TRUE(steps.at_violation[0].summary.ends_with(" number=2"));
  const std::string text = cli::steps_text(steps, {});
  EXPECT_NE(text.find("final  n3: recovered=false heard=[] fired=[]"), text.npos) << text;
}

TEST(RecordSteps, MarkAnOverdueTimer) {
  RunSpec spec = spec_of(counting(0));
  const Site site{Stream::clock, static_cast<uint8_t>(ClockAspect::late), 0, 0, 1};
  spec.overrides = std::make_shared<const Overrides>(Overrides{{site, 30'000'000}});
  const std::string text = cli::steps_text(steps_of(spec), {});
  EXPECT_NE(text.find("n1's first timer fires, 30ms overdue"), text.npos) << text;
  EXPECT_NE(text.find("timing  this schedule delays some timers"), text.npos) << text;
}

TEST(RecordSteps, EndWithAHandlerThatThrows) {
  Puppet::Config script = counting(9);
  script.poke = [](Puppet&, const Poke&, NodeId, Ctx&) { throw std::runtime_error("no room"); };
  const NumberedSteps steps = steps_of(spec_of(script));
  EXPECT_EQ(steps.steps.back().text, "n2 receives Poke from n1");
  EXPECT_NE(steps.ending.find("no room"), std::string::npos);
}

// n1's timer fires every millisecond, and has an effect only the tenth time.
Puppet::Config mostly_idle() {
  Puppet::Config script = counting(0);
  script.timer = [](Puppet& self, Timer, uint64_t, Ctx& ctx) {
    if (++self.number < 10) return ctx.set_timer(Timer::first, milliseconds(1));
    ctx.log("sending " + std::string(200, 'x'));
    ctx.send(kSecond, Poke{kForbidden});
  };
  return script;
}

TEST(RecordSteps, FoldTheIdleTimersOfProgramsAndHideTheirState) {
  EXPECT_EQ(steps_of(spec_of(mostly_idle())).count, 11U);
  const NumberedSteps steps = steps_of(spec_of(mostly_idle()), true);
  EXPECT_EQ(steps.count, 2U);
  EXPECT_EQ(steps.idle_timers, 9U);
  EXPECT_EQ(steps.steps.at(0).reports.at(0).kind, "log");
  EXPECT_TRUE(steps.steps[0].changes.empty());
  std::istringstream lines(cli::counterexample_text(steps, "", {}));
  for (std::string line; std::getline(lines, line);) EXPECT_LE(line.size(), 80U) << line;
}

TEST(RecordSteps, TheTimelineOfProgramsHasMessagesAndLogLines) {
  const RunSpec spec = spec_of(mostly_idle());
  const Names names(make_cast(spec));
  cli::Story story(names, nullptr, {}, true);
  for (const TraceEvent& event : run(spec, 1, {.record_trace = true}).trace) story.take(event);
  const std::string text = story.text();
  EXPECT_NE(text.find("n1 logs: sending"), text.npos) << text;
  EXPECT_NE(text.find("n2 receives Poke from n1: number=666"), text.npos) << text;
  EXPECT_EQ(text.find("timer"), text.npos) << text;
}

}  // namespace
}  // namespace ordain
