#include "sim/scenario/migration.h"

#include <gtest/gtest.h>

#include "protocols/builtin.h"
#include "sim/base/strings.h"
#include "sim/scenario/has_mutants.h"
#include "sim/scenario/without_mutants.h"

namespace ordain {
namespace {

Scenario raft_under(const std::string& rules, const std::vector<std::string>& settings = {}) {
  return load_scenario(R"({"protocol": "raft", "nodes": 3, "fault_semantics": ")" + rules + "\"}",
                       "raft.json", builtin_registry(), settings);
}

TEST(Migration, OldBugsAreNoMutantsOfTheUser) {
  const Scenario old = raft_under("0.4");
  EXPECT_FALSE(has_mutants(old));
  for (const char* key : {"mutants", "properties", "limits"})
    EXPECT_EQ(old.tree.find(key), nullptr) << key;
  EXPECT_TRUE(is_listed("rf.retry_storm", without_mutants(old).group().plan.old_bugs));
}

TEST(Migration, EachBugEndsWithItsEngine) {
  const Scenario old = raft_under("0.8"), fixed = raft_under("0.10");
  EXPECT_EQ(old.group().plan.old_bugs,
            (std::vector<std::string>{"rx.ack_before_removal", "rx.snap_loop"}));
  EXPECT_FALSE(is_listed("no_snapshot_loop", old.group().properties));
  EXPECT_TRUE(fixed.group().plan.old_bugs.empty());
  EXPECT_TRUE(is_listed("no_snapshot_loop", fixed.group().properties));
}

TEST(Migration, AWrittenLimitOnMessagesStays) {
  EXPECT_EQ(raft_under("0.4").limits.messages, RunLimits{}.waiting);
  EXPECT_EQ(raft_under("0.4", {"/limits/messages=5"}).limits.messages, 5U);
  EXPECT_EQ(raft_under("0.8").limits.messages, 0U);
}

TEST(Migration, AnOldLinkFaultNamesEverySetting) {
  const auto settings_under = [](const std::string& rules) {
    const Scenario scenario = raft_under(
        rules, {R"(/faults=[{"at": "1s", "link": {"from": "all", "to": "all", "loss": 0.5}}])"});
    return scenario.faults.front().action.as<faults::Link>()->settings;
  };
  EXPECT_EQ(settings_under("0.3"), kEverySetting);
  EXPECT_EQ(settings_under("0.4"), setting_bit<LinkConfig>("loss"));
}

}  // namespace
}  // namespace ordain
