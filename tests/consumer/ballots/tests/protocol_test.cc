// The rows of the table that use GoogleTest.
#include <ordain/gtest.h>

#include "../src/registration.h"

namespace app {
namespace {

ordain::gtest::Simulation load(const std::string& scenario, const std::string& mutant = "") {
  const std::string mutants = mutant.empty() ? "[]" : R"(["ballots.)" + mutant + R"("])";
  return {register_protocol, "scenarios/" + scenario, {.settings = {"/mutants=" + mutants}}};
}

TEST(Ballots, ARunReportsTheClientsMutant) {
  EXPECT_TRUE(load("race.json").run(1).passed());
  const auto run = load("race.json", "ignores_votes").run(1);
  EXPECT_FALSE(run.passed());
  EXPECT_TRUE(run.violates("one_winner"));
}

TEST(Ballots, ACampaignReportsAStuckClient) {
  EXPECT_TRUE(load("swarm.json").fuzz(20).passed());
  EXPECT_TRUE(load("swarm.json", "never_retries").fuzz(20).violates("operations_complete"));
}

TEST(Ballots, TheModelCheckerReportsTheServersMutant) {
  EXPECT_TRUE(load("model.json").explore().passed());
  EXPECT_TRUE(load("model.json", "forgets_votes").explore().violates("one_winner"));
}

}  // namespace
}  // namespace app
