#include "visits.h"

#include <ordain/gtest.h>

TEST(Visits, OneSeed) { EXPECT_TRUE(ordain::run_seed("crashes.json", 7)); }
TEST(Visits, AThousandSeeds) { EXPECT_TRUE(ordain::run_seeds("crashes.json", 1, 1000)); }
TEST(Visits, EverySchedule) { EXPECT_TRUE(ordain::run_every_schedule("crashes.json")); }
TEST(Visits, AHistoryOfTheRealOne) { EXPECT_TRUE(ordain::check_history("recorded.edn")); }
// The same servers as processes over TCP, killed again and again.
TEST(Visits, ForReal) { EXPECT_TRUE(ordain::run_verb("live crashes.json --set /duration=2s")); }
TEST(Visits, ThePlantedBug) { EXPECT_TRUE(ordain::run_seed("forgets.json", 1)); }

// What a failing test says: the story of the smallest run, and how to have it again.
TEST(Visits, AFailureTellsItsStoryAndHowToReplayIt) {
  const testing::AssertionResult found = ordain::run_verb(
      "fuzz crashes.json --set '/mutants=[\"visits.forgets\"]' --until-failure --out " +
      testing::TempDir() + "visits");
  ASSERT_FALSE(found);
  const std::string told = found.message();
  EXPECT_NE(told.find("counted_once"), told.npos) << told;
  EXPECT_NE(told.find("crashes\n"), told.npos) << told;
  EXPECT_NE(told.find("visits_test replay "), told.npos) << told;
}

int main(int argc, char** argv) {
  return ordain::test_program(argc, argv, visits::register_protocol);
}
