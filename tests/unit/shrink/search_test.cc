// The search's rules: what may become the best, and that budgets and jobs only bound it.
#include "sim/explore/shrink/search.h"

#include <gtest/gtest.h>

#include "sim/explore/shrink/schedules.h"
#include "tests/unit/shrink/toy.h"

namespace ordain {
namespace {

using namespace shrinking;
using test::names;
using test::Toy;

Value tree_of(const std::string& json) { return read_json(json, "toy"); }

TEST(ShrinkSearch, TakesTheFirstCandidateThatFailsTheSameWay) {
  const Toy toy(R"({"x": 9})", [](const Value& tree) { return !names(tree, "2"); });
  const ShrinkOptions options;
  Search search(toy.judge(), toy.start, toy.trial(toy.start), options);
  const std::vector<Value> candidates{tree_of(R"({"x": 2})"), tree_of(R"({"x": 3})"),
                                      tree_of(R"({"x": 4})")};
  EXPECT_EQ(search.first_of(candidates), std::optional<size_t>(1));
  EXPECT_EQ(write_value_inline(search.best()), R"({"x": 3})");
  EXPECT_EQ(search.replays(), 2u);
}

TEST(ShrinkSearch, NeverGrows) {
  const Toy toy(R"({"nodes": 3, "clients": {"operations": 5}})", [](const Value&) { return true; });
  const ShrinkOptions options;
  Search search(toy.judge(), toy.start, toy.trial(toy.start), options);
  EXPECT_FALSE(search.attempt(tree_of(R"({"nodes": 4, "clients": {"operations": 1}})")));
  EXPECT_FALSE(search.attempt(tree_of(R"({"nodes": 2, "clients": {"operations": 6}})")));
  EXPECT_FALSE(search.attempt(tree_of(R"({"nodes": 3, "faults": [{"at": "1s", "crash": "n1"}]})")));
  EXPECT_TRUE(search.attempt(tree_of(R"({"nodes": 2, "clients": {"operations": 5}})")));
}

TEST(ShrinkSearch, ShortensARunThatWasAllowedToGrow) {
  const Toy toy(R"({"clients": {"operations": 5}})", [](const Value&) { return true; });
  const ShrinkOptions options;
  Search search(toy.judge(), toy.start, toy.trial(toy.start), options);
  search.allow_longer_runs();
  ASSERT_TRUE(search.attempt(tree_of(R"({"clients": {"operations": 40}, "overrides": {"a": 1}})")));
  search.allow_longer_runs(false);
  EXPECT_FALSE(search.attempt(tree_of(R"({"clients": {"operations": 41}})")));
  EXPECT_TRUE(search.attempt(tree_of(R"({"clients": {"operations": 20}, "overrides": {"a": 1}})")));
}

TEST(ShrinkSearch, KnowsWhatItHasTriedAndNeverGoesBack) {
  const Toy toy(R"({"x": 9})", [](const Value& tree) { return !names(tree, "2"); });
  const ShrinkOptions options;
  Search search(toy.judge(), toy.start, toy.trial(toy.start), options);
  EXPECT_FALSE(search.attempt(tree_of(R"({"x": 2})")));
  EXPECT_FALSE(search.attempt(tree_of(R"({"x": 2})")));
  EXPECT_EQ(search.replays(), 1u);
  EXPECT_TRUE(search.attempt(tree_of(R"({"x": 8})")));
  EXPECT_FALSE(search.attempt(toy.start));
  EXPECT_EQ(search.replays(), 2u);
}

TEST(ShrinkSearch, CountsWhatViolatesSomethingElseAsASlip) {
  const Toy toy(R"({"x": 9})", [](const Value&) { return true; });
  Judge judge = toy.judge();
  judge.try_out = [](const Value& tree, uint64_t) {
    Trial out;
    out.ending = names(tree, "2") ? Ending::other : Ending::none;
    out.violation.property = "vote_once";
    return out;
  };
  const ShrinkOptions options;
  Search search(judge, toy.start, toy.trial(toy.start), options);
  EXPECT_FALSE(search.first_of({tree_of(R"({"x": 2})"), tree_of(R"({"x": 3})")}));
  EXPECT_EQ(search.slips(), 1u);
  EXPECT_EQ(search.slipped(), (std::set<std::string>{"vote_once 0000000000000000"}));
}

// Another kind of operation or fault may end in another bug that looks the same.
TEST(ShrinkSearch, DoesNothingThatTheOriginalNeverDid) {
  const Toy toy(R"({"nodes": 3})", [](const Value&) { return true; });
  Judge judge = toy.judge();
  judge.try_out = [&](const Value& tree, uint64_t) {
    Trial out = toy.trial(tree);
    out.kinds = {names(tree, "x") ? "cas" : "put"};
    if (names(tree, "isolate")) out.kinds.insert("partition");
    return out;
  };
  Trial original = toy.trial(toy.start);
  original.kinds = {"get", "put"};
  const ShrinkOptions options;
  Search search(judge, toy.start, original, options);
  EXPECT_FALSE(search.attempt(tree_of(R"({"nodes": 2, "x": 1})")));
  EXPECT_FALSE(search.attempt(tree_of(R"({"nodes": 2, "isolate": 1})")));
  EXPECT_TRUE(search.attempt(tree_of(R"({"nodes": 2})")));
}

constexpr const char* kStory = R"({"nodes": 5, "seed": 40, "duration": "10s",
  "clients": {"count": 3, "operations": 30},
  "faults": [{"at": "1s", "crash": "n1"}, {"at": "2s", "crash": "n2", "for": "1s"},
             {"at": "3s", "crash": "n3"}, {"at": "4s", "crash": "n4"}, {"at": "5s", "crash": "n1"}],
  "overrides": {"n1>n2#1 drop": 1, "n1>n2#2 drop": 1, "n2>c1#5 drop": 1}})";

bool story_fails(const Value& tree) {
  return number_at(tree, "/clients/operations", 0) >= 2 && !faults_of(tree).empty() &&
         seed_of(tree) % 3 != 2;
}

struct Ended {
  std::string best;
  uint64_t replays;
  bool minimal;
};
Ended shrink_story(unsigned jobs, uint64_t max_replays) {
  const Toy toy(kStory, story_fails);
  ShrinkOptions options;
  options.jobs = jobs;
  options.max_replays = max_replays;
  Search search(toy.judge(), toy.start, toy.trial(toy.start), options);
  const bool minimal = run_schedule(Schedule::protocol, search);
  return {write_value_inline(search.best()), search.replays(), minimal};
}

TEST(ShrinkSearch, PassesEndWhereNothingMoreCanGo) {
  const Ended ended = shrink_story(1, 500);
  EXPECT_TRUE(ended.minimal);
  EXPECT_LE(ended.replays, 150u);
  const Value tree = tree_of(ended.best);
  EXPECT_EQ(faults_of(tree).size(), 1u);
  EXPECT_EQ(number_at(tree, "/clients/operations", 0), 2u);
  EXPECT_EQ(number_at(tree, "/nodes", 0), 2u);
  EXPECT_EQ(tree.find("overrides"), nullptr);
}

TEST(ShrinkSearch, ABudgetEndsItWithTheBestSoFar) {
  for (uint64_t most : {0, 1, 2, 5, 20}) {
    const Ended ended = shrink_story(1, most);
    EXPECT_LE(ended.replays, most);
    EXPECT_FALSE(ended.minimal);
    EXPECT_TRUE(story_fails(tree_of(ended.best)));
  }
}

// Thousands of delays that all have to stay leave enough for the operations that can go.
TEST(ShrinkSearch, SharesItsBudgetAmongThePasses) {
  Value story = tree_of(R"({"seed": 1, "clients": {"operations": 40}})");
  Value overrides = Value::object();
  for (int i = 1; i <= 2000; ++i) {
    overrides.set("n1>n2#" + std::to_string(i) + " delay", Value::number(int64_t{i}));
  }
  story.set("overrides", std::move(overrides));
  const Toy toy(write_value_inline(story), [](const Value& tree) {
    const Value* left = tree.find("overrides");
    return seed_of(tree) == 1 && left != nullptr && left->items.size() >= 1999 &&
           number_at(tree, "/clients/operations", 0) >= 2;
  });
  ShrinkOptions options;
  options.max_replays = 300;
  Search search(toy.judge(), toy.start, toy.trial(toy.start), options);
  EXPECT_FALSE(run_schedule(Schedule::protocol, search));
  EXPECT_EQ(number_at(search.best(), "/clients/operations", 0), 2u);
  EXPECT_LE(search.replays(), 300u);

  const ShrinkOptions usual;
  Search by_events(toy.judge(), toy.start, toy.trial(toy.start), usual);
  by_events.share_work(200'000);
  EXPECT_FALSE(run_schedule(Schedule::protocol, by_events));
  EXPECT_LT(number_at(by_events.best(), "/clients/operations", 0), 40u);
}

TEST(ShrinkSearch, StopsWhenItIsTold) {
  const Toy toy(kStory, story_fails);
  ShrinkOptions options;
  int asked = 0;
  options.stop = [&] { return ++asked > 5; };
  Search search(toy.judge(), toy.start, toy.trial(toy.start), options);
  EXPECT_FALSE(run_schedule(Schedule::protocol, search));
  EXPECT_TRUE(search.cut_short());
  EXPECT_LE(search.replays(), 6u);
}

}  // namespace
}  // namespace ordain
