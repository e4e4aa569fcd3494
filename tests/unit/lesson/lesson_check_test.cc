// That the run decides: what a lesson claims is held against it, and so are answers to its
// questions.
#include "tools/explorer/lesson/lesson_check.h"

#include <gtest/gtest.h>

#include "protocols/builtin.h"
#include "sim/base/error.h"

namespace ordain::explorer {
namespace {

// Three servers; the first question of n1 to n2 gets lost, so that it asks again.
const char kBegin[] = R"(# Ping
One idea.
```json lesson
{"aim": "You can ping.", "minutes": 5}
```
## Lost
```json run
{"scenario": {"name": "x", "protocol": "ping", "nodes": 3, "duration": "1s",
 "overrides": {"n1>n2#1 drop": 1}}, "expect": {"verdict": "pass"}}
```
```json at
{"event": "drop"}
```
)";

LessonStage stage(const std::string& more) {
  const auto no_file = [](const std::string&) -> std::string { return ""; };
  return LessonStage(read_lesson(kBegin + more, "x.md"), no_file, builtin_registry());
}

std::string complaints(const std::string& more) {
  std::string out;
  for (const Problem& problem : check_lesson(stage(more))) out += problem.text() + "\n";
  return out;
}

void expect_said(const std::string& more, const std::string& part) {
  const std::string said = complaints(more);
  EXPECT_NE(said.find(part), std::string::npos) << "missing: " << part << "\nin: " << said;
}

const char kPredict[] = R"(## What now?
```json predict
{"until": {"fact": "heard", "node": "n1", "where": {"from": "n2"}}, "options": [
  {"answer": "It asks again", "why": "a timer", "when": {"fact": "sent", "where": {"round": 2}}},
  {"answer": "It gives up", "why": "it does not",
   "unless": {"fact": "sent", "where": {"round": 2}}}]}
```
# Answers
## What now?
```json answer
)";

TEST(LessonCheck, HoldsClaimsAgainstTheRun) {
  EXPECT_EQ(complaints("```json holds\n[{\"when\": {\"event\": \"drop\", \"to\": \"n2\"}}]\n```\n"),
            "");
  expect_said("```json holds\n[{\"when\": {\"event\": \"drop\", \"to\": \"n3\"}}]\n```\n",
              "15:2: ## Lost: this condition does not hold at that moment");
  expect_said("```json holds\n[{\"unless\": {\"event\": \"drop\"}}]\n```\n", "does not hold");
  expect_said("## Never\n```json at\n{\"event\": \"drop\", \"nth\": 2}\n```\n", "never occurs");
  expect_said(
      "## Bad\n```json run\n{\"scenario\": {\"name\": \"x\", \"protocol\": \"ping\", \"nodes\": 3},"
      " \"expect\": {\"verdict\": \"undecided\"}}\n```\n",
      "the run has an unexpected result: pass");
}

// The second of two proposals violates the property. `opening` is part of the scenario.
std::string challenge(const std::string& opening, const std::string& solution,
                      const std::string& property = "safe_at") {
  return R"(## Challenge
```json run
{"scenario": {"protocol": "paxos", "nodes": 3, "mutants": ["px.ignore_accepted"], "duration": "1s",
 "playground": {"actions": [{"propose": "red"}]},
 "config": {"answer_learned": false}, "events": [{"at": "1ms", "propose": "red", "to": "n1"})" +
         opening + R"(]}, "expect": {"verdict": "pass"}}
```
```json challenge
{"why": "It ignores red.", "violates": ")" +
         property + "\"}\n```\n# Answers\n## Challenge\n```json answer\n{\"events\": " + solution +
         "}\n```\n";
}

TEST(LessonCheck, AChallengeIsSolvedByItsAnswerAndNotByWaiting) {
  const std::string blue = R"([{"at": "500ms", "propose": "blue", "to": "n2"}])";
  EXPECT_EQ(complaints(challenge("", blue)), "");
  expect_said(challenge("", R"([{"at": "500ms", "crash": "n2"}])"), "does not solve it");
  expect_said(challenge(R"(, {"at": "5s", "propose": "blue", "to": "n3"})", "[]"),
              "already solved");
  EXPECT_THROW(complaints(challenge("", blue, "safe")), InputError);
  EXPECT_THROW(complaints(challenge("", "3")), InputError);
  EXPECT_THROW(stage(challenge("", blue)).change(1, {"/nodes=2"}), InputError);
}

TEST(LessonCheck, ChecksABlockHoweverItsFenceIsWritten) {
  const std::string claim = R"([{"unless": {"event": "drop"}}])";
  for (const char* margin : {" ", "    ", "\t", "> "}) {
    expect_said(margin + ("```json holds\n" + (margin + claim) + "\n") + margin + "```\n",
                "does not hold");
  }
  for (const char* info : {" json holds", "json  holds ", "json\tholds", "JSON holds"}) {
    expect_said("```" + (info + ("\n" + claim)) + "\n```\n", "does not hold");
  }
  expect_said("~~~json holds\n" + claim + "\n~~~\n", "does not hold");
  const std::string quoted = "````markdown\n```json holds\n" + claim + "\n```\n";
  EXPECT_EQ(complaints(quoted + "````\n"), "");
  EXPECT_THROW(stage(quoted), InputError);
}

TEST(LessonCheck, AFailedAttemptToBreakIsToldWhatItMisses) {
  const auto ending = [](const std::string& goal) {
    const std::string part = "## B\n```json break\n{\"why\": \"x\", " + goal + "}\n```\n";
    return stage(part + "# Answers\n## B\n").change(1, {}).ending;
  };
  EXPECT_EQ(ending(R"("when": {"fact": "sent", "node": "n3", "where": {"round": 9}})"),
            "The task asks for a run in which n3 reports \"sent\" (round = 9). "
            "That never happens in yours.");
  EXPECT_EQ(ending(R"("unless": {"event": "drop", "to": "n2"})"),
            "At 0.000s, a node has a \"drop\" event (to = n2). Your changes must prevent that.");
}

TEST(LessonCheck, OnePredictionComesTrue) {
  EXPECT_EQ(complaints(std::string(kPredict) + "{\"option\": 1}\n```\n"), "");
  expect_said(std::string(kPredict) + "{\"option\": 2}\n```\n", "option 1 is correct");
  const Grade wrong = stage(std::string(kPredict) + "{\"option\": 1}\n```\n").predict(1, 2);
  EXPECT_FALSE(wrong.right);
  EXPECT_EQ(wrong.option, 1u);
  EXPECT_EQ(wrong.why, "it does not");
}

const char kBreak[] = R"(## Break it
```json break
{"when": {"event": "drop", "to": "n3"}, "may": ["/overrides"], "why": "lost"}
```
# Answers
## Break it
```json answer
)";

TEST(LessonCheck, ChangesAreGradedByTheRunWithThem) {
  EXPECT_EQ(complaints(std::string(kBreak) + "{\"set\": [\"/overrides/n1>n3#1 drop=1\"]}\n```\n"),
            "");
  expect_said(std::string(kBreak) + "{\"set\": [\"/overrides/n3>n1#1 drop=1\"]}\n```\n",
              "the answer does not solve it");
  const LessonStage lesson = stage(std::string(kBreak) + "{\"set\": []}\n```\n");
  EXPECT_THROW(lesson.change(1, {"/nodes=4"}), InputError);
  EXPECT_THROW(lesson.change(1, {"/overrides/a=1", "/overrides/b=1"}), InputError);
}

std::string rule(const std::string& when) {
  return "```json rules\n[{\"code\": [\"on timeout:\"], \"when\": " + when + "}]\n```\n";
}

TEST(LessonCheck, ARuleMustFireInItsRun) {
  EXPECT_EQ(complaints(rule(R"({"fact": "heard"})")), "");
  expect_said(rule(R"({"event": "partition"})"), "this rule never fires in the run");
  EXPECT_THROW(complaints(rule(R"({"fact": "herd"})")), InputError);
  EXPECT_THROW(complaints(rule(R"({"fact": "heard", "nth": 2})")), InputError);
  EXPECT_THROW(complaints(rule("null")), InputError);
  EXPECT_THROW(
      complaints("```json rules\n[{\"code\": [\"\"], \"when\": {\"fact\": \"heard\"}}]\n```\n"),
      InputError);
}

TEST(LessonCheck, ARuleMayHaveABlankLine) {
  EXPECT_EQ(complaints("```json rules\n"
                       R"([{"code": ["a", "", "b"], "when": {"fact": "heard"}}])"
                       "\n```\n"),
            "");
}

TEST(LessonCheck, AListOfRulesMayNotBeEmpty) {
  EXPECT_THROW(complaints("```json rules\n[]\n```\n"), InputError);
}

TEST(LessonCheck, AMisspelledMessageIsNoEvidenceOfAbsence) {
  const auto never = [](const std::string& type) {
    return "```json holds\n[{\"unless\": {\"event\": \"deliver\", \"message\": \"" + type +
           "\"}}]\n```\n";
  };
  EXPECT_EQ(complaints(never("Pong")), "");
  expect_said(never("Pnog"), "unknown message type");
}

TEST(LessonCheck, ARuleFiresInTheStepOfEachMatch) {
  const LessonStage lesson = stage(rule(R"({"fact": "heard", "node": "n1"})"));
  const Value& when = lesson.lesson().parts[0].rules[0].when;
  const StagedRun& run = lesson.run(0);
  const RunPlace first = *run.find(when, {}), second = *run.find(when, first);
  EXPECT_EQ(run.steps_of(when), (std::vector<uint32_t>{first.step, second.step}));
}

TEST(LessonCheck, LinksNumberTheListedPartsFirst) {
  const auto links = [](const std::string& order) {
    std::string text = std::string(kBegin) + "## Second\n## Third\n";
    text.insert(text.find("\"minutes\""), "\"link_order\": " + order + ", ");
    return linked_parts(read_lesson(text, "x.md"));
  };
  EXPECT_EQ(links("[]"), (std::vector<size_t>{0, 1, 2}));
  EXPECT_EQ(links(R"(["Third", "Lost", "Third"])"), (std::vector<size_t>{2, 0, 2, 1}));
  EXPECT_THROW(links(R"(["Fourth"])"), InputError);
}

TEST(LessonCheck, AFixMustHoldForManySeeds) {
  const std::string fix = R"(## Fix it
```json run
{"scenario": {"name": "x", "protocol": "placement", "nodes": 30, "duration": "1s",
  "config": {"methods": ["ring"], "tokens": 1}}, "expect": {"violates": "balanced"}}
```
```json fix
{"may": ["/config/tokens"], "seeds": 5, "why": "many small parts"}
```
# Answers
## Fix it
```json answer
{"set": ["/config/tokens=)";
  EXPECT_EQ(complaints(fix + "100\"]}\n```\n"), "");
  expect_said(fix + "2\"]}\n```\n", "the answer does not solve it; seed 1: balanced");
}

TEST(LessonCheck, ASpottedStepIsEarlyRightOrLate) {
  const LessonStage lesson = stage(
      "## Find it\n```json spot\n{\"moment\": {\"fact\": \"heard\", \"node\": \"n1\"}, \"why\": "
      "\"so\"}\n"
      "```\n# Answers\n## Find it\nThere.\n");
  const uint32_t step = lesson.part(1).end.step;
  EXPECT_TRUE(lesson.spot(1, step).right);
  EXPECT_EQ(lesson.spot(1, step).why, "so");
  EXPECT_EQ(lesson.spot(1, step - 1).ending, "It has not happened yet.");
  EXPECT_EQ(lesson.spot(1, step + 1).ending, "It happened earlier.");
}

}  // namespace
}  // namespace ordain::explorer
