// Compares the records of random runs with the nodes' states in a second run of the same seed.
#include "sim/explore/record/run_record.h"

#include <gtest/gtest.h>
#include <ordain/load.h>
#include <ordain/run.h>

#include <nlohmann/json.hpp>
#include <set>

#include "protocols/builtin.h"
#include "sim/run/run.h"

namespace ordain {
namespace {

PreparedRun prepare_recorded(const std::string& keys, uint64_t seed) {
  return api::prepare(builtin_registry(), api::load_text(builtin_registry(), "{" + keys + "}"),
                      seed);
}

RunRecord record_of_run(const PreparedRun& prepared) {
  return *api::run(builtin_registry(), prepared, {.keep_record = true}).record;
}

// Reads the role from the state's JSON, without the protocol's role_of.
std::string role_in_state(const std::string& system, const World& world, NodeId node) {
  if (system == "mapreduce") return node.value == 0 ? "master" : "worker";
  if (system == "rdd") return node.value == 0 ? "driver" : "executor";
  if (system == "sharded_store" && node.value == 0) return "controller";
  std::string text;
  JsonWriter out(text);
  world.table(node).write_fields(
      world.slot(node), {"role", "proposer", "site", "ballots", "leads", "doubts", "ready", "open"},
      out);
  const nlohmann::json state = nlohmann::json::parse(text);
  if (state.contains("role")) return state.at("role");
  if (system == "paxos")
    return state.at("proposer").at("phase") == "idle" ? "acceptor" : "proposer";
  if (system == "ring_store") return state.at("ready") == true ? "member" : "rebalancing";
  if (system == "sharded_store")
    return state.at("open") == true ? "moving a shard" : "shard server";
  if (text.find(R"("told":true)") != std::string::npos) return "in doubt";
  if (!state.at(system == "2pc" ? "ballots" : "leads").empty() ||
      !state.at("site").at("coordinated").empty())
    return "coordinator";
  return "participant";
}

std::string recorded_role(const RunRecord& record, NodeId node, uint64_t event) {
  std::string out;
  for (const RoleSpan& span : record.roles) {
    if (span.node == node && span.from.event <= event && event < span.to.event) out += span.name;
  }
  return out;
}

bool has_recorded_fault(const RunRecord& record, FaultSpan::Kind kind, NodeId node,
                        uint64_t event) {
  return std::any_of(record.faults.begin(), record.faults.end(), [&](const FaultSpan& span) {
    return span.kind == kind && span.node == node && span.from.event <= event &&
           event < span.to.event;
  });
}

void expect_recorded_states(const std::string& system, const PreparedRun& prepared,
                            const RunRecord& record) {
  Run again(prepared.spec, prepared.scenario.seed);
  const World& world = again.world();
  for (uint32_t step = 0; again.step(); ++step) {
    const uint64_t event = world.trace().count() - 1;
    const NodeId node(step % 3);
    ASSERT_EQ(has_recorded_fault(record, FaultSpan::crash, node, event), !world.is_up(node))
        << event;
    ASSERT_EQ(has_recorded_fault(record, FaultSpan::pause, node, event), world.is_paused(node))
        << event;
    ASSERT_EQ(recorded_role(record, node, event),
              world.is_up(node) ? role_in_state(system, world, node) : "")
        << event;
  }
}

TEST(RunRecords, AgreeWithTheNodesOfEverySystem) {
  const std::string faults = R"(, "nodes": 3, "duration": "1s", "faults": [
      {"every": "300ms", "crash": "any", "for": "200ms"},
      {"every": "220ms", "pause": "any", "for": "20ms"},
      {"at": "400ms", "isolate": "any", "for": "300ms"}])";
  std::set<std::string> roles;
  size_t responses = 0;
  for (const std::string system : {"raft", "paxos", "multi_paxos", "2pc", "3pc", "ring_store",
                                   "sharded_store", "mapreduce", "rdd"}) {
    const std::string clients = system == "mapreduce" || system == "rdd" ? "" : R"(, "clients": 2)";
    for (uint64_t seed = 1; seed <= 2; ++seed) {
      SCOPED_TRACE(system + ", seed " + std::to_string(seed));
      const PreparedRun prepared =
          prepare_recorded(R"("protocol": ")" + system + '"' + clients + faults, seed);
      const RunRecord record = record_of_run(prepared);
      expect_recorded_states(system, prepared, record);
      for (const RoleSpan& span : record.roles) roles.insert(span.name);
      for (const RecordEntry& entry : record.entries) {
        if (entry.kind != EntryKind::operation || !entry.peer.valid()) continue;
        ++responses;
        EXPECT_LT(entry.answered.event, entry.to.event);
        EXPECT_FALSE(
            has_recorded_fault(record, FaultSpan::crash, entry.peer, entry.answered.event));
      }
      EXPECT_LE(record.key_events(5).size(), 5U);
      EXPECT_FALSE(record.key_events(0).empty());
    }
  }
  EXPECT_GT(responses, 0U);
  for (const char* role : {"leader", "candidate", "scout", "proposer", "coordinator", "in doubt"}) {
    EXPECT_TRUE(roles.contains(role)) << role;
  }
}

TEST(RunRecords, AStaleLeaderOverlapsItsSuccessor) {
  const RunRecord record =
      record_of_run(prepare_recorded(R"("protocol": "raft", "nodes": 3, "clients": 1,
      "duration": "2s", "faults": [{"at": "600ms", "pause": "leader", "for": "1s"}])",
                                     1));
  std::vector<RoleSpan> leaders = record.roles;
  std::erase_if(leaders, [](const RoleSpan& span) { return !span.leads; });
  ASSERT_GE(leaders.size(), 2U);
  EXPECT_LT(leaders[1].from.event, leaders[0].to.event);
}

TEST(RunRecords, TheShortestSummaryHasTheOutcome) {
  const RunRecord record =
      record_of_run(prepare_recorded(R"("protocol": "paxos", "nodes": 3, "clients": 2)", 1));
  EXPECT_EQ(record.key_events(0).at(0).topic, "learned");
}

TEST(SampledTargets, CanBeAffectedExceptUnderOldRules) {
  for (const std::string fault :
       {R"("link": {"from": "any", "to": "any", "delay": "9ms"}, "for": "10ms")",
        R"("hold": {"from": "any", "to": "n1"}, "for": "10ms")",
        R"("pause": "any", "for": "10ms"}, {"at": "1ms", "pause": "n1")",
        R"("restart": "any"}, {"every": "50ms", "crash": "n1", "times": 1)"}) {
    const auto useless = [&](const std::string& rules) {
      const PreparedRun prepared = prepare_recorded(rules + R"("protocol": "ping", "nodes": 3,
          "duration": "1s", "faults": [{"every": "50ms", )" +
                                                        fault + "}]",
                                                    1);
      const std::vector<StruckFault> all = run(prepared.spec, 1).struck;
      EXPECT_GE(all.size(), 2U) << fault;
      return std::count_if(all.begin(), all.end(), [](const StruckFault& one) {
        return !one.changed || (one.action.other() && one.action.other()->nodes == one.nodes);
      });
    };
    EXPECT_EQ(useless(""), 0) << fault;
    EXPECT_GT(useless(R"("fault_semantics": "0.10", )"), 0) << fault;
  }
}

}  // namespace
}  // namespace ordain
