#include "tools/api/loading/scenario_names.h"

#include <gtest/gtest.h>
#include <ordain/load.h>

#include <filesystem>
#include <set>

#include "protocols/builtin.h"
#include "sim/base/error.h"
#include "sim/scenario/actions.h"
#include "sim/scenario/systems.h"
#include "tools/api/requests.h"
#include "tools/api/system_scenarios.h"
#include "tools/files/scenario_files.h"

namespace ordain {
namespace {

TEST(ScenarioNames, EachSystemHasASwarmAModelAndItsLessons) {
  for (const BundledSystem& system : kBundledSystems) {
    for (const std::string& name : listed_words(system.names)) {
      EXPECT_EQ(protocol_called(builtin_registry(), name), system.protocol);
    }
    const std::string protocol = system.protocol;
    const Scenario swarm = api::load(builtin_registry(), protocol);
    EXPECT_EQ(swarm.protocol, protocol);
    EXPECT_NE(swarm.tree.find("swarm"), nullptr) << protocol;
    EXPECT_EQ(api::load(builtin_registry(), "explore/" + protocol).protocol, protocol);
    for (const std::string& lesson : listed_words(system.lessons)) {
      EXPECT_TRUE(std::filesystem::exists(bundled_folder() + "/lessons/" + lesson + ".md"));
    }
  }
}

TEST(ScenarioNames, AMutantSelectsASwarmThatCanTriggerIt) {
  const auto chosen = [](const ScenarioRequest& request) {
    return api::load_request(builtin_registry(), "Sharding", request).name;
  };
  EXPECT_EQ(chosen({.mutants = {"sh.two_owners"}}), "sharding");
  EXPECT_EQ(chosen({.mutants = {"xs.no_commit_wait"}}), "sharding_clocks");
  EXPECT_EQ(chosen({parse_settings({R"(/mutants=["xs.no_commit_wait"])"})}), "sharding_clocks");
}

TEST(ScenarioNames, TheDeclaredSwarmsAreTheBundledOnes) {
  std::set<std::string> declared, bundled;
  for (const BundledSystem& system : kBundledSystems) {
    for (const std::string& name : declared_swarms(system)) declared.insert(name);
  }
  for (const std::string& name : bundled_scenario_names()) {
    if (name.find("/swarm") != name.npos && name != "groups/swarm") bundled.insert(name);
  }
  EXPECT_EQ(declared, bundled) << "see sim/scenario/systems.h";
}

std::set<std::string> further_names(const std::string& word, const ScenarioRequest& request = {}) {
  const Scenario main = api::load_request(builtin_registry(), word, request);
  std::set<std::string> out;
  for (const auto& each : api::further_scenarios(builtin_registry(), word, request, main))
    if (each.has_options == api::changes_scenario(request)) out.insert(each.scenario.name);
  return out;
}

// A swarm would be lost if its tokens had the same hash as another's.
TEST(ScenarioNames, ACampaignHasEachPassingSwarmOfItsProtocol) {
  for (const BundledSystem& system : kBundledSystems) {
    std::set<std::string> wanted;
    for (const std::string& name : declared_swarms(system)) {
      const Scenario swarm = api::load(builtin_registry(), name);
      if (name != system.swarm && swarm.protocol == system.protocol &&
          swarm.expect.verdict == Verdict::pass)
        wanted.insert(swarm.name);
    }
    const Protocol& protocol = *builtin_registry().find(system.protocol);
    if (!all_actions(protocol).empty()) wanted.insert(usual_name(protocol) + "_actions");
    EXPECT_EQ(further_names(system.protocol), wanted);
  }
}

TEST(ScenarioNames, OptionsChangeOnlyTheSwarmsThatTheyFit) {
  const auto small = further_names("raft", {parse_settings({"nodes=3"})});
  EXPECT_TRUE(small.contains("raft_snapshots"));
  EXPECT_FALSE(small.contains("raft_actions"));
  EXPECT_FALSE(small.contains("raft_joint"));         // it refuses three servers
  EXPECT_FALSE(small.contains("raft_availability"));  // it would accuse the correct protocol
  EXPECT_TRUE(further_names("raft", {.mutants = {"no_uptodate"}}).contains("no_uptodate"));
  EXPECT_TRUE(further_names("raft", {.faults = {"partition"}}).empty());
  EXPECT_TRUE(further_names("raft", {parse_settings({"/swarm=default"})}).empty());
  EXPECT_TRUE(further_names("raft/swarm", {.mutants = {"no_uptodate"}}).empty());
}

TEST(ScenarioNames, ACustomProtocolWinsOverAnAliasAndGetsTheDefaultSwarm) {
  Protocol custom = *builtin_registry().find("raft");
  custom.name = "ring";
  Registry registry;
  registry.add(custom);
  const Scenario scenario = api::load(registry, "ring");
  EXPECT_EQ(scenario.protocol, "ring");
  EXPECT_NE(scenario.tree.at_pointer("/swarm/faults/0"), nullptr);
}

TEST(ScenarioNames, EveryBundledNameIsTaken) {
  Registry registry = builtin_registry();
  for (const Protocol& bundled : builtin_registry().protocols())
    EXPECT_THROW(registry.add(bundled), InputError) << bundled.name;
  EXPECT_EQ(registry.protocols().size(), builtin_registry().protocols().size());
}

TEST(ScenarioNames, AMistakeGetsASuggestion) {
  for (const auto& [typed, meant] : {std::pair{"rfat", "raft"},
                                     {"2pc/deadlock", "two_phase_commit/deadlocks"},
                                     {"stale_maps", "sharded_store/stale_maps"}}) {
    try {
      api::load(builtin_registry(), typed);
      ADD_FAILURE() << typed;
    } catch (const InputError& error) {
      EXPECT_EQ(error.problems().front().suggestion,
                "did you mean \"" + std::string(meant) + "\"?");
    }
  }
}

}  // namespace
}  // namespace ordain
