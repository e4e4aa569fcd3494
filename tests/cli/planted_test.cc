// What a run says of the bugs that its scenario plants: whether they acted, and where.
#include <gtest/gtest.h>

#include <nlohmann/json.hpp>

#include "tests/support/process.h"

namespace ordain::test {
namespace {

using nlohmann::json;

constexpr const char* kVoteVolatile = "scenarios/mutants/raft/vote_volatile.json";

TEST(Planted, IsToldWithTheStepInWhichItActedFirst) {
  const Finished run = ordain({"run", kVoteVolatile});
  EXPECT_NE(run.out.find(
                "\nmutant     rf.vote_volatile: took effect 7 times, first at 0.151s, event 28,"),
            std::string::npos)
      << run.out;
  const json object = json::parse(ordain({"run", kVoteVolatile, "--format", "json"}).out);
  ASSERT_EQ(object["planted"].size(), 1u);
  EXPECT_EQ(object["planted"][0]["mutant"], "rf.vote_volatile");
  EXPECT_GE(object["planted"][0]["steps"], 2);  // a vote is not written, and then forgotten
  EXPECT_LE(object["planted"][0]["first"]["event"], object["violations"][0]["event"]);
}

TEST(Planted, IsToldWhereItDidNotAct) {
  const std::vector<std::string> command = {"run", "scenarios/raft/happy_path.json", "--set",
                                            R"(/mutants=["rf.dup_votes"])"};
  const Finished run = ordain(command);
  EXPECT_NE(run.out.find("\nmutant     rf.dup_votes: had no effect in this run\n"),
            std::string::npos)
      << run.out;
}

TEST(Planted, IsSeenToActInANodeThatHealingRestarts) {
  const Finished run =
      ordain({"run", "scenarios/mutants/mapreduce/master_stale_checkpoint.json", "--set",
              R"(/faults=[{"at": "1s", "crash": "n1"}])", "--set", "/duration=2s"});
  EXPECT_NE(run.out.find("at 2.000s, event"), std::string::npos) << run.out;
}

TEST(Planted, EachIsJudgedForItself) {
  const std::vector<std::string> command = {
      "run",  kVoteVolatile, "--format",
      "json", "--set",       R"(/mutants=["rf.dup_votes","rf.vote_volatile"])"};
  const json planted = json::parse(ordain(command).out)["planted"];
  ASSERT_EQ(planted.size(), 2u);
  EXPECT_EQ(planted[0]["steps"], 0);
  EXPECT_FALSE(planted[0].contains("first"));
  EXPECT_GT(planted[1]["steps"], 0);
}

TEST(Planted, IsNamedWithItsGroup) {
  const Finished run = ordain({"run", "scenarios/groups/planted_in_one.json"});
  EXPECT_NE(run.out.find("\nmutant     rf.revote in odd: took effect "), std::string::npos)
      << run.out;
}

TEST(Planted, NothingIsSaidOfACorrectProtocol) {
  const Finished run = ordain({"run", "scenarios/ping/happy.json", "--format", "json"});
  EXPECT_FALSE(json::parse(run.out).contains("planted"));
}

}  // namespace
}  // namespace ordain::test
