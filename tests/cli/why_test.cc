// `--why`: the same answer in the story, in JSON and in a repro, and one that can be tried.
#include <gtest/gtest.h>

#include <nlohmann/json.hpp>

#include "tests/support/paths.h"
#include "tests/support/process.h"

namespace ordain::test {
namespace {

using nlohmann::json;

constexpr const char* kFigure8 = "scenarios/mutants/raft/fig8.json";

TEST(Why, NamesAFaultWithoutWhichTheRunPasses) {
  const Finished run = ordain({"run", kFigure8, "--why", "--format", "json"});
  EXPECT_EQ(run.status, 0) << run.err;
  const json cause = json::parse(run.out)["violations"][0]["cause"];
  EXPECT_EQ(cause["shrunk"], true);
  EXPECT_EQ(cause["passes"], true);
  const std::string setting = cause["setting"];
  const Finished without = ordain({"run", kFigure8, "--set", setting, "--format", "json"});
  EXPECT_EQ(json::parse(without.out)["verdict"], "pass") << setting;
}

TEST(Why, SaysNothingOfAPassingRun) {
  const Finished passing = ordain({"run", "scenarios/ping/happy.json", "--why"});
  EXPECT_EQ(passing.out.find("\nwhy "), std::string::npos) << "nothing was violated";
}

TEST(Why, StandsInTheReproWhichIsAskedTheSame) {
  const TemporaryFolder folder;
  const std::string repro = folder.path("ping.repro.json");
  EXPECT_EQ(
      ordain({"run", "scenarios/ping/corrupted.json", "--why", "--quiet", "--save-repro", repro})
          .status,
      0);
  const json saved = json::parse(read_text(repro))["repro"]["cause"];
  const Finished replay = ordain({"replay", repro, "--why", "--format", "json"});
  EXPECT_EQ(replay.status, 0) << replay.err;
  EXPECT_EQ(json::parse(replay.out)["violations"][0]["cause"], saved);
}

TEST(Why, GoesWithOneRun) {
  const Finished many = ordain({"run", kFigure8, "--why", "--seeds", "1..3"});
  EXPECT_EQ(many.status, 2);
  EXPECT_NE(many.err.find("--why"), std::string::npos) << many.err;
}

}  // namespace
}  // namespace ordain::test
