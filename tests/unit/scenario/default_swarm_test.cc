// The default swarm of the bundled protocols: what it varies, and what it leaves alone.
#include "sim/scenario/swarm/default_swarm.h"

#include <gtest/gtest.h>

#include <set>

#include "protocols/builtin.h"
#include "sim/scenario/prepared_run.h"

namespace ordain {
namespace {

using Settings = std::vector<std::string>;

Scenario with_swarm(const Settings& settings, const Registry& registry = builtin_registry()) {
  return load_scenario(R"({"name": "d", "protocol": "raft", "nodes": 3, "swarm": "default"})",
                       "d.json", registry, settings);
}

// Returns the values that the first seeds give a setting; "" stands for its default.
std::set<std::string> drawn_values(const Settings& settings, const char* pointer) {
  const Scenario scenario = with_swarm(settings);
  std::set<std::string> out;
  for (uint64_t seed = 1; seed <= 40; ++seed) {
    const Value tree = prepare_run(scenario, builtin_registry(), seed).scenario.tree;
    const Value* value = tree.at_pointer(pointer);
    out.insert(value == nullptr ? "" : write_value_inline(*value));
  }
  return out;
}

TEST(DefaultSwarm, DamagesOnlyServersThatTheQuorumsCanSpare) {
  EXPECT_TRUE(with_swarm({"/protocol=paxos"}).swarm.bit_rot);
  EXPECT_FALSE(with_swarm({"/protocol=paxos", "/config/q2=3"}).swarm.bit_rot);
  Settings five{"/protocol=paxos", "/nodes=5", "/config/q2=4"};
  EXPECT_TRUE(with_swarm(five).swarm.bit_rot);
  EXPECT_EQ(with_swarm(five).disk.budget, 1U);
  five.emplace_back("/disk/budget=2");
  EXPECT_FALSE(with_swarm(five).swarm.bit_rot);
}

TEST(DefaultSwarm, DamagesNoServerIfOneIsIndispensable) {
  Protocol protocol = *builtin_registry().find("raft");
  protocol.can_progress = [](const ClusterPlan&, const std::vector<NodeId>& healthy) {
    return std::count(healthy.begin(), healthy.end(), NodeId(2)) == 1;
  };
  Registry registry;
  registry.add(protocol);
  EXPECT_FALSE(with_swarm({}, registry).swarm.bit_rot);
}

TEST(DefaultSwarm, FollowsDrawnConfigurations) {
  EXPECT_FALSE(with_swarm({"/protocol=multi_paxos",
                           R"(/swarm/config={"/config/reads": {"any": ["lease"]}})"})
                   .swarm.drift_ppm);
  EXPECT_FALSE(
      with_swarm({"/protocol=paxos", R"(/swarm/config={"/config/q1": [2, 3]})"}).swarm.bit_rot);
}

TEST(DefaultSwarm, AddsServersUnlessTheScenarioDependsOnTheirNumber) {
  EXPECT_EQ(drawn_values({}, "/nodes"), (std::set<std::string>{"3", "4", "5"}));
  for (const Settings& fixed :
       {Settings{"/nodes=3"}, Settings{R"(/swarm/without=["cluster_sizes"])"},
        Settings{R"(/faults=[{"at": "1s", "crash": "n1"}])"},
        Settings{"/protocol=paxos", "/config/q1=2", "/config/q2=2"}}) {
    EXPECT_EQ(drawn_values(fixed, "/nodes"), std::set<std::string>{"3"}) << fixed.back();
  }
}

TEST(DefaultSwarm, VariesTheClientSettingsThatTheScenarioLeavesOpen) {
  EXPECT_EQ(drawn_values({}, "/clients/count").size(), 4U);
  EXPECT_EQ(drawn_values({"/clients/count=2"}, "/clients/think").size(), 5U);
  EXPECT_EQ(drawn_values({"/clients/count=2"}, "/clients/count").size(), 1U);
  EXPECT_EQ(drawn_values({"/clients/think=7ms"}, "/clients/think").size(), 1U);
  EXPECT_FALSE(drawn_values({R"(/swarm/faults=[{"every": "1s", "pause": "c2", "for": "1s"}])"},
                            "/clients/count")
                   .contains("1"));
  EXPECT_EQ(without_default_ranges(with_swarm({})).at_pointer("/swarm/config"), nullptr);
}

TEST(DefaultSwarm, PausesAndCrashesSingleClients) {
  const Scenario scenario = with_swarm({"/swarm/chance=1", "/nodes=3", "/clients/count=3"});
  std::set<std::string_view> kinds;
  for (const StruckFault& fault : prepare_run(scenario, builtin_registry(), 1).run().struck) {
    if (fault.nodes.size() == 1 && fault.nodes[0].value >= 3)
      kinds.insert(fault.action.text().name);
  }
  EXPECT_EQ(kinds, (std::set<std::string_view>{"crash", "pause"}));
}

TEST(DefaultSwarm, PlacesFaultsWithinAShortJob) {
  const Scenario scenario = with_swarm({"/protocol=mapreduce"});
  int early = 0;
  for (uint64_t seed = 1; seed <= 10; ++seed) {
    const RunResult result = prepare_run(scenario, builtin_registry(), seed).run();
    early += !result.struck.empty() && result.struck[0].time.ns < milliseconds(80).ns ? 1 : 0;
  }
  EXPECT_GE(early, 7);
}

}  // namespace
}  // namespace ordain
