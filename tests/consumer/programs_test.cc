// Tests a Maelstrom node and a cluster file through the public functions.
#include <gtest/gtest.h>
#include <ordain/api.h>

#include <cstdlib>
#include <filesystem>
#include <string>

namespace {

namespace api = ordain::api;

// The packages have these files at the same places.
constexpr char kCluster[] = "../../tools/library/new/cluster_template";
constexpr char kEcho[] = "../../tools/examples/maelstrom/python/echo.py";

class Programs : public testing::Test {
 protected:
  void SetUp() override {
    ASSERT_NE(mkdtemp(folder.data()), nullptr);
    runs.repros.folder = folder;
    runs.repros.shrink = false;
    if (const std::string why = api::why_programs_cannot_run(); !why.empty()) {
      GTEST_SKIP() << "programs cannot run here: " << why;
    }
  }
  void TearDown() override { std::filesystem::remove_all(folder); }

  static void expect_same_run(const api::PreparedTest& test, const std::string& flags) {
    const api::RunOutcome run = api::run(test.registry, test.scenario, {.seed = 2});
    EXPECT_EQ(run.status, api::Status::passed);
    const std::string command =
        "'" VISITS_PROGRAM "' test --no-store --seed 2 " + flags + " | grep " + run.digest();
    EXPECT_EQ(std::system(command.c_str()), 0) << command;
  }

  std::string folder = testing::TempDir() + "programs-XXXXXX";
  api::TestRuns runs;
};

TEST_F(Programs, ANodeRunsAsOnTheCommandLine) {
  const auto test = api::prepare_program_test(
      {.bin = "python3", .arguments = {kEcho}, .workload = "echo", .nodes = 1, .rate = 9},
      {.time_limit = ordain::seconds(2), .clients = 2});
  expect_same_run(test,
                  "-w echo --node-count 1 --rate 9 --time-limit 2 --concurrency 2 --bin python3 " +
                      std::string(kEcho));
  runs.runs = 2;
  runs.verify = true;
  const api::FuzzOutcome outcome = api::run_tests(test.registry, test.scenario, runs);
  EXPECT_EQ(outcome.status, api::Status::passed);
  EXPECT_EQ(outcome.campaign.scenarios.front().verified, 2U);
}

TEST_F(Programs, AClusterRunsAsOnTheCommandLine) {
  expect_same_run(api::prepare_cluster_test({kCluster}, {.nemesis = {"pause"}, .clients = 1}),
                  "--nemesis pause --concurrency 1 --cluster " + std::string(kCluster));
}

TEST_F(Programs, ALostWriteIsSavedAndReplays) {
  const auto test = api::prepare_cluster_test({kCluster, {"sync=never"}},
                                              {.nemesis = {"power-loss"}, .clients = 1});
  runs.runs = 20;
  runs.until_failure = true;
  const api::FuzzOutcome outcome = api::run_tests(test.registry, test.scenario, runs);
  ASSERT_EQ(outcome.status, api::Status::failed);
  const auto again = api::run(test.registry, api::load(test.registry, outcome.failures[0].repro));
  ASSERT_NE(again.violation(), nullptr);
  EXPECT_EQ(again.violation()->property, "consistent");
}

TEST_F(Programs, BadInputThrows) {
  EXPECT_THROW(api::prepare_program_test({}), ordain::InputError);
  EXPECT_THROW(api::prepare_program_test({"./missing"}), ordain::InputError);
  EXPECT_THROW(api::prepare_cluster_test({kCluster, {"sync=maybe"}}), ordain::InputError);
  EXPECT_THROW(api::prepare_cluster_test({kCluster}, {.nemesis = {"flood"}}), ordain::InputError);
  EXPECT_THROW(api::run_tests({}, {}, {.runs = 0}), ordain::InputError);
}

}  // namespace
