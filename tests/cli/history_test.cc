// `ordain run --history` followed by `ordain check` agrees with the run's own consistency check,
// for the shipped scenarios with clients and in every format.
#include <gtest/gtest.h>

#include <algorithm>
#include <nlohmann/json.hpp>

#include "tests/support/paths.h"
#include "tests/support/process.h"
#include "tests/support/samples.h"
#include "tests/support/scenarios.h"

namespace ordain::test {
namespace {

using nlohmann::json;

bool is_consistency(const std::string& property) {
  return property == "linearizable" || property == "strict_serializable" ||
         property == "money_conserved";
}

struct Exported {
  json run;
  Finished check;

  bool inconsistent() const {
    const json& violations = run.at("violations");
    return std::any_of(violations.begin(), violations.end(),
                       [](const json& violation) { return is_consistency(violation["property"]); });
  }
  bool check_says(const std::string& text) const { return check.out.find(text) != text.npos; }
};

Exported run_and_check(const std::string& scenario, const std::vector<std::string>& options = {},
                       const std::string& file = "history.edn") {
  const TemporaryFolder folder;
  const std::string history = folder.path(file);
  std::vector<std::string> command = {"run", scenario, "--format", "json", "--history", history};
  command.insert(command.end(), options.begin(), options.end());
  return {json::parse(ordain(command).out), ordain({"check", history})};
}

void expect_agreement(const std::string& path) {
  const Scenario scenario = load(path);
  const auto served =
      std::find_if(scenario.groups.begin(), scenario.groups.end(),
                   [](const ScenarioGroup& group) { return group.plan.clients > 0; });
  if (served == scenario.groups.end()) return;
  const Exported exported = run_and_check(path);
  const int status = exported.check.status;
  SCOPED_TRACE(path + "\n" + exported.check.out + exported.check.err);
  const bool checked =
      std::any_of(served->properties.begin(), served->properties.end(), is_consistency);
  if (exported.inconsistent()) {
    EXPECT_EQ(status, 1);
  } else if (served->protocol == "ring_store") {
    EXPECT_TRUE(status == 0 || status == 4) << status;
  } else if (checked && exported.run["verdict"] == "pass") {
    EXPECT_EQ(status, exported.check_says("nothing to") ? 4 : 0);
  } else {  // the run did not check its history, or stopped at another violation first
    EXPECT_NE(status, 2);
  }
}

// The scenarios are dealt out to several tests, so that each is quick.
constexpr size_t kShares = 4;
class ExportedHistories : public testing::TestWithParam<size_t> {};

TEST_P(ExportedHistories, AgreeWithTheRunsOwnCheck) {
  const std::vector<std::string> files = scenario_files("", Deep::yes);
  ASSERT_GT(files.size(), kShares);
  const size_t stride = sample(30, 6, 1);  // no protocol with clients has fewer than 6 scenarios
  for (size_t i = GetParam() * stride; i < files.size(); i += kShares * stride) {
    if (!files[i].ends_with(".schema.json")) expect_agreement(files[i]);
  }
}

INSTANTIATE_TEST_SUITE_P(Shipped, ExportedHistories, testing::Range(size_t{0}, kShares));

TEST(ExportedHistory, OfAViolationIsRefutedInEveryFormat) {
  const std::string mutant = scenario_path("mutants/raft/follower_read_local");
  for (const char* format : {"ordain", "jepsen"}) {
    for (const char* file : {"h.edn", "h.ndjson", "h.json"}) {
      const Exported exported =
          run_and_check(mutant,
                        {"--set", R"(/properties=["linearizable"])", "--set",
                         R"(/expect={"violates":"linearizable"})", "--history-format", format},
                        file);
      EXPECT_TRUE(exported.inconsistent());
      EXPECT_EQ(exported.check.status, 1) << format << " " << file << exported.check.out;
    }
  }
}

TEST(ExportedHistory, OfEachWorkloadHoldsInEveryFormat) {
  for (const char* name : {"paxos/lost_messages", "groups/multi_raft", "raft/queue",
                           "multi_paxos/locks", "two_phase_commit/happy_path"}) {
    for (const char* format : {"ordain", "jepsen"}) {
      const Finished check =
          run_and_check(scenario_path(name), {"--history-format", format}, "h.json").check;
      EXPECT_EQ(check.status, 0) << name << " " << format << "\n" << check.out << check.err;
    }
  }
}

TEST(ExportedHistory, OfABankWithoutTransfersHolds) {
  const Exported exported = run_and_check(scenario_path("two_phase_commit/happy_path"),
                                          {"--set", "/clients/audits=100%"});
  EXPECT_EQ(exported.check.status, 0) << exported.check.out;
  EXPECT_FALSE(exported.check_says("as rw-register"));
}

TEST(ExportedHistory, OfABankThatLostMoneyIsRefutedEvenIfTheSearchGivesUp) {
  const TemporaryFolder folder;
  const std::string history = folder.path("history.edn");
  const auto status = [&](const std::string& name) {
    EXPECT_EQ(ordain({"run", scenario_path(name), "--history", history}).status, 0);
    return ordain({"check", history, "--max-steps", "1"}).status;
  };
  EXPECT_EQ(status("mutants/sharded_store/fractured_commit"), 1);
  EXPECT_EQ(status("two_phase_commit/happy_path"), 4);
}

TEST(ExportedHistory, OfTransactionsInSeveralGroupsHolds) {
  for (const char* format : {"ordain", "jepsen"}) {
    const Exported exported = run_and_check(
        scenario_path("groups/multi_raft"),
        {"--set", "/groups/shard/clients/transactions=50%", "--history-format", format});
    EXPECT_EQ(exported.check.status, 0) << exported.check.out << exported.check.err;
    EXPECT_TRUE(exported.check_says("as rw-register"));
  }
}

TEST(ExportedHistory, OfAnEventuallyConsistentStoreIsRefutedOnlyOnRequest) {
  const TemporaryFolder folder;
  const std::string history = folder.path("history.edn");
  ASSERT_EQ(ordain({"run", scenario_path("ring_store/weak_quorums"), "--history", history}).status,
            0);
  const Finished check = ordain({"check", history});
  EXPECT_EQ(check.status, 4);
  EXPECT_NE(check.out.find("--property linearizable"), std::string::npos) << check.out;
  EXPECT_EQ(ordain({"check", history, "--property", "linearizable"}).status, 1);
}

// Returns the exit status of `check` on a history of one append and one read of the list.
int status_of_list(const std::string& outcome, const std::string& read,
                   const std::vector<std::string>& options = {}) {
  const TemporaryFolder folder;
  const auto event = [](const std::string& type, const std::string& part) {
    return "{:type :" + type + ", :process 0, :f :txn, :value [" + part + "]}\n";
  };
  std::vector<std::string> command = {
      "check",
      folder.file("h.edn", event("invoke", "[:append :x 1]") + event(outcome, "[:append :x 1]") +
                               event("invoke", "[:r :x nil]") +
                               event("ok", "[:r :x " + read + "]"))};
  command.insert(command.end(), options.begin(), options.end());
  return ordain(command).status;
}

TEST(ListHistory, MayBeginWithAnInitialListButNotWithAFailedAppend) {
  EXPECT_EQ(status_of_list("ok", "[7 1]"), 4);
  EXPECT_EQ(status_of_list("ok", "[7 1]", {"--initial", "[7]"}), 0);
  EXPECT_EQ(status_of_list("ok", "[7 1]", {"--initial-by-key", "{:x [7]}"}), 0);
  EXPECT_EQ(status_of_list("ok", "[1]", {"--initial", "[7]"}), 1);
  EXPECT_EQ(status_of_list("fail", "[1]"), 1);
}

TEST(ExportedHistory, RefusesAnUnknownFormatAndAFormatWithoutAFile) {
  const TemporaryFolder folder;
  const std::string scenario = scenario_path("raft/happy_path");
  EXPECT_EQ(ordain({"run", scenario, "--history-format", "jepsen"}).status, 2);
  EXPECT_EQ(ordain({"run", scenario, "--history", folder.path("h.edn"), "--history-format", "elle"})
                .status,
            2);
}

}  // namespace
}  // namespace ordain::test
