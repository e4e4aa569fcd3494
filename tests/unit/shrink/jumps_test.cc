// Passes that jump: what no single step takes away goes when several things change at once, or
// under a seed that is rare.
#include <gtest/gtest.h>

#include "sim/explore/shrink/passes.h"
#include "tests/unit/shrink/toy.h"

namespace ordain {
namespace {

using namespace shrinking;
using test::names;
using test::Toy;

constexpr const char* kLossyStory = R"({"nodes": 3, "seed": 70, "duration": "1s",
  "clients": {"operations": 5, "think": ["0ms", "20ms"]},
  "overrides": {"n1>n2#1 drop": 1, "n1>n2#2 drop": 1, "n2>n1#5 drop": 1, "n3>n1#6 drop": 1,
                "n3>n1#7 drop": 1}})";

bool as_found(const Value& tree) {
  const Value* overrides = tree.find("overrides");
  return seed_of(tree) == 70 && overrides != nullptr && overrides->items.size() == 5 &&
         number_at(tree, "/clients/operations", 0) == 5;
}

// Messages that are not lost, slow links and another seed: each alone makes the violation go away.
bool slow_and_quiet(const Value& tree) {
  return tree.find("overrides") == nullptr && tree.at_pointer("/network/delay") != nullptr &&
         seed_of(tree) % 2 == 0;
}

TEST(FreshDraws, ChangeWhatHelpsOnlyTogether) {
  const Toy toy(kLossyStory, [](const Value& tree) {
    return as_found(tree) ||
           (slow_and_quiet(tree) && number_at(tree, "/clients/operations", 0) >= 2);
  });
  const Value tree = toy.after(fresh_draws);
  EXPECT_EQ(tree.find("overrides"), nullptr);
  EXPECT_EQ(number_at(tree, "/clients/operations", 0), 2u);
  EXPECT_EQ(tree.find("duration")->text.back(), 's');
}

TEST(FreshDraws, PutOneFaultInPlaceOfManyLostMessages) {
  const Toy toy(kLossyStory, [](const Value& tree) {
    return as_found(tree) || (tree.find("overrides") == nullptr && names(tree, "isolate"));
  });
  const Value tree = toy.after(fresh_draws);
  EXPECT_EQ(tree.find("overrides"), nullptr);
  EXPECT_EQ(faults_of(tree).size(), 1u);
}

TEST(FreshDraws, BringServersBackThatTheOriginalHad) {
  const Toy toy(kLossyStory, [](const Value& tree) {
    const bool lossy = tree.find("overrides") != nullptr;
    return number_at(tree, "/nodes", 0) == (lossy ? 2u : 3u) && (!lossy || as_found(tree));
  });
  Value two = toy.start;
  two.set("nodes", Value::number("2"));
  const ShrinkOptions options;
  Search search(toy.judge(), toy.start, toy.trial(toy.start), options);
  ASSERT_TRUE(search.attempt(two));
  fresh_draws(search);
  EXPECT_EQ(search.trial().size.faults, 0u);
  EXPECT_EQ(search.trial().size.nodes, 3u);
}

TEST(FreshDraws, LeaveShortStoriesAlone) {
  const Toy toy(R"({"seed": 3, "clients": {"operations": 3}, "faults": [{"at": "1s", "crash": "n1"},
                    {"at": "2s", "crash": "n2"}]})",
                [](const Value&) { return true; });
  EXPECT_EQ(toy.replays_of(fresh_draws), 0u);
}

TEST(FreshDraws, AreAFixedNumberAndEndWhereTheyBegan) {
  const Toy toy(kLossyStory, as_found);
  uint64_t replays = 0;
  EXPECT_EQ(write_value_inline(toy.after(fresh_draws, &replays)), write_value_inline(toy.start));
  EXPECT_GE(replays, 150u);
  EXPECT_LE(replays, 200u);
}

// Few operations do it only where there are few keys, and then under one seed in sixteen.
TEST(Walk, FindsTheStoryThatFailsWithLittle) {
  const char* story =
      R"({"seed": 3000, "duration": "1s", "clients": {"operations": 400, "keys": 8}})";
  const Toy toy(story, [](const Value& tree) {
    const uint64_t operations = number_at(tree, "/clients/operations", 0);
    if (operations == 400) return true;
    return seed_of(tree) % 16 == 1 && operations >= 3 * number_at(tree, "/clients/keys", 8) + 2;
  });
  EXPECT_LE(number_at(toy.after(walk), "/clients/operations", 0), 8u);
  EXPECT_GT(number_at(toy.after(fresh_draws), "/clients/operations", 0), 8u);
}

TEST(Walk, KeepsTheLastFaultsAsFarFromTheEndAsTheyWere) {
  Value story = read_json(R"({"seed": 3000, "duration": "10s", "faults": []})", "toy");
  for (int second = 1; second <= 9; ++second) {
    story.find("faults")->items.push_back(Value::object()
                                              .with("at", duration_value(seconds(second)))
                                              .with("crash", Value::string("n1")));
  }
  Toy toy(write_value_inline(story), [](const Value& tree) {
    const std::vector<Value>& faults = faults_of(tree);
    if (faults.size() == 9) return true;
    if (faults.size() != 2) return false;
    const auto at = [&](size_t i) {
      return duration_of(faults[i].find("at")).value_or(Duration{});
    };
    return at(0) < seconds(1) && at(1) == at(0) + seconds(1) &&
           duration_of(tree.find("duration")) == at(1) + seconds(1);
  });
  toy.in_liveness = true;
  EXPECT_EQ(faults_of(toy.after(walk)).size(), 2u);
}

TEST(Walk, LeavesAloneWhatCanBeFollowedAndEndsWhereItFindsNothing) {
  EXPECT_EQ(Toy(kLossyStory, as_found).replays_of(walk), 0u);
  const Toy stuck(R"({"seed": 3, "clients": {"operations": 9}})",
                  [](const Value& tree) { return number_at(tree, "/clients/operations", 0) == 9; });
  EXPECT_GT(stuck.replays_of(walk), 1000u);
  EXPECT_LE(stuck.replays_of(walk), 1504u);
}

// Passes that jump are part of the whole, and are not repeated from where they led nowhere because
// a value has become plainer.
TEST(Jumps, AreTriedOnceFromAStoryWithNoWayOut) {
  Value story = read_json(kLossyStory, "toy");
  story.set("faults",
            read_json(R"([{"when": {"fact": "elected"}, "crash": ["n1", "n2"]}])", "toy"));
  const std::string text = write_value_inline(story);
  const Toy stuck(text,
                  [](const Value& tree) { return as_found(tree) && faults_of(tree).size() == 1; });
  const ShrinkOptions options;
  Search search(stuck.judge(), stuck.start, stuck.trial(stuck.start), options);
  EXPECT_TRUE(run_passes(search));
  EXPECT_TRUE(faults_of(search.best())[0].find("crash")->is(Value::Kind::string));
  EXPECT_LE(search.replays(), 2400u);  // of which one walk takes 1,500

  const Toy free(text, [](const Value& tree) { return as_found(tree) || slow_and_quiet(tree); });
  Search jumping(free.judge(), free.start, free.trial(free.start), options);
  EXPECT_TRUE(run_passes(jumping));
  EXPECT_EQ(jumping.trial().size.faults, 0u);
}

// A long story jumps after one round of taking away, though a second would find something: loss
// that may go once a configuration key is gone.
TEST(Jumps, ComeEarlyToLongStories) {
  Value story = read_json(R"({"seed": 71, "config": {"heartbeat": "50ms"},
                              "duration": "2ms", "liveness": false,
                              "faults": [{"when": {"fact": "elected"}, "crash": "n1"}]})",
                          "toy");
  Value overrides = Value::object();
  for (int i = 1; i <= 25; ++i) {
    overrides.set("n1 election_timeout#" + std::to_string(i), Value::number(int64_t{1}));
  }
  story.set("overrides", std::move(overrides));
  const Toy toy(write_value_inline(story), [](const Value& tree) {
    const Value* named = tree.find("overrides");
    if (named == nullptr) return seed_of(tree) == 32;
    return named->items.size() == 25 && seed_of(tree) == 71 &&
           (names(tree, "crash") || !names(tree, "heartbeat"));
  });
  std::vector<std::string> passes;
  ShrinkOptions options;
  options.progress = [&](const ShrinkProgress& now) { passes.push_back(now.pass); };
  Search search(toy.judge(), toy.start, toy.trial(toy.start), options);
  EXPECT_TRUE(run_passes(search));
  ASSERT_GE(passes.size(), 2u);
  EXPECT_EQ(passes[0], "to defaults");
  EXPECT_EQ(passes[1], "walk");
}

}  // namespace
}  // namespace ordain
