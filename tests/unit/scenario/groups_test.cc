// Scenarios of several groups: what they are called, what each keeps for itself, and what is wrong
// with a file that does not say so.
#include <gtest/gtest.h>

#include "protocols/builtin.h"
#include "sim/base/error.h"
#include "sim/scenario/scenario.h"
#include "sim/scenario/site_name.h"
#include "tests/unit/scenario/demo_protocol.h"

namespace ordain {
namespace {

Scenario load(const std::string& members) {
  return load_scenario(R"({"name": "g", "protocol": "demo", )" + members + "}", "g.json",
                       test::demo_registry());
}

std::string problem_with(const std::string& members) {
  try {
    load(members);
  } catch (const InputError& error) {
    return error.what();
  }
  return "";
}

const char kGroups[] = R"("groups": {
    "controller": {"nodes": 3, "config": {"batch": 9}, "mutants": ["dm.hasty"]},
    "shard": {"count": 2, "nodes": 5, "clients": {"count": 2}}})";

TEST(ScenarioGroups, HaveNamesSizesAndSettingsOfTheirOwn) {
  const Scenario scenario = load(kGroups);
  ASSERT_EQ(scenario.groups.size(), 3u);
  EXPECT_EQ(scenario.groups[0].name, "controller");
  EXPECT_EQ(scenario.groups[0].plan.mutants, std::vector<std::string>{"dm.hasty"});
  EXPECT_EQ(scenario.groups[2].name, "shard2");
  EXPECT_EQ(scenario.groups[2].plan.servers, 5u);
  EXPECT_EQ(scenario.groups[2].plan.clients, 2u);
  EXPECT_TRUE(scenario.groups[2].plan.mutants.empty());
  EXPECT_EQ(scenario.nodes.name(NodeId(0)), "controller.n1");
  EXPECT_EQ(scenario.nodes.name(NodeId(3 + 7)), "shard2.n1");
  EXPECT_EQ(scenario.nodes.name(NodeId(3 + 7 + 6)), "shard2.c2");
  EXPECT_EQ(scenario.nodes.find("shard2.c2"), NodeId(16));
  EXPECT_FALSE(scenario.nodes.find("shard3.n1"));
  EXPECT_FALSE(scenario.nodes.find("n1")) << "of which group?";
}

TEST(ScenarioGroups, AreNamedByFaultsAndChoices) {
  const Scenario scenario = load(std::string(kGroups) + R"(, "faults": [
      {"at": "1s", "crash": "leader of shard2"},
      {"at": "1s", "crash": "shard1.n2"},
      {"at": "1s", "partition": {"isolate": "shard1"}},
      {"when": {"fact": "elected", "in": "controller"}, "crash": "reporter"}],
      "overrides": {"controller.n1>controller.n2#3 drop": 1})");
  EXPECT_EQ(scenario.faults[0].action.target()->kind, TargetKind::leader);
  EXPECT_EQ(scenario.faults[0].action.target()->group, 2);
  EXPECT_EQ(scenario.faults[1].action.target()->nodes, std::vector<NodeId>{NodeId(4)});
  EXPECT_EQ(scenario.faults[2].action.target()->nodes.size(), 5u);
  EXPECT_EQ(scenario.faults[3].trigger.fact.group, 0);
  EXPECT_EQ(scenario.faults[3].action.target()->kind, TargetKind::reporter);
  ASSERT_EQ(scenario.overrides.size(), 1u);
  EXPECT_EQ(SiteNames(scenario.nodes).format(scenario.overrides.begin()->first),
            "controller.n1>controller.n2#3 drop");
}

// A group's facts hold its own numbers.
TEST(ScenarioGroups, ANodeInAFactIsMeantAsItsGroupCountsIt) {
  const Scenario scenario = load(std::string(kGroups) + R"(, "faults": [
      {"when": {"fact": "elected", "where": {"leader": "shard2.n2"}}, "crash": "reporter"}])");
  ASSERT_EQ(scenario.faults[0].trigger.fact.where.size(), 1u);
  EXPECT_EQ(scenario.faults[0].trigger.fact.where[0].value, 1u);
}

TEST(ScenarioGroups, SayEverythingThemselves) {
  EXPECT_NE(problem_with(std::string(R"("nodes": 3, )") + kGroups).find("belongs in each"),
            std::string::npos);
  EXPECT_NE(problem_with(R"("groups": {"a": {}})").find("\"nodes\" is missing"), std::string::npos);
  EXPECT_NE(problem_with(R"("groups": {})").find("at least one group"), std::string::npos);
  EXPECT_NE(problem_with(R"("groups": {"leader": {"nodes": 1}})").find("valid name for a group"),
            std::string::npos);
  const std::string unknown = problem_with(
      std::string(kGroups) + R"(, "faults": [{"at": "1s", "crash": "leader of shard3"}])");
  EXPECT_NE(unknown.find("expected a target"), std::string::npos);
  EXPECT_NE(unknown.find("shard1.n1 to shard1.n5"), std::string::npos);
}

// Groups that are the servers of one protocol.
std::string problem_with_roles(const std::string& groups) {
  try {
    load_scenario(R"({"name": "r", "protocol": "sharded_store", "groups": {)" + groups + "}}",
                  "r.json", builtin_registry());
  } catch (const InputError& error) {
    return error.what();
  }
  return "";
}

TEST(ScenarioRoles, StandInTheirOrderAndAreForSoManyGroups) {
  const std::string controller = R"("controller": {"nodes": 3})";
  const std::string shards = R"("shard": {"count": 2, "nodes": 3})";
  EXPECT_EQ(problem_with_roles(controller + "," + shards), "");
  EXPECT_NE(problem_with_roles(shards + "," + controller).find("wrong order"), std::string::npos);
  EXPECT_NE(problem_with_roles(shards).find("takes 1 \"controller\", but the scenario has 0"),
            std::string::npos);
  EXPECT_NE(
      problem_with_roles(controller + R"(, "other": {"nodes": 3})").find("others have no role"),
      std::string::npos);
}

}  // namespace
}  // namespace ordain
