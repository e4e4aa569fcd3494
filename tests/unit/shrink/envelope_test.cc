// Which changes of a scenario the shrinker may make, and which would be harsher than the scenario.
#include "sim/explore/shrink/envelope.h"

#include <gtest/gtest.h>

#include "protocols/builtin.h"
#include "sim/scenario/json_reader.h"

namespace ordain {
namespace {

using shrinking::Envelope;
using shrinking::Timing;

class Original {
 public:
  // `members` are added to a scenario of five servers that runs for two seconds.
  Original(const std::string& protocol, const std::string& members, Timing timing)
      : scenario_(load_scenario(R"({"name": "x", "nodes": 5, "duration": "2s", "protocol": ")" +
                                    protocol + "\", " + members + "}",
                                "x", builtin_registry(), settings_for(timing))),
        envelope_(scenario_, scenario_, run_of(scenario_), timing, builtin_registry()) {}

  // A change is a --set option, or the pointer of a member to remove.
  bool allows(const std::vector<std::string>& changes) const {
    Value tree = scenario_.tree;
    std::vector<std::string> settings;
    for (const std::string& change : changes) {
      if (change.find('=') != change.npos) {
        settings.push_back(change);
        continue;
      }
      const std::vector<std::string> steps = pointer_steps(change);
      (steps.size() == 1 ? tree : *tree.find(steps.front())).erase(steps.back());
    }
    const Scenario candidate = read_scenario(tree, "candidate", builtin_registry(), settings);
    return envelope_.allows(candidate) && envelope_.allows(candidate, run_of(candidate));
  }

 private:
  static std::vector<std::string> settings_for(Timing timing) {
    if (timing != Timing::none) return {};
    return {"/liveness=false"};
  }
  static RunResult run_of(const Scenario& scenario) {
    return run(make_run_spec(scenario, builtin_registry()), scenario.seed);
  }

  Scenario scenario_;
  Envelope envelope_;
};

TEST(Envelope, KeepsSettingsUnlessTheProtocolDeclaresThemShrinkable) {
  const char* members = R"("config": {"pre_vote": true, "no_op": true, "inflight": 8,
      "snapshot": {"every": 20}}, "clients": {"operations": 9, "timeout": "1s", "keys": 4})";
  const Original safety("raft", members, Timing::none);
  EXPECT_TRUE(safety.allows({"/config/no_op"})) << "that is its default";
  EXPECT_TRUE(safety.allows({"/config/snapshot/every=2", "/clients/keys=1"}));
  EXPECT_TRUE(safety.allows({"/clients"}));
  for (const char* change : {"/config", "/config/pre_vote", "/config/inflight=1",
                             "/config/snapshot/every=21", "/clients/timeout"}) {
    EXPECT_FALSE(safety.allows({change})) << change;
  }
  const Original liveness("raft", members, Timing::healing);
  EXPECT_FALSE(liveness.allows({"/config/snapshot/every=2"}));
  EXPECT_FALSE(liveness.allows({"/clients/think=500ms"}));
  EXPECT_TRUE(liveness.allows({"/clients/start=1s"}));
  EXPECT_FALSE(liveness.allows({"/clients/start=1s", "/duration=1ms"}));
}

TEST(Envelope, AllowsNoSlowerOrLessReliableLinksMachinesOrDisks) {
  const Original original("ping", R"("network": {"delay": {"uniform": ["1ms", "3ms"]},
      "fifo": true, "loss": "5%", "links": [{"from": "n2", "loss": "0%"}]},
      "machines": {"processors": 4, "uplink": 90000}, "disk": {"budget": 0, "latency": "1ms"})",
                          Timing::none);
  for (const char* change :
       {"/network/delay=2ms", "/network/loss", "/machines/uplink", "/disk/latency"}) {
    EXPECT_TRUE(original.allows({change})) << change;
  }
  EXPECT_TRUE(original.allows({"/network/loss", "/network/links"}));
  for (const char* change : {"/network/delay", "/network/delay=3ms", "/network/fifo",
                             "/network/links", "/machines/processors", "/disk/budget"}) {
    EXPECT_FALSE(original.allows({change})) << change;
  }
}

TEST(Envelope, AllowsNoMoreNodesDownAndNoLongerOrNewFaults) {
  const Original original("raft", R"("faults": [{"at": "200ms", "crash": "n2", "for": "100ms"},
      {"at": "1s", "crash": "n3", "for": "100ms"}, {"at": "1.5s", "pause": "n4"},
      {"at": "1.6s", "resume": "n4"}])",
                          Timing::none);
  EXPECT_TRUE(original.allows({"/faults/1/at=350ms"}));
  EXPECT_TRUE(original.allows({"/faults/0/for=10ms", "/faults/0/crash=n1"}));
  for (const char* change :
       {"/faults/1/at=250ms", "/faults/2/at=1.05s", R"(/faults/1={"at": "1.7s", "crash": "n3"})",
        "/faults/3/at=1.9s",
        R"(/faults/0={"at": "0s", "partition": {"isolate": "n2"}, "for": "1ms"})"}) {
    EXPECT_FALSE(original.allows({change})) << change;
  }
}

TEST(Envelope, KeepsTheCrashThatMakesAPartitionTolerable) {
  const std::string faults = R"("faults": [
      {"at": "10ms", "partition": {"one_way": {"from": "n1", "to": ["n2"]}}, "for": "50ms"},
      {"at": "11ms", "crash": "n1", "for": "1s"}])";
  const Original intolerant("three_phase_commit", faults, Timing::none);
  const Original tolerant("raft", faults, Timing::none);
  EXPECT_TRUE(intolerant.allows({"/faults/0/for=5ms", "/faults/1/for=10ms"}));
  EXPECT_TRUE(intolerant.allows({"/faults"}));
  for (const char* change : {"/faults/1/at=70ms", "/faults/1/for=10ms", "/faults/1/at=3s"}) {
    EXPECT_FALSE(intolerant.allows({change})) << change;
    EXPECT_TRUE(tolerant.allows({change})) << change;
  }
}

// Servers of ping have no disk, and ping does not say that they are interchangeable.
TEST(Envelope, LeavesDisklessServersTheirMajorityAndTheirTimeToRecover) {
  const Original original("ping", R"("faults": [{"at": "10ms", "crash": "n2", "for": "10ms"},
      {"at": "70ms", "crash": "n3", "for": "10ms"}])",
                          Timing::none);
  EXPECT_TRUE(original.allows({"/faults/0/at=0s", "/faults/1/at=60ms", "/nodes=3"}));
  EXPECT_FALSE(original.allows({"/faults/1/at=25ms"}));
  EXPECT_FALSE(original.allows({"/faults/1/crash=n2", "/nodes=2"}));
  EXPECT_FALSE(original.allows({"/faults/0/crash=n1"}));
}

TEST(Envelope, LeavesAJobItsWorkersAndItsTime) {
  const Original job("mapreduce", R"("config": {"text": {"lines": 20}, "map_speed": 5000})",
                     Timing::healing);
  EXPECT_TRUE(job.allows({"/config/text/lines=1"}));
  for (const char* change :
       {"/config/map_speed=1", "/nodes=2", "/duration=1ms", "/network/delay=5ms"}) {
    EXPECT_FALSE(job.allows({change})) << change;
  }
}

TEST(Envelope, AllowsNoShorterBound) {
  const Original usual("raft", R"("liveness": {"bound": "20s"})", Timing::healing);
  EXPECT_TRUE(usual.allows({"/duration=1ms", "/nodes=3"}));
  EXPECT_FALSE(usual.allows({"/liveness/bound=19s"}));
  const Original tight("raft", R"("liveness": {"bound": "1s"})", Timing::healing);
  EXPECT_FALSE(tight.allows({"/duration=1ms"}));
}

TEST(Envelope, OnlyRemovesFaultsWhereThereIsADeadline) {
  const Original original("raft", R"("faults": [{"at": "1s", "crash": "follower", "for": "1ms"}])",
                          Timing::deadline);
  EXPECT_TRUE(original.allows({"/faults", "/seed=2"}));
  for (const char* change : {"/faults/0/at=900ms", "/nodes=3", "/duration=3s"}) {
    EXPECT_FALSE(original.allows({change})) << change;
  }
}

}  // namespace
}  // namespace ordain
