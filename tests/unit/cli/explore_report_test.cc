// What is said of a search: complete only where all of it was looked at and judged.
#include "tools/cli/explore_report.h"

#include <gtest/gtest.h>

#include <nlohmann/json.hpp>

#include "tests/support/scenarios.h"

namespace ordain::cli {
namespace {

class ExploreReportTest : public testing::Test {
 protected:
  ExploreReportTest() : scenario_(test::load(test::scenario_path("explore/raft_election"))) {
    result_.probes = {{"leader_deposed", false}, {"leader_elected", true}};
  }

  ExploreReport report() const { return {scenario_, result_, {}, 1}; }
  std::string text() const { return text_of(explore_document(report()), Palette()); }
  nlohmann::json json() const {
    return nlohmann::json::parse(
        json_line([&](JsonWriter& out) { write_members(out, report(), Names(3, {})); }));
  }
  bool says(const std::string& part) const { return text().find(part) != std::string::npos; }

  Scenario scenario_;
  ExploreResult result_;
};

TEST_F(ExploreReportTest, ASearchThatSawAndJudgedAllIsComplete) {
  EXPECT_TRUE(says("PASSED: no violation within the bounds")) << text();
  EXPECT_TRUE(says("complete: every schedule within the bounds"));
  EXPECT_TRUE(says("unreachable within the bounds: leader_deposed"));
  EXPECT_EQ(json()["complete"], true);
  EXPECT_FALSE(json().contains("undecided"));
}

TEST_F(ExploreReportTest, OneOfWhichAPropertyCouldNotJudgeAllIsUndecided) {
  result_.undecided = "linearizable: too many orders";
  EXPECT_TRUE(says("UNDECIDED: linearizable: too many orders")) << text();
  EXPECT_TRUE(says("not complete: every schedule was explored, but not all were checked"));
  EXPECT_TRUE(says("not reached: leader_deposed"));
  EXPECT_EQ(json()["complete"], false);
  EXPECT_EQ(json()["undecided"], "linearizable: too many orders");
  EXPECT_EQ(json()["expected"], false);
  EXPECT_NE(quiet_text(explore_document(report()), Palette()).find("too many orders"),
            std::string::npos);
}

TEST_F(ExploreReportTest, NeedsNoRegistryForAMissedMutant) {
  scenario_.group().protocol = "of_another_registry";
  scenario_.group().plan.mutants = {"missed"};
  EXPECT_NE(text().find("complete"), std::string::npos);
}

TEST_F(ExploreReportTest, ABoundThatCutItIsNoLackOfJudgement) {
  result_.cut = CutBy::depth;
  EXPECT_TRUE(says("PASSED: no violation up to the depth bound")) << text();
  EXPECT_TRUE(says("not complete: paths beyond the depth bound"));
}

}  // namespace
}  // namespace ordain::cli
