#include "sim/scenario/swarm_ranges.h"

#include <gtest/gtest.h>

#include <set>

#include "protocols/builtin.h"
#include "sim/base/error.h"

namespace ordain {
namespace {

Scenario load(const std::string& swarm) {
  return load_scenario(R"({"name": "s", "protocol": "ping", "nodes": 3, "swarm": )" + swarm + "}",
                       "s.json", builtin_registry());
}

TEST(SwarmRanges, AreDrawnWithinTheirEndsAndAreOffInHalfOfTheSeeds) {
  const Scenario scenario = load(R"({"config": {"/nodes": [4, 7],
      "/config/retry": {"any": [["10ms", "20ms"], "30ms"]},
      "/network/loss": ["1%", "20%"], "/duration": ["1s", "2s"]}})");
  std::set<uint32_t> servers;
  std::set<int64_t> durations;
  size_t unchanged = 0;
  for (uint64_t seed = 1; seed <= 200; ++seed) {
    const auto drawn = draw_ranges(scenario, builtin_registry(), seed);
    ASSERT_TRUE(drawn);
    EXPECT_EQ(drawn->tree.at_pointer("/swarm/config"), nullptr) << "nothing is left to draw";
    servers.insert(drawn->group().plan.servers);
    durations.insert(drawn->duration.ns);
    unchanged += drawn->group().plan.servers == 3 ? 1 : 0;
    EXPECT_TRUE(drawn->network.all.loss.zero() ||
                drawn->network.all.loss.num * 100 >= drawn->network.all.loss.den);
  }
  EXPECT_EQ(servers, (std::set<uint32_t>{3, 4, 5, 6, 7}));
  EXPECT_GT(durations.size(), 50u);
  EXPECT_GT(unchanged, 70u);
  EXPECT_LT(unchanged, 130u);
}

TEST(SwarmRanges, AreTheSameForTheSameSeedAndSayWhatWasDrawn) {
  const Scenario scenario = load(R"({"chance": "100%", "config": {"/nodes": [4, 7]}})");
  const auto one = draw_ranges(scenario, builtin_registry(), 9);
  const auto two = draw_ranges(scenario, builtin_registry(), 9);
  EXPECT_EQ(write_scenario(one->tree), write_scenario(two->tree));
  EXPECT_EQ(one->drawn,
            std::vector<std::string>{"nodes " + std::to_string(one->group().plan.servers)});
}

TEST(SwarmRanges, ScenariosWithoutThemAreLeftAsTheyAre) {
  EXPECT_FALSE(draw_ranges(load(R"({"loss": ["1%", "2%"]})"), builtin_registry(), 1));
}

// Each end is valid by itself, but not all of them together: such a draw is made again.
TEST(SwarmRanges, DrawAgainWhatDoesNotGoTogether) {
  const Scenario scenario = load_scenario(
      R"({"name": "s", "protocol": "raft", "nodes": 3,
          "config": {"election_timeout": ["150ms", "300ms"], "heartbeat": "50ms"},
          "swarm": {"chance": "100%", "config": {"/config/heartbeat": ["20ms", "140ms"],
            "/config/election_timeout": {"any": [["60ms", "120ms"], ["300ms", "600ms"]]}}}})",
      "s.json", builtin_registry());
  for (uint64_t seed = 1; seed <= 50; ++seed) {
    EXPECT_TRUE(draw_ranges(scenario, builtin_registry(), seed)) << seed;
  }
}

// Reads through the log and reads at followers exclude each other: each is drawn without the other,
// though neither goes with the scenario as it is.
TEST(SwarmRanges, AValueMayNeedAnother) {
  const Scenario scenario = load_scenario(
      R"({"name": "s", "protocol": "raft", "nodes": 3,
          "config": {"reads": "read_index", "follower_reads": true},
          "swarm": {"config": {"/config/reads": {"any": ["log"]},
            "/config/follower_reads": {"any": [false]}}}})",
      "s.json", builtin_registry());
  std::set<std::vector<std::string>> drawn;
  for (uint64_t seed = 1; seed <= 100; ++seed) {
    drawn.insert(draw_ranges(scenario, builtin_registry(), seed)->drawn);
  }
  const std::string log = "config/reads \"log\"", no_followers = "config/follower_reads false";
  EXPECT_EQ(drawn, (std::set<std::vector<std::string>>{{}, {no_followers}, {log, no_followers}}));
}

TEST(SwarmRanges, WhatWouldHideAPlantedBugIsNeverDrawn) {
  const Scenario scenario = load_scenario(
      R"({"name": "s", "protocol": "raft", "nodes": 3, "clients": {"count": 1},
          "config": {"reads": "read_index"}, "mutants": ["rx.readindex_no_noop"],
          "swarm": {"config": {"/config/reads": {"any": ["log", "read_index"]},
            "/config/pre_vote": {"any": [true]}}}})",
      "s.json", builtin_registry());
  size_t pre_votes = 0;
  for (uint64_t seed = 1; seed <= 100; ++seed) {
    const auto drawn = draw_ranges(scenario, builtin_registry(), seed);
    EXPECT_EQ(drawn->tree.at_pointer("/config/reads")->text, "read_index") << seed;
    pre_votes += drawn->tree.at_pointer("/config/pre_vote") != nullptr ? 1 : 0;
  }
  EXPECT_GT(pre_votes, 30u) << "the others are drawn as ever";
}

Scenario raft_with_mutant(const std::string& mutant, const std::string& swarm) {
  return load_scenario(R"({"name": "s", "protocol": "raft", "nodes": 3, "clients": {"count": 1},
                           "mutants": [")" +
                           mutant + R"("], "swarm": )" + swarm + "}",
                       "s.json", builtin_registry());
}

// With a chance of 2%, most seeds need more attempts than a draw usually gets.
TEST(SwarmRanges, AMutantMayNeedWhatOnlyADrawProvides) {
  for (const std::string start : {"{", R"({"chance": "2%", )", R"({"base": "default", )"}) {
    const Scenario scenario = raft_with_mutant(
        "rf.next_le_match",
        start + R"("config": {"/config/pipeline": {"any": [false]}, "/nodes": [3, 5]}})");
    for (uint64_t seed = 1; seed <= 10; ++seed) {
      const auto drawn = draw_ranges(scenario, builtin_registry(), seed);
      EXPECT_NE(drawn->tree.at_pointer("/config/pipeline"), nullptr) << start << seed;
    }
  }
}

TEST(SwarmRanges, AMutantThatNoDrawTriggersIsRefused) {
  try {
    raft_with_mutant("rf.next_le_match", R"({"config": {"/nodes": [3, 5]}})");
    FAIL() << "accepted";
  } catch (const InputError& error) {
    EXPECT_NE(std::string(error.what()).find("set pipeline to false"), std::string::npos);
  }
}

TEST(SwarmRanges, MistakesAreFoundWhenTheFileIsRead) {
  const auto message = [](const std::string& swarm) {
    try {
      load(swarm);
    } catch (const InputError& error) {
      return std::string(error.what());
    }
    return std::string("no error");
  };
  EXPECT_NE(message(R"({"config": {"/nods": [3, 5]}})").find("scenario invalid"),
            std::string::npos);
  EXPECT_NE(message(R"({"config": {"/config/retri": ["1ms", "2ms"]}})").find("\"retry\""),
            std::string::npos)
      << "the suggestion comes with it";
  EXPECT_NE(message(R"({"config": {"/nodes": [0, 5]}})").find("0 makes the scenario invalid"),
            std::string::npos);
  EXPECT_NE(message(R"({"config": {"/nodes": [5, 3]}})").find("expected [lowest, highest]"),
            std::string::npos);
  EXPECT_NE(message(R"({"config": {"/nodes": 5}})").find("expected [lowest, highest]"),
            std::string::npos);
}

}  // namespace
}  // namespace ordain
