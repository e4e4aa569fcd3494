// What a protocol declares in its registration, and the default swarm that follows from it.
#include <gtest/gtest.h>

#include <algorithm>
#include <set>

#include "sim/base/error.h"
#include "sim/check/hears.h"
#include "sim/core/context.h"
#include "sim/run/measure.h"
#include "sim/scenario/add_nodes.h"
#include "sim/scenario/prepared_run.h"

namespace ordain::declarations_test {
namespace {

struct Probe {};
struct Answer {};
struct ViewStarted {
  uint64_t server = 0;
  uint64_t view = 0;
};
struct Rejoining {
  uint64_t job = 0;
};
struct Rejoined {
  uint64_t answers = 0;
  uint64_t job = 0;
};
BOOST_DESCRIBE_STRUCT(Probe, (), ())
BOOST_DESCRIBE_STRUCT(Answer, (), ())
BOOST_DESCRIBE_STRUCT(ViewStarted, (), (server, view))
BOOST_DESCRIBE_STRUCT(Rejoining, (), (job))
BOOST_DESCRIBE_STRUCT(Rejoined, (), (answers, job))
BOOST_DEFINE_ENUM_CLASS(ReplicaTimer, retry)

struct ReplicaConfig {};

// Recovers as in Viewstamped Replication without disks: from a majority that is not recovering.
struct Replica {
  using Ctx = Context<Replica>;
  using Config = ReplicaConfig;
  using Messages = std::variant<Probe, Answer>;
  using Timer = ReplicaTimer;

  bool recovering = false;
  std::set<NodeId> answers;

  Replica(const Config&, NodeId) {}
  static Replica recover(const Config& config, NodeId self, const Durable&) {
    Replica out(config, self);
    out.recovering = true;
    return out;
  }

  // n1 reports the highest view, but not the highest first field, and it does not report last.
  void on_start(Ctx& ctx) {
    if (!recovering) return ctx.fact(ViewStarted{ctx.self().value, 9 - ctx.self().value});
    ctx.fact(Rejoining{7});
    on_timer(Timer::retry, ctx);
  }
  void on_timer(Timer, Ctx& ctx) {
    if (!recovering) return;
    ctx.broadcast(Probe{});
    ctx.set_timer(Timer::retry, milliseconds(200));
  }
  void on(const Probe&, NodeId from, Ctx& ctx) const {
    if (!recovering) ctx.send(from, Answer{});
  }
  void on(const Answer&, NodeId from, Ctx& ctx) {
    answers.insert(from);
    if (!recovering || answers.size() <= ctx.servers() / 2) return;
    recovering = false;
    ctx.fact(Rejoined{answers.size(), 7});
  }
  BOOST_DESCRIBE_CLASS(Replica, (), (recovering, answers), (), ())
};

struct AllRejoin : Hears<AllRejoin, Rejoining, Rejoined> {
  static constexpr PropertyText kText{"all_rejoin", "", PropertyKind::eventually};

  void on(const Rejoining&, const FactEvent& at, Report&) { waiting.insert(at.node); }
  void on(const Rejoined&, const FactEvent& at, Report&) { waiting.erase(at.node); }
  void on_heal(const std::vector<NodeId>& healed) override {
    std::erase_if(waiting, [&](NodeId n) { return !std::count(healed.begin(), healed.end(), n); });
  }
  std::string pending() const override { return waiting.empty() ? "" : "a replica is recovering"; }

  std::set<NodeId> waiting;
};

class Declarations : public testing::Test {
 protected:
  Declarations() {
    protocol_.name = "diskless";
    protocol_.properties = {{"all_rejoin", "", PropertyKind::eventually,
                             [](const ClusterPlan&) { return std::make_unique<AllRejoin>(); }}};
    protocol_.facts = fact_types<Rejoining, Rejoined>();
    protocol_.build = [](const ClusterPlan& plan) {
      std::vector<std::unique_ptr<NodeTable>> tables;
      add_nodes<Replica>(std::make_shared<ReplicaConfig>(), plan.servers, tables);
      return tables;
    };
  }

  // Loads a scenario of five servers with these further keys, for the protocol as declared so far.
  Scenario load(const std::string& keys) {
    registry_ = {};
    registry_.add(protocol_);
    return load_scenario(
        R"({"name": "s", "protocol": "diskless", "nodes": 5, "duration": "2s", )" + keys + "}",
        "s.json", registry_);
  }
  RunResult run_seed(const Scenario& scenario, uint64_t seed) const {
    return run(prepare_run(scenario, registry_, seed).spec, seed, {.record_trace = true});
  }
  int count_verdicts(Verdict verdict, const std::string& keys) {
    const Scenario scenario = load(keys);
    int count = 0;
    for (uint64_t seed = 1; seed <= kSeeds; ++seed) {
      count += run_seed(scenario, seed).verdict == verdict ? 1 : 0;
    }
    return count;
  }
  std::string expansion(const std::string& keys = R"("swarm": "default")") {
    return write_value_inline(load(keys).tree);
  }

  static constexpr int kSeeds = 30;
  Protocol protocol_;
  Registry registry_;
};

constexpr const char* kCrashLeader = R"("faults": [{"at": "1s", "crash": "leader"}])";
constexpr const char* kTwoAreDown = R"("faults": [{"at": "1s", "crash": ["n1", "n2"]}])";

bool has(const std::string& text, const char* part) { return text.find(part) != text.npos; }

TEST_F(Declarations, TheLeaderIsTheReporterOfTheHighestTerm) {
  EXPECT_THROW(load(kCrashLeader), InputError);
  protocol_.declare_leader(&ViewStarted::view);
  EXPECT_EQ(run_seed(load(kCrashLeader), 1).struck.at(0).nodes, std::vector{NodeId(0)});
  protocol_.declare_leader<ViewStarted>();
  EXPECT_EQ(run_seed(load(kCrashLeader), 1).struck.at(0).nodes, std::vector{NodeId(4)});
}

TEST_F(Declarations, MeasuresCountTheDeclaredFacts) {
  protocol_.declare_leader(&ViewStarted::view);
  protocol_.declare_blocked(&Rejoining::job, &Rejoined::job);
  const Scenario scenario = load(R"("network": {"delay": "5ms"},
      "faults": [{"at": "1s", "crash": "n2", "for": "100ms"}])");
  const GroupSpec group = prepare_run(scenario, registry_).spec.group();
  const RunMeasures measures =
      measure(run_seed(scenario, 1).trace, {5, seconds(1), group.leader, group.blocked});
  EXPECT_EQ(measures.elections, 5u);
  EXPECT_EQ(measures.doubts, 1u);
  EXPECT_EQ(measures.in_doubt, milliseconds(10));
}

TEST_F(Declarations, ARecoveringServerDoesNotCountTowardsProgress) {
  EXPECT_GT(count_verdicts(Verdict::violation, kTwoAreDown), 0);
  protocol_.declare_recovered<Rejoined>();
  EXPECT_EQ(count_verdicts(Verdict::pass, kTwoAreDown), kSeeds);
}

TEST_F(Declarations, LivenessIsUndecidedIfNoSetCanMakeProgress) {
  protocol_.declare_recovered<Rejoined>();
  const RunResult result =
      run_seed(load(R"("faults": [{"at": "1s", "crash": "majority", "for": "10ms"}])"), 1);
  EXPECT_EQ(result.verdict, Verdict::undecided);
  EXPECT_TRUE(has(result.undecided, "max_down"));
}

TEST_F(Declarations, TheHealthySetSatisfiesThePredicate) {
  protocol_.can_progress = [](const ClusterPlan&, const std::vector<NodeId>& healthy) {
    return std::count(healthy.begin(), healthy.end(), NodeId(3)) == 1;
  };
  const Scenario scenario = load(R"("seed": 1)");
  size_t smallest = 5;
  for (uint64_t seed = 1; seed <= kSeeds; ++seed) {
    const std::vector<NodeId> healthy = run_seed(scenario, seed).core;
    EXPECT_EQ(std::count(healthy.begin(), healthy.end(), NodeId(3)), 1);
    smallest = std::min(smallest, healthy.size());
  }
  EXPECT_EQ(smallest, 3u);
}

TEST_F(Declarations, TheDefaultSwarmWaitsForRecovery) {
  EXPECT_GT(count_verdicts(Verdict::violation, R"("swarm": "default")"), 0);
  protocol_.declare_recovered<Rejoined>();
  EXPECT_EQ(count_verdicts(Verdict::pass, R"("swarm": "default")"), kSeeds);
}

TEST_F(Declarations, TheDefaultSwarmHasTheUsualFaultsUnlessDeclaredOtherwise) {
  const std::string usual = expansion();
  for (const char* part : {"loss", "duplicate", "bimodal", "partition", "pause", "minority"}) {
    EXPECT_TRUE(has(usual, part)) << part;
  }
  for (const char* part : {"leader", "clock", "writing", "fifo"}) {
    EXPECT_FALSE(has(usual, part)) << part;
  }
  protocol_.declare_leader(&ViewStarted::view);
  protocol_.tolerates = {.loss = false, .reordering = false, .clock_skew = true, .max_down = 1};
  const std::string declared = expansion();
  for (const char* part : {"leader", "clock", R"("fifo": true)", R"("max_down": 1)"}) {
    EXPECT_TRUE(has(declared, part)) << part;
  }
  EXPECT_FALSE(has(declared, "loss"));
}

TEST_F(Declarations, AnExpansionDoesNotDependOnLaterDeclarations) {
  const Scenario before = load(R"("swarm": "default")");
  const Digest128 digest = run_seed(before, 1).digest;
  protocol_.tolerates = Tolerance::everything();
  EXPECT_NE(run_seed(load(R"("swarm": "default")"), 1).digest, digest);
  EXPECT_EQ(run_seed(load_scenario(write_scenario(before.tree), "", registry_), 1).digest, digest);
}

}  // namespace
}  // namespace ordain::declarations_test
