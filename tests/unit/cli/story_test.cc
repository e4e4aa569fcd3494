#include "tools/cli/story.h"

#include <gtest/gtest.h>

#include <sstream>

#include "tools/cli/reports/counterexample_text.h"

namespace ordain::cli {
namespace {

struct Chosen {
  uint64_t round = 0;
  BOOST_DESCRIBE_CLASS(Chosen, (), (round), (), ())
};
struct Moved {
  uint64_t to = 0;
  BOOST_DESCRIBE_CLASS(Moved, (), (to), (), ())
};
struct Secret {
  uint64_t x = 0;
  BOOST_DESCRIBE_CLASS(Secret, (), (x), (), ())
};

std::string tell(const FactEvent& event) {
  if (event.fact.is<Chosen>()) {
    return "is chosen in round " + std::to_string(event.fact.as<Chosen>().round);
  }
  if (event.fact.is<Moved>()) return "moves to " + std::to_string(event.fact.as<Moved>().to);
  return "";
}

TEST(StepsText, AShortRunIsCompleteWithALineForMostSteps) {
  const auto text_of = [](uint64_t length) {
    NumberedSteps steps;
    while (steps.count < length) {
      NumberedStep& step = steps.steps.emplace_back();
      step.number = ++steps.count;
      step.summary = std::string(100, 'x');
      step.key_reports = {{"lost", "Ping to n2"}};
      step.relevance = step.number == length ? Relevance::witness : Relevance::idle;
    }
    return steps_text(steps, Palette());
  };
  const std::string whole = text_of(40);
  EXPECT_EQ(whole.find("omitted"), whole.npos) << whole;
  EXPECT_LE(std::count(whole.begin(), whole.end(), '\n'), 56) << whole;
  EXPECT_NE(text_of(41).find("40 steps omitted"), whole.npos);
}

TEST(StepsText, AStepOfOneLineNamesItsLateMessageAndItsKeyField) {
  NumberedSteps steps;
  while (steps.count < 40) {
    NumberedStep& step = steps.steps.emplace_back();
    step.number = ++steps.count;
    step.message = "Commit";
    step.summary = std::string(100, 'x');
    step.one_line = "n2 receives Commit from n1: ok=false ...";
    step.key_reports = {{"lost", "Ping to n2"}};
    step.relevance = step.number > 2 ? Relevance::suspect : Relevance::routine;
  }
  steps.steps[0].gist = "n2 commits k0";
  steps.steps[0].key_reports = {{"late", "sent at the start, overtaken"}};
  const std::string text = steps_text(steps, Palette());
  EXPECT_PRED_FORMAT2(testing::IsSubstring, "n2 commits k0 (on a late Commit)", text);
  EXPECT_PRED_FORMAT2(testing::IsSubstring, "ok=false", text);
}

class StoryTest : public testing::Test {
 protected:
  StoryTest() : names_(3, {}), story_(names_, tell, Palette()) {}

  TraceEvent& at(int64_t ms, EventKind kind, uint32_t node) {
    event_ = {};
    event_.time = Time{ms * 1'000'000};
    event_.kind = kind;
    event_.node = NodeId(node);
    return event_;
  }
  template <class F>
  void fact(int64_t ms, uint32_t node, const F& fact) {
    at(ms, EventKind::fact, node).fact = Fact::of(fact);
    story_.take(event_);
  }
  void operation(OpPhase phase) {
    at(0, EventKind::operation, 3).op.phase = phase;
    story_.take(event_);
  }
  void plain(int64_t ms, EventKind kind, uint32_t node, uint64_t a = 0, uint64_t b = 0) {
    at(ms, kind, node);
    event_.a = a;
    event_.b = b;
    story_.take(event_);
  }

  Names names_;
  Story story_;
  TraceEvent event_;
};

size_t lines_in(const std::string& text) {
  return static_cast<size_t>(std::count(text.begin(), text.end(), '\n'));
}

TEST_F(StoryTest, TellsRareFactsAndFaultsOneByOne) {
  plain(0, EventKind::start, 0);
  fact(5, 1, Chosen{1});
  fact(6, 1, Secret{7});
  plain(7, EventKind::crash, 1, 0, 2);
  plain(9, EventKind::start, 1, 1);
  EXPECT_EQ(story_.text(),
            "    0.005s  n2 is chosen in round 1\n"
            "    0.007s  n2 crashes and loses 2 unsynced records\n"
            "    0.009s  n2 restarts\n");
}

TEST_F(StoryTest, SumsUpWhatHappensOftenAfterItsFirstFew) {
  fact(1, 0, Chosen{1});
  for (uint64_t i = 1; i <= 30; ++i) {
    fact(2, 0, Moved{i});
    operation(OpPhase::invoke);
    operation(i % 10 == 0 ? OpPhase::indeterminate : OpPhase::ok);
  }
  plain(3, EventKind::crash, 0);
  fact(4, 1, Moved{31});
  EXPECT_EQ(story_.text(),
            "    0.001s  n1 is chosen in round 1\n"
            "    0.002s  n1 moves to 1\n"
            "            1 operation ok\n"
            "    0.002s  n1 moves to 2\n"
            "            1 operation ok\n"
            "    0.002s  n1 moves to 3\n"
            "            25 operations ok; 3 operations indeterminate\n"
            "            n1 moves to 30 (last of 27 similar)\n"
            "    0.003s  n1 crashes\n"
            "            n2 moves to 31\n");
}

TEST_F(StoryTest, AKindOfFactThatStaysRareIsListedBesideOneThatDoesNot) {
  for (uint64_t i = 1; i <= 120; ++i) {
    fact(1, 0, Moved{i});
    if (i % 60 == 0) fact(2, 1, Chosen{i});
  }
  EXPECT_EQ(story_.text(),
            "    0.001s  n1 moves to 1\n"
            "    0.001s  n1 moves to 2\n"
            "    0.001s  n1 moves to 3\n"
            "            n1 moves to 60 (last of 57 similar)\n"
            "    0.002s  n2 is chosen in round 60\n"
            "            n1 moves to 120 (last of 60 similar)\n"
            "    0.002s  n2 is chosen in round 120\n");
}

// What a scenario is about may well happen twenty times: votes that split.
TEST_F(StoryTest, AShortStoryIsToldWhole) {
  for (uint64_t i = 1; i <= 40; ++i) fact(1, 0, Moved{i});
  EXPECT_EQ(lines_in(story_.text()), 40u);
  EXPECT_TRUE(story_.text().ends_with("n1 moves to 40\n"));
}

TEST_F(StoryTest, CountsFailedOperationsByFunction) {
  at(0, EventKind::operation, 3).op.phase = OpPhase::failed;
  event_.op.function = Function::cas;
  story_.take(event_);
  story_.take(event_);
  event_.op.asked = false;
  story_.take(event_);
  EXPECT_EQ(story_.text(),
            "            2 cas operations failed; 1 operation failed (never sent)\n");
}

TEST_F(StoryTest, ALongRunKeepsItsBeginningAndItsEnd) {
  for (int64_t i = 0; i < 100'000; ++i) plain(i, EventKind::phase, 0, 2);
  const std::string text = story_.text();
  EXPECT_LE(lines_in(text), 125u);
  EXPECT_TRUE(text.starts_with("    0.000s  the run ends\n    0.001s  the run ends\n"));
  EXPECT_TRUE(text.ends_with("   99.999s  the run ends\n"));
  EXPECT_NE(text.find("99880 lines omitted"), std::string::npos) << text;
}

TEST_F(StoryTest, SummarisesFrequentFaultsBetweenTheFirstAndTheLastFew) {
  for (int64_t i = 0; i < 150; ++i) plain(i, EventKind::crash, 0);
  const std::string text = story_.text();
  EXPECT_EQ(lines_in(text), 7u);
  EXPECT_NE(
      text.find("0.002s  n1 crashes\n            n1 crashes (last of 144 similar)\n    0.147s"),
      std::string::npos)
      << text;
}

TEST_F(StoryTest, AVerboseLineHasNumberTimeNodeAndSentence) {
  at(1234, EventKind::fact, 1).fact = Fact::of(Chosen{3});
  event_.number = 42;
  EXPECT_EQ(verbose_line(event_, names_, tell, Palette()),
            "     42  1.234000s  n2   chosen round=3  (is chosen in round 3)\n");
}

}  // namespace
}  // namespace ordain::cli
