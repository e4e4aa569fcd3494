// The default swarm and the shrinker on protocols that tolerate Byzantine servers.
#include <gtest/gtest.h>

#include "sim/explore/shrink/shrink.h"
#include "sim/scenario/faults/byzantine_text.h"
#include "sim/scenario/prepared_run.h"
#include "tests/unit/engines/broadcast_protocols.h"

namespace ordain {
namespace {

class ByzantineSwarm : public testing::Test {
 protected:
  ByzantineSwarm() { broadcasts::register_protocols(registry_); }

  Scenario load(const std::string& protocol, const std::vector<std::string>& settings = {}) const {
    return load_scenario(R"({"nodes": 4, "swarm": "default", "protocol": ")" + protocol + "\"}",
                         "test", registry_, settings);
  }
  RunResult run_of(const Scenario& scenario) const {
    return run(prepare_run(scenario, registry_).spec, scenario.seed);
  }
  // Sets the scenario's seed to the first that fails.
  bool find_failure(Scenario& scenario) const {
    for (scenario.seed = 1; scenario.seed <= 2000; ++scenario.seed) {
      if (run_of(scenario).verdict == Verdict::violation) return true;
    }
    return false;
  }

  Registry registry_;
};

TEST_F(ByzantineSwarm, CorrectProtocolsPassWithUpToFOfEachSampledSize) {
  using Sizes = std::map<uint32_t, size_t>;
  for (const auto& [name, expected] : {std::pair{"bracha", Sizes{{4, 1}, {5, 1}, {7, 2}}},
                                       {"dolev_strong", Sizes{{4, 1}, {5, 2}, {6, 2}}}}) {
    const Scenario scenario = load(name);
    Sizes most;
    for (uint64_t seed = 1; seed <= 200; ++seed) {
      const RunSpec spec = prepare_run(scenario, registry_, seed).spec;
      const RunResult result = run(spec, seed);
      ASSERT_EQ(result.verdict, Verdict::pass) << name << " " << seed << " " << result.undecided;
      size_t& faulty = most[spec.group().servers];
      for (const StruckFault& fault : result.struck) {
        if (fault.action.as<faults::Byzantine>()) faulty = std::max(faulty, fault.nodes.size());
      }
    }
    EXPECT_EQ(most, expected);
  }
}

TEST_F(ByzantineSwarm, FindsEachFlaw) {
  for (const Protocol& protocol : registry_.protocols()) {
    for (const MutantEntry& mutant : protocol.mutants) {
      Scenario scenario = load(protocol.name, {"/mutants=[\"" + mutant.name + "\"]"});
      EXPECT_TRUE(find_failure(scenario)) << mutant.name;
    }
  }
}

TEST_F(ByzantineSwarm, OneServerTooManyBreaksACorrectProtocol) {
  Scenario scenario = load("bracha", {R"(/faults=[{"byzantine": {"count": "f+1"}}])"});
  ASSERT_TRUE(find_failure(scenario));
  ShrinkOptions options;
  options.max_replays = 200;
  EXPECT_EQ(shrink(scenario, registry_, options).shrunk.nodes, 4U);  // three tolerate no lie
}

TEST_F(ByzantineSwarm, OtherEnginesRefuseTheFaultButNotTheDefaultSwarm) {
  EXPECT_NO_THROW(refuse_byzantine(prepare_run(load("bracha"), registry_).scenario, "live mode"));
  EXPECT_THROW(refuse_byzantine(load("bracha", {R"(/faults=[{"byzantine": "n1"}])"}), "live mode"),
               InputError);
}

TEST_F(ByzantineSwarm, AShrunkRunIsWithinTheToleranceAndNeedsEachDeviation) {
  Scenario scenario = load("bracha", {R"(/mutants=["bracha.trusts_one_ready"])", "/nodes=7"});
  ASSERT_TRUE(find_failure(scenario));
  ShrinkOptions options;
  options.max_replays = 200;
  const Scenario shrunk =
      read_scenario(shrink(scenario, registry_, options).scenario, "", registry_);
  ASSERT_EQ(shrunk.faults.size(), 1U);
  EXPECT_GT(shrunk.group().plan.servers, 3 * shrunk.faults[0].action.target()->nodes.size());
  const RunResult shortest = run_of(shrunk);
  EXPECT_EQ(shortest.verdict, Verdict::violation);
  size_t deviations = 0;
  for (const auto& [site, value] : shrunk.overrides) {
    if (!is_byzantine(site)) continue;
    ++deviations;
    Scenario without = shrunk;
    without.overrides.erase(site);
    const RunResult other = run_of(without);  // one lie less may still fail, by a detour
    EXPECT_TRUE(other.verdict != Verdict::violation ||
                other.messages.delivered > shortest.messages.delivered);
  }
  EXPECT_GT(deviations, 0U);
}

TEST_F(ByzantineSwarm, RefusesAFaultThatMakesNoSense) {
  for (const std::string fault :
       {R"("n1", "for": "1s")", R"({"count": 5})", R"({"count": "f+2"})", R"("any_client")",
        R"({"target": "n1", "count": 2})", R"({"twins": [["n2"], ["n2"]]})",
        R"({"behaviours": ["sing"]})"}) {
    EXPECT_THROW(load("bracha", {R"(/faults=[{"byzantine": )" + fault + "}]"}), InputError)
        << fault;
  }
}

}  // namespace
}  // namespace ordain
