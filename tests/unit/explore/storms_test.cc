#include "sim/explore/campaign/storms.h"

#include <gtest/gtest.h>

namespace ordain {
namespace {

ScenarioOutcome with_failures(uint64_t count, const RunSummary& first) {
  ScenarioOutcome out;
  out.failures.push_back({{}, first, count, false, ""});
  return out;
}

RunSummary storm_run() {
  RunSummary out;
  out.verdict = Verdict::undecided;
  out.is_storm = true;
  return out;
}

TEST(Storms, ThreeExcludeOnlyTheLaterBlocksOfTheirSystemsSwarms) {
  StormCount storms;
  for (const auto role :
       {ScenarioRole::main, ScenarioRole::further_swarm, ScenarioRole::mutant_scenario})
    storms.add_scenario({0, 3}, role);
  storms.add_scenario({3, 4}, ScenarioRole::main);
  storms.add(0, 0, storms_in(with_failures(2, storm_run())));
  storms.add(1, 0, storms_in(with_failures(9, RunSummary{})));
  EXPECT_FALSE(storms.excludes(0, 5));
  storms.add(1, 4, storms_in(with_failures(1, storm_run())));
  EXPECT_TRUE(storms.excludes(0, 5));
  EXPECT_FALSE(storms.excludes(0, 4));
  EXPECT_FALSE(storms.excludes(1, 4));
  EXPECT_FALSE(storms.excludes(2, 5));
  EXPECT_FALSE(storms.excludes(3, 5));
}

// Such an engine has continued after its storms, and all its saved runs must still count.
TEST(Storms, ThoseInTheRecordsOfAnEarlierEngineDoNotCount) {
  RunSummary other = storm_run();
  other.is_storm = false;
  const std::string record = encode_summary(storm_run()), without = encode_summary(other);
  const auto flag = std::mismatch(record.begin(), record.end(), without.begin()).first;
  EXPECT_EQ(storms_in(with_failures(5, decode_summary(record))), 5U);
  EXPECT_EQ(storms_in(with_failures(5, decode_summary(std::string(record.begin(), flag)))), 0U);
}

}  // namespace
}  // namespace ordain
