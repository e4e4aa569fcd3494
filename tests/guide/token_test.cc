// A user's GoogleTest replays a campaign's failure from its seed token.
#include <gtest/gtest.h>
#include <ordain/gtest.h>

#include "tests/support/paths.h"

namespace ordain {
namespace {

TEST(SimulationToken, GivesTheFailuresDigest) {
  const gtest::Simulation simulation(nullptr, test::source_dir() + "/scenarios/raft/swarm.json",
                                     {.settings = {R"(/mutants=["rf.no_uptodate"])"}});
  api::FuzzOptions options;
  options.campaign.strategy = "aimed";
  options.campaign.until_failure = true;
  options.repros.folder = testing::TempDir() + "simulation_token";
  options.repros.shrink_replays = 1;
  const auto found = simulation.fuzz(options);
  ASSERT_FALSE(found.failures.empty());
  const RunSummary& first = found.failures[0].failure.first;
  EXPECT_EQ(simulation.run_token(first.token).digest(), first.digest.hex());
  EXPECT_NE(simulation.run(first.seed()).digest(), first.digest.hex());
}

}  // namespace
}  // namespace ordain
