// Invariants over the nodes' states, in runs, campaigns, the model checker and scripts.
#include <gtest/gtest.h>
#include <ordain/api.h>
#include <ordain/bundled.h>
#include <ordain/protocol.h>
#include <ordain/script.h>
#include <tools/library/new/template/src/registration.h>
#include <tools/library/new/template/src/server.h>

#include <set>

#include "sim/run/run.h"
#include "tests/support/process.h"

namespace ordain {
namespace {

using app::Ballot;
using app::Server;

void add_promised(Protocol& protocol) {
  const auto promised = [](const ordain::NodeStates& nodes) -> std::string {
    const auto disks = nodes.durable<Server>();
    for (const auto& [id, server] : nodes.running<Server>()) {
      const Ballot ballot = server.acceptor.accepted.ballot;
      size_t count = 0;
      for (const auto& disk : disks) count += disk.state.acceptor.promised >= ballot;
      if (count <= disks.size() / 2) return name_of(id) + " has accepted with too few promises";
    }
    return "";
  };
  ordain::add_invariant(protocol, {"promised", "a proposal has durable promises"}, promised);
}

void add_odd_invariants(Protocol& protocol) {
  add_invariant(protocol, {"own_vote", "a proposer counts its own vote"}, [](const auto& nodes) {
    for (const auto& [id, server] : nodes.template running<Server>()) {
      const bool has_no_vote = to_json(server.procedures).find("[0,1,2]") != std::string::npos;
      if (nodes.is_synced(id) && has_no_vote) return false;
    }
    return true;
  });
  add_invariant(protocol, {"all_up", "all servers are up"},
                [](const NodeStates& nodes, const ClusterPlan& plan) {
                  return nodes.running<Server>().size() == plan.servers && !nodes.is_up(kNoNode);
                });
  add_invariant(protocol, {"throws", "it throws"},
                [](const NodeStates& nodes) { return nodes.running<Server>().at(9).id.valid(); });
  add_invariant(protocol, {"wrong_type", "it reads no node"},
                [](const NodeStates& nodes) { return nodes.running<raft::Server>().empty(); });
}

bool has_one_leader_per_term(const NodeStates& nodes) {
  std::set<uint64_t> terms;
  for (const auto& [id, server] : nodes.running<raft::Server>()) {
    if (server.role == raft::Role::leader && !terms.insert(server.current_term).second)
      return false;
  }
  return true;
}

class Invariants : public testing::Test {
 public:
  Invariants() {
    app::register_protocol(registry);
    Protocol own = *registry.find("my_protocol"), raft = *registry.find("raft");
    add_promised(own);
    add_odd_invariants(own);
    add_mutant(own, "early", hasty<app::Promise>, {"it promises early", "promised"});
    add_invariant(raft, {"one_leader", "a term has one leader", true}, has_one_leader_per_term);
    add_invariant(raft, {"undeclared", "a term has one leader"}, has_one_leader_per_term);
    registry.replace(own);
    registry.replace(raft);
  }

  Scenario with(const std::string& property, std::vector<std::string> settings = {},
                const char* json = kOwn) const {
    settings.push_back("/properties=[\"" + property + "\"]");
    return api::load_text(registry, json, {settings});
  }

  static constexpr const char* kOwn = R"({"name": "i", "protocol": "my_protocol", "nodes": 3,
    "clients": {"count": 1, "operations": 1, "think": "0s"}, "disk": {"latency": "20ms"},
    "duration": "1s", "liveness": false, "explore": {"crashes": 1, "timeouts": 0}})";
  static constexpr const char* kRaft = R"({"name": "i", "protocol": "raft", "nodes": 3,
    "explore": {"timeouts": 2, "depth": 6, "symmetry": true}})";
  Registry registry = builtin_registry();
};

TEST_F(Invariants, RunAndExploreAgree) {
  using enum api::Status;
  const std::string crash = R"(/faults=[{"at": "70ms", "crash": ["n2", "n3"]}])";
  const std::string mixed = R"(/servers={"n2": {"retry": ["1s", "2s"]}})";
  const std::vector<std::pair<Scenario, api::Status>> cases{
      {with("promised", {crash, mixed, "/expect/blocked=true"}), passed},
      {with("promised", {R"(/mutants=["my_protocol.early"])"}), failed},
      {with("own_vote", {"/disk={}"}), passed},
      {with("own_vote"), passed},
      {with("all_up", {crash}), failed},
      {with("all_up", {mixed, "/explore/crashes=0"}), passed},
      {with("throws"), failed},
      {with("wrong_type"), undecided}};
  for (const auto& [scenario, status] : cases) {
    SCOPED_TRACE(write_scenario(scenario.tree));
    EXPECT_EQ(api::run(registry, scenario).status, status);
    EXPECT_EQ(api::explore(registry, scenario).status, status);
  }
}

TEST_F(Invariants, AreFuzzedAndShrunkBySteps) {
  const test::TemporaryFolder folder;
  api::FuzzOptions options;
  options.campaign.runs = 10;
  options.campaign.until_failure = true;
  options.repros.folder = folder.path("failures");
  options.repros.shrink = false;
  EXPECT_EQ(api::fuzz(registry, with("promised"), options).status, api::Status::passed);
  const Scenario bug = with("promised", {R"(/mutants=["my_protocol.early"])"});
  const api::FuzzOutcome found = api::fuzz(registry, bug, options);
  ASSERT_EQ(found.failures.size(), 1U);
  const ShrinkOutcome shrunk =
      api::shrink(registry, api::load(registry, found.failures[0].repro), {.max_replays = 50});
  EXPECT_TRUE(shrunk.by_steps);
  EXPECT_EQ(shrunk.shrunk.steps, 3U) << shrunk.story;  // Request, Prepare and Promise
}

TEST_F(Invariants, ACounterexampleEndsWithTheViolatingCrash) {
  const Scenario idle = with("all_up", {R"(/faults=[{"at": "1us", "crash": "n2"}])"});
  EXPECT_EQ(api::run(registry, idle, {.number_steps = true}).steps.count, 1U);
}

TEST_F(Invariants, ChangeNoDigest) {
  EXPECT_EQ(api::run(registry, with("promised")).digest(),
            api::run(registry, with("committed_once")).digest());
}

TEST_F(Invariants, SeeOnlyTheirOwnGroup) {
  const char* json = R"({"name": "i", "protocol": "my_protocol", "liveness": false,
    "groups": {"a": {"nodes": 3}, "b": {"nodes": 2}}, "faults": [{"at": "1s", "crash": "b.n1"}]})";
  const api::RunOutcome run = api::run(registry, with("all_up", {}, json));
  ASSERT_EQ(run.result.violations.size(), 1U);
  EXPECT_EQ(run.violation()->group, 1);
  EXPECT_EQ(run.violation()->time, Time{} + seconds(1));
  EXPECT_EQ(run.violation()->reason, "it is not true that all servers are up");
}

TEST_F(Invariants, SymmetryNeedsADeclaration) {
  const auto status = [&](const char* property, const std::vector<std::string>& settings) {
    return api::explore(registry, with(property, settings, kRaft)).status;
  };
  EXPECT_THROW(status("undeclared", {}), InputError);
  EXPECT_EQ(status("one_leader", {}), api::Status::passed);
  EXPECT_EQ(status("one_leader", {R"(/mutants=["rf.revote"])"}), api::Status::failed);
}

TEST_F(Invariants, AreUndecidedUnlessEvaluated) {
  const RunSpec spec = api::prepare(registry, with("promised")).spec;
  Monitor monitor(spec, ordain::Run(spec, 1).world());  // as in live mode
  monitor.finish();
  EXPECT_EQ(monitor.report().undecided_cause().property, "promised");
}

TEST_F(Invariants, StopAScript) {
  Script script(registry, with("promised", {R"(/mutants=["my_protocol.early"])"}));
  script.hold_writes("n2");
  script.deliver("c1", "n1");
  script.deliver<app::Prepare>("n1", "n2");
  EXPECT_THROW(script.deliver<app::Promise>("n2", "n1"), ScriptError);
  ASSERT_NE(script.violation(), nullptr);
  EXPECT_EQ(script.violation()->reason, "n1 has accepted with too few promises");
  EXPECT_THROW(Script(registry, with("wrong_type")).finish(), ScriptError);
}

}  // namespace
}  // namespace ordain
