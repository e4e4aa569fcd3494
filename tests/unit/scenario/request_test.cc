#include "sim/scenario/request/request.h"

#include <gtest/gtest.h>

#include <set>

#include "protocols/builtin.h"
#include "sim/base/strings.h"
#include "sim/fault/fault_table.h"
#include "sim/scenario/json_reader.h"
#include "sim/scenario/prepared_run.h"
#include "sim/scenario/request/requested_faults.h"

namespace ordain {
namespace {

Scenario requested(const std::string& keys, const ScenarioRequest& request = {},
                   std::vector<Problem>* warnings = nullptr) {
  return resolve_request(read_json(R"({"protocol": "raft", "nodes": 3)" + keys + "}", "s.json"),
                         "s.json", builtin_registry(), request, nullptr, warnings);
}

TEST(Request, AnOverrideAppliesToTheSamplesThatHaveItsNodes) {
  const std::string swarm = R"(, "swarm": {"config": {"/nodes": [1, 5]}, "chance": "100%"})";
  const Scenario plain = requested(swarm);
  const Scenario changed = requested(swarm + R"(, "overrides": {"n4>n1#2 drop": 1})");
  size_t applied = 0;
  for (uint64_t seed = 1; seed <= 12; ++seed) {
    const Scenario sample = prepare_run(changed, builtin_registry(), seed).scenario;
    EXPECT_EQ(sample.drawn, prepare_run(plain, builtin_registry(), seed).scenario.drawn);
    EXPECT_EQ(sample.overrides.empty(), sample.group().plan.servers < 4);
    EXPECT_NE(sample.overrides.empty(), sample.absent_overrides.empty());
    EXPECT_EQ(read_scenario(sample.tree, "", builtin_registry()).overrides, sample.overrides);
    applied += sample.overrides.size();
  }
  EXPECT_TRUE(applied > 0 && applied < 12);
  for (const char* wrong :
       {R"("n6>n1#2 drop": 1)", R"("n4>n1#2 dorp": 1)", R"("n4>n1#2 drop": [])"}) {
    EXPECT_THROW(requested(swarm + R"(, "overrides": {)" + wrong + "}"), InputError) << wrong;
  }
}

TEST(Request, OverridesLimitTheDefaultSwarmOnlyUnderOldRules) {
  const std::string keys = R"(, "swarm": "default", "overrides": {"n2>n1#2 drop": 1})";
  EXPECT_NE(requested(keys).tree.at_pointer("/swarm/config"), nullptr);
  EXPECT_EQ(requested(keys + R"(, "fault_semantics": "0.10")").tree.at_pointer("/swarm/config"),
            nullptr);
}

ScenarioRequest nemesis(std::initializer_list<std::string> words) {
  return {.faults = words, .fault_option = FaultOption::nemesis, .is_for_token = true};
}

TEST(Request, KillsAndPowerLossesAreSeparateFaults) {
  const auto actions = [](const Scenario& scenario) {
    std::set<std::string_view> out;
    for (const FaultRule& rule : scenario.swarm.rules) out.insert(rule.action.text().name);
    return out;
  };
  using Names = std::set<std::string_view>;
  const Scenario kills = requested("", nemesis({"process-kill"}));
  EXPECT_EQ(actions(kills), Names{"kill"});
  EXPECT_EQ(actions(requested("", {.faults = {"kill"}})), Names{"kill"});
  EXPECT_EQ(actions(requested("", nemesis({"kill"}))), Names{"crash"});
  EXPECT_EQ(actions(requested("", nemesis({"crashes"}))), Names{"crash"});
  EXPECT_EQ(actions(requested("", nemesis({"process-kill", "power-loss"}))),
            (Names{"crash", "kill"}));
}

TEST(Request, TheFaultTableNamesRealActionsAndSettings) {
  for (const NamedFault& row : named_faults()) {
    EXPECT_TRUE(row.action.empty() || find_fault_row(row.action) != nullptr) << row.name;
    if (row.setting.empty()) continue;
    EXPECT_NO_THROW(requested("", {parse_settings({std::string(row.setting)})})) << row.name;
  }
}

TEST(Request, AnAmbiguousFaultGetsAWarningUnlessOldRulesApply) {
  const auto warnings = [](const std::string& keys, const ScenarioRequest& request) {
    std::vector<Problem> out;
    requested(keys, request, &out);
    return out.size();
  };
  for (const char* fault : {R"("when": "elected", "nth": 2, "drop": "AppendEntries")",
                            R"("when": "elected", "times": 2, "hold": "AppendEntries")",
                            R"("when": {"sent": "*"}, "from": "n1", "drop": "AppendEntries")",
                            R"("at": "1s", "drop": 1, "message": "AppendEntries")"}) {
    const std::string keys = std::string(R"(, "faults": [{)") + fault + "}]";
    EXPECT_EQ(warnings(keys, {}), 1U) << fault;
    EXPECT_EQ(warnings(keys, nemesis({"none"})), 0U) << fault;
  }
  EXPECT_EQ(warnings(R"(, "faults": [{"when": "elected", "to": "n1", "drop": "*"}])", {}), 0U);
}

}  // namespace
}  // namespace ordain
