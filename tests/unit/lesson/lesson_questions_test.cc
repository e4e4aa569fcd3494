// What a page asks about lessons, and is told: texts in, JSON out.
#include <gtest/gtest.h>

#include "protocols/builtin.h"
#include "sim/base/strings.h"
#include "sim/scenario/json_reader.h"
#include "tests/support/paths.h"
#include "tests/support/process.h"
#include "tools/explorer/lesson/staged_run.h"
#include "tools/explorer/session.h"

namespace ordain::explorer {
namespace {

const char kLesson[] = R"(# Ping
One idea.
```json lesson
{"aim": "You can ping.", "minutes": 5}
```
## Lost
```json run
{"scenario": "ping.json", "set": ["/overrides/n1>n2#1 drop=1"], "expect": {"verdict": "pass"}}
```
```json at
{"event": "drop"}
```
## What now?
It hears nothing.
```json predict
{"options": [
  {"answer": "It gives up", "why": "It asks again.",
   "unless": {"fact": "sent", "where": {"round": 2}}},
  {"answer": "It asks again", "why": "A timer.", "when": {"fact": "sent", "where": {"round": 2}}}]}
```
# Answers
## What now?
```json answer
{"option": 2}
```
Ask them.
)";

Value ask(const std::string& what, const Value& more = Value::object()) {
  Value question = Value::object()
                       .with("do", Value::string(what))
                       .with("lesson", Value::string(kLesson))
                       .with("paths", Value::strings({"ping.json"}))
                       .with("scenarios", Value::strings({R"({"name": "ping", "protocol": "ping",
                                                              "nodes": 3, "duration": "1s"})"}));
  for (size_t i = 0; i < more.keys.size(); ++i) question.set(more.keys[i].name, more.items[i]);
  Session session(builtin_registry());
  return read_json(session.answer(write_value_inline(question)), "answer");
}

std::string at(const Value& value, const std::string& pointer) {
  const Value* found = value.at_pointer(pointer);
  return found == nullptr ? "nothing" : write_value_inline(*found);
}

TEST(LessonQuestions, AnOutlineRunsNothing) {
  EXPECT_EQ(write_value_inline(ask("outline")),
            R"({"title": "Ping", "idea": "One idea.", "aim": "You can ping.", "minutes": 5, )"
            R"("paths": ["ping.json"]})");
}

TEST(LessonQuestions, ALessonHasItsRunsAsTheyAreOpenedAndAPlaceForEachPart) {
  const Value lesson = ask("lesson");
  EXPECT_EQ(at(lesson, "/runs/0/seed"), "\"1\"");
  const Value scenario = read_json(lesson.at_pointer("/runs/0/scenario")->text, "run");
  EXPECT_EQ(at(scenario, "/overrides"), R"({"n1>n2#1 drop": 1})");
  EXPECT_EQ(at(scenario, "/expect"), R"({"verdict": "pass"})");
  EXPECT_EQ(at(lesson, "/parts/0/begin"), R"({"step": 0, "time_ns": 0})");
  EXPECT_EQ(at(lesson, "/parts/1/text"), "\"It hears nothing.\"");
  EXPECT_EQ(at(lesson, "/parts/1/question/options"), R"(["It gives up", "It asks again"])");
  EXPECT_EQ(at(lesson, "/parts/1/answer/text"), "\"Ask them.\"");
}

TEST(LessonQuestions, AnAnswerGetsItsReason) {
  const auto answer = [](int option) {
    return Value::object().with("part", Value::number(1)).with("option", Value::number(option));
  };
  const Value wrong = ask("grade", answer(1)), right = ask("grade", answer(2));
  EXPECT_EQ(at(wrong, "/right") + at(wrong, "/option"), "false2");
  EXPECT_EQ(at(wrong, "/why"), "\"It asks again.\"");
  EXPECT_EQ(at(right, "/right"), "true");
  EXPECT_EQ(at(ask("grade", Value::object().with("part", Value::number(0))), "/error"),
            "\"there is no question in this part\"");
}

const char kExercise[] = R"(# Raft
One idea.
```json lesson
{"aim": "You can commit.", "minutes": 5}
```
## Commit
Commit a second entry.
```json run
{"scenario": {"protocol": "raft", "nodes": 3, "clients": {"operations": 0}, "liveness": false,
              "duration": "2s"}, "expect": {"verdict": "pass"}}
```
```json break
{"when": {"fact": "committed", "where": {"index": 2}}, "may": ["MAY"], "most": 1, "why": "Done."}
```
# Answers
## Commit
```json answer
{"set": []}
```
)";

// Returns the grade of one entry, or the error.
std::string grade_of_entry(const std::string& may, const std::string& entry) {
  const std::string setting = R"(/continuation/events/-={"at": "1s", )" + entry + "}";
  const Value grade =
      ask("grade", Value::object()
                       .with("lesson", Value::string(replace_all(kExercise, "MAY", may)))
                       .with("part", Value::number(0))
                       .with("settings", Value::strings({setting})));
  return at(grade, grade.find("error") != nullptr ? "/error" : "/right");
}

TEST(LessonQuestions, AnEntryIsGradedLikeTheSettingThatItReplaces) {
  const std::string refused = R"("this setting may not be changed in this exercise")";
  const std::string put = R"("put": {"x": 1})", crash = R"("crash": "leader")";
  const std::string drop = R"("drop": {"message": "AppendEntries", "nth": 1})";
  EXPECT_EQ(grade_of_entry("/config/requests/-", put), "true");
  EXPECT_EQ(grade_of_entry("/config/requests/-", crash), refused);
  EXPECT_EQ(grade_of_entry("/faults/-", crash), "true");  // the next leader commits a no-op
  EXPECT_EQ(grade_of_entry("/faults/-", R"("crash": "follower")"), "false");
  EXPECT_EQ(grade_of_entry("/faults/-", put), refused);
  EXPECT_EQ(grade_of_entry("/overrides", drop), "false");
  EXPECT_EQ(grade_of_entry("/overrides", crash), refused);
  EXPECT_EQ(grade_of_entry("/network", drop), refused);
  EXPECT_EQ(grade_of_entry("/continuation/events/-", put), "true");
}

TEST(LessonQuestions, RaftsPlaygroundHasItsSpareOnlyOnRequest) {
  const auto digest = [](const std::string& folder, const std::string& setting) {
    LessonRun run;
    run.path = "../playgrounds/raft.json";
    run.expect = Value::object().with("verdict", Value::string("pass"));
    run.settings = {"/duration=1s", setting};
    const std::string text = test::read_text(test::source_dir() + folder + "/raft.json");
    return StagedRun(stage(run, "", text, builtin_registry()), "", builtin_registry())
        .result()
        .digest;
  };
  const std::string bundled = "/scenarios/playgrounds";
  const std::string released = "/tests/released/0.11/quirks/playground_without_spare";
  for (const char* setting : {"/seed=1", "/nodes=6"})
    EXPECT_EQ(digest(bundled, setting), digest(released, setting)) << setting;
  EXPECT_NE(digest(bundled, "/playground/spare=n6"), digest(released, "/seed=1"));
}

}  // namespace
}  // namespace ordain::explorer
