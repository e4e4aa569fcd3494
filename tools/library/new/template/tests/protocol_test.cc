#include <ordain/gtest.h>

#include "../src/registration.h"

namespace app {
namespace {

ordain::gtest::Simulation load(const std::string& scenario) {
  return {register_protocol, "scenarios/" + scenario, {.program = "build/my_protocol"}};
}

TEST(Protocol, AnswersEveryOperationWithoutFaults) {
  const auto run = load("happy.json").run(1);
  ASSERT_TRUE(run.passed());
  EXPECT_GT(run.result.operations.ok, 0U);
  EXPECT_EQ(run.result.operations.indeterminate, 0U);
}

TEST(Protocol, AWriteSurvivesItsServer) { EXPECT_TRUE(load("story.json").run(1).passed()); }

TEST(Protocol, PassesUnderTheDefaultSwarm) {
  EXPECT_TRUE(load("swarm.json").run_seeds(1, 200).passed());
}

TEST(Protocol, TheDefaultSwarmFindsTheMutant) {
  const auto found = load("mutant.json").fuzz(200);
  EXPECT_TRUE(found.passed());  // the scenario expects a violation
  EXPECT_EQ(found.violations().size(), 1U);
}

}  // namespace
}  // namespace app
