// "never hit" names what a run could have met: a probe that the configuration rules out is not
// among them, and one that it rules out wrongly would hide a hit.
#include "protocols/paxos/multi/properties/probes.h"

#include <gtest/gtest.h>

#include "protocols/builtin.h"
#include "protocols/raft/properties/probes.h"
#include "tests/support/scenarios.h"

namespace ordain::test {
namespace {

// How many of the table's probes this scenario's configuration rules out; none of them may be hit.
size_t judge(const std::vector<ProbeInfo>& table, const std::string& path) {
  const Scenario scenario = load(path);
  // A server that has lost its disk is sent a snapshot in any configuration.
  if (write_scenario(scenario.tree).find("\"wipe\"") != std::string::npos) return 0;
  RunSpec spec = make_run_spec(scenario, builtin_registry());
  spec.group().properties.clear();
  for (const ProbeInfo& info : table) {
    if (info.possible == nullptr || info.possible(scenario.group().plan.config.get())) continue;
    spec.group().properties.push_back(
        [&info] { return std::make_unique<Probe>(info.name, info.type, info.takes); });
  }
  for (const auto& [name, times] : run(spec, scenario.seed).probes) {
    EXPECT_EQ(times, 0u) << name << " in " << path;
  }
  return spec.group().properties.size();
}

TEST(Probes, WhatAConfigurationRulesOutIsNeverHit) {
  size_t judged = 0;
  for (const std::string& path : scenario_files("raft")) judged += judge(raft::probes(), path);
  EXPECT_GT(judged, 300u);
  for (const std::string& path : scenario_files("multi_paxos")) {
    judged += judge(multi_paxos::probes(), path);
  }
  EXPECT_GT(judged, 400u);
}

TEST(Probes, ARunKnowsOnlyThoseThatItsConfigurationAllows) {
  const auto probes = [](const std::vector<std::string>& settings) {
    const Scenario scenario = load(scenario_path("raft/leader_crash"), settings);
    return run(make_run_spec(scenario, builtin_registry()), 7).probes;
  };
  EXPECT_EQ(probes({}).count("pre_votes_asked"), 0u);
  EXPECT_EQ(probes({"/config/pre_vote=true"}).count("pre_votes_asked"), 1u);
  EXPECT_EQ(probes({}).count("vote_split"), 1u);
}

}  // namespace
}  // namespace ordain::test
