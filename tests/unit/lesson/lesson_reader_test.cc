// What a lesson's text means, and what its author is told of a mistake.
#include <gtest/gtest.h>

#include "sim/base/error.h"
#include "tools/explorer/lesson/lesson.h"

namespace ordain::explorer {
namespace {

const char kHead[] = R"(# Ping

One idea.

```json lesson
{"aim": "You can ping.", "minutes": 5}
```
)";
const char kRun[] = R"(
## First

Some *text*.

```json run
{"scenario": "../ping/happy.json", "expect": {"verdict": "pass"}}
```

```text
## no heading
```
)";

std::string lesson(const std::string& more) { return std::string(kHead) + kRun + more; }

// Everything that is said of the text; "" when it is fine.
std::string complaint(const std::string& text) {
  try {
    read_lesson(text, "x.md");
    return "";
  } catch (const InputError& error) {
    return error.what();
  }
}

TEST(LessonReader, CutsTextAtHeadingsAndTakesLiveBlocksOut) {
  const Lesson read = read_lesson(lesson("\n## Second\n\nMore.\n"), "x.md");
  EXPECT_EQ(read.title, "Ping");
  EXPECT_EQ(read.idea, "One idea.");
  EXPECT_EQ(read.minutes, 5u);
  ASSERT_EQ(read.parts.size(), 2u);
  EXPECT_EQ(read.parts[0].title, "First");
  EXPECT_EQ(read.parts[0].text, "Some *text*.\n\n\n```text\n## no heading\n```");
  EXPECT_EQ(read.parts[1].text, "More.");
  ASSERT_EQ(read.runs.size(), 1u);
  EXPECT_EQ(read.runs[0].path, "../ping/happy.json");
}

TEST(LessonReader, AnswersStandApart) {
  const Lesson read = read_lesson(
      lesson(
          "\n## Find it\n```json spot\n{\"moment\": {\"event\": \"drop\"}, \"why\": \"so\"}\n```\n"
          "# Answers\n## Find it\nIn the middle.\n"),
      "x.md");
  ASSERT_TRUE(read.parts[1].question);
  EXPECT_EQ(read.parts[1].question->kind, QuestionKind::spot);
  ASSERT_TRUE(read.parts[1].answer);
  EXPECT_EQ(read.parts[1].answer->text, "In the middle.");
}

TEST(LessonReader, PicturesLastUntilTheNextShowBlockOrRun) {
  using enum LessonView;
  const Lesson read = read_lesson(lesson(R"(
## Names two
```json show
["messages", "diagram"]
```
## Keeps them
## Has another run
```json run
{"scenario": "a.json", "expect": {}, "view": "clients"}
```
## Names one before its run
```json show
["vector"]
```
```json run
{"scenario": "a.json", "expect": {}}
```
)"),
                                  "x.md");
  std::vector<std::vector<LessonView>> shown;
  shown.reserve(read.parts.size());
  for (const LessonPart& part : read.parts) shown.push_back(part.show);
  const std::vector<std::vector<LessonView>> expected = {
      {cluster, state}, {messages, cluster}, {messages, cluster}, {cluster, clients}, {vector}};
  EXPECT_EQ(shown, expected);
}

struct Row {
  std::string text;
  std::vector<std::string> parts;  // of what is said
};

std::vector<Row> rows() {
  return {
      {"", {"a lesson must begin with its title", "a lesson needs at least one part"}},
      {"# Ping\n", {"idea is missing", "\"minutes\" are missing", "```json lesson"}},
      {std::string(kHead), {"a lesson needs at least one part", "## Title"}},
      {std::string(kHead) + "## First\nText\n", {"8:1", "the first part needs a run"}},
      {lesson("```json rnu\n{}\n```\n"), {"20:1", "did you mean \"run\"?"}},
      {lesson("```json at\n{\n```\n"), {"not JSON", "22:"}},
      {lesson("```json at\n{}"), {"this block is not closed"}},
      {lesson("### Deep\n"), {"only two levels of headings"}},
      {lesson("# Again\n"), {"only one title"}},
      {lesson("```json holds\n[{}]\n```\n"), {"21:2", "the condition is empty"}},
      {lesson("```json at\n{\"event\": \"drop\"}\n```\n```json at\n{\"event\": \"drop\"}\n```\n"),
       {"only one moment"}},
      {lesson("```json run\n{\"scenaro\": \"x.json\"}\n```\n"),
       {"did you mean \"scenario\"?", "\"expect\" is missing"}},
      {lesson("```json spot\n{\"moment\": {\"event\": \"drop\"}, \"why\": \"so\"}\n```\n"),
       {"this question has no answer", "# Answers", "## First"}},
      {lesson("```json predict\n{\"options\": []}\n```\n"), {"at least two options"}},
      {lesson("```json show\n[]\n```\n"), {"20:1", "one or two pictures"}},
      {lesson("```json show\n[\"mesages\"]\n```\n"), {"did you mean \"messages\"?"}},
      {lesson("```json show\n[\"lamport\", \"vector\"]\n```\n"), {"the same picture"}},
      {lesson("```json show\n[\"state\"]\n```\n```json show\n[\"state\"]\n```\n"),
       {"only one `show` block"}},
      {lesson("# Answers\n## Frist\n"), {"no part is called", "did you mean \"First\"?"}},
  };
}

TEST(LessonReader, SaysWhatIsWrongAndWhere) {
  EXPECT_EQ(complaint(lesson("")), "");
  for (const Row& row : rows()) {
    const std::string said = complaint(row.text);
    for (const std::string& part : row.parts) {
      EXPECT_NE(said.find(part), std::string::npos)
          << "missing: " << part << "\nin: " << said << "\nof: " << row.text;
    }
  }
}

}  // namespace
}  // namespace ordain::explorer
