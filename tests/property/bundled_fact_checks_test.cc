// Each one-line invariant of the bundled protocols can fail, and only an old mutant hides it.
#include <gtest/gtest.h>

#include "protocols/builtin.h"
#include "sim/base/strings.h"
#include "sim/scenario/json_reader.h"
#include "sim/scenario/prepared_run.h"
#include "sim/scenario/request/request.h"
#include "tests/support/scenarios.h"

namespace ordain {
namespace {

// A fact by its name, with its words in the order of its fields. n1 is 0, and a set is a bit mask.
struct NamedFact {
  uint32_t node = 0;
  std::string_view name;
  std::array<uint64_t, kFactWords> words{};
};

// The invariant holds after `facts`. It is violated without the last but one, which is a quorum's
// last supporting fact, or else with the last two exchanged, which are a counter's.
struct Example {
  std::string scenario;
  std::string property;
  bool is_quorum = false;
  std::vector<NamedFact> facts;
};

Example counter(const std::string& scenario, const std::string& property, NamedFact lower,
                NamedFact higher) {
  return {scenario, property, false, {lower, higher}};
}

// The nodes from `support.node` to before `end` report `support`.
Example quorum(const std::string& scenario, const std::string& property,
               std::vector<NamedFact> facts, NamedFact support, uint32_t end, NamedFact claim) {
  for (; support.node < end; ++support.node) facts.push_back(support);
  facts.push_back(claim);
  return {scenario, property, true, facts};
}

std::string cluster(const std::string& protocol, int nodes, const std::string& config = "") {
  return R"({"protocol": ")" + protocol + R"(", "nodes": )" + std::to_string(nodes) +
         R"(, "config": {)" + config + "}}";
}

std::vector<Example> consensus_examples() {
  const std::string raft = cluster("raft", 3), multi = cluster("multi_paxos", 3);
  const std::string pbft = cluster("pbft", 4);
  return {
      quorum(raft, "elected_by_votes", {{1, "voted", {2, 2}}, {1, "voted", {1, 0}}},
             {0, "voted", {2, 0}}, 2, {0, "elected", {2, 0, 0b11}}),
      counter(raft, "applied_increases", {0, "applied", {3}}, {0, "snapshot_installed", {4}}),
      quorum(multi, "elected_by_promises", {{0, "promised", {2, 0}}, {1, "rejoined", {2, 0}}},
             {2, "recovered", {2, 0}}, 3, {0, "elected", {2, 0, 1, 0, 0b111}}),
      counter(multi, "ballot_increases", {0, "scout_spawned", {1}}, {0, "scout_spawned", {2}}),
      counter(multi, "life_increases", {0, "rejoined", {1, 0, 0, 1}},
              {0, "rejoined", {1, 0, 0, 2}}),
      counter(cluster("paxos", 3), "ballot_increases", {0, "ballot_begun", {1}},
              {0, "ballot_begun", {2}}),
      counter(cluster("fast_paxos", 4), "ballot_increases", {0, "ballot_begun", {1}},
              {0, "ballot_begun", {3}}),
      quorum(cluster("cas_paxos", 3), "proposed_by_promises", {{2, "promised", {8, 1, 0}}},
             {0, "promised", {7, 1, 0}}, 2, {0, "proposed", {7, 1, 0}}),
      counter(pbft, "view_monotonic", {0, "became_backup", {1}}, {0, "view_change_started", {2}}),
      counter(pbft, "checkpoint_increases", {0, "checkpoint_stable", {2}},
              {0, "checkpoint_stable", {4}}),
      counter(pbft, "executed_in_order", {0, "executed", {1}}, {0, "executed", {2}}),
      quorum(pbft, "commit_certificate", {{3, "prepared", {0, 1, 8}}}, {0, "prepared", {0, 1, 9}},
             3, {0, "committed", {0, 1, 9}}),
      quorum(pbft, "checkpoint_quorum", {}, {0, "checkpoint_taken", {2}}, 3,
             {0, "checkpoint_stable", {2}}),
      quorum(pbft, "view_quorum", {{0, "became_primary", {0}}}, {0, "view_change_started", {1}}, 3,
             {1, "became_primary", {1}})};
}

std::vector<Example> other_examples() {
  const std::string three = cluster("three_phase_commit", 5, R"("termination": "quorum")");
  const std::string paxos = cluster("paxos_commit", 3), store = cluster("sharded_store", 3);
  const std::string ring = cluster("ring_store", 5, R"("n": 3, "r": 2, "w": 3)");
  const NamedFact request{0, "votes_requested", {9, 0b111}}, first{0, "ring_adopted", {1, 0b1111}};
  std::vector<Example> out{
      quorum(three, "precommit_validity", {request, {2, "voted", {9, 0}}}, {0, "voted", {9, 1}}, 3,
             {0, "pre_committed", {9}}),
      quorum(three, "precommit_quorum",
             {request, {4, "pre_committed", {9}}, {0, "decided", {9, 0}}},
             {0, "pre_committed", {9}}, 2, {0, "decided", {9, 1}}),
      quorum(paxos, "proposed_by_promises", {{0, "accepted", {9, 0}}}, {0, "promised", {9, 1}}, 2,
             {0, "accepted", {9, 1}}),
      quorum(paxos, "chosen_by_quorum", {}, {0, "accepted", {9, 1}}, 2, {0, "chosen", {9, 1}}),
      counter(ring, "ring_monotonic", first, {0, "ring_adopted", {2}}),
      quorum(ring, "takeover_quorum", {first}, {0, "ring_adopted", {2}}, 2, {4, "took_over", {2}}),
      quorum(ring, "settled_quorum", {first}, {0, "ring_adopted", {2}}, 3,
             {5, "ring_settled", {2}}),
      quorum(ring, "settled_by_members", {{5, "ring_announced", {2, 0b1110}}},
             {1, "took_over", {2}}, 4, {5, "ring_settled", {2}}),
      counter(store, "controller_monotonic", {0, "configuration_settled", {2}},
              {0, "configuration_made", {3}}),
      quorum(store, "settled_by_groups", {}, {1, "configuration_taken_up", {2}}, 3,
             {0, "configuration_settled", {2}}),
      counter("mapreduce/swarm", "round_monotonic", {0, "master_recovered", {0}},
              {0, "task_started", {1}}),
      counter("rdd/swarm", "life_increases", {0, "program_started", {1}},
              {0, "program_started", {2}})};
  for (const std::string& sites : {cluster("two_phase_commit", 3), three, paxos, store}) {
    out.push_back(
        counter(sites, "incarnation_increases", {0, "recovered", {1}}, {0, "recovered", {2}}));
  }
  return out;
}

bool is_violated(const Example& example) {
  const Scenario scenario = example.scenario.starts_with("{")
                                ? load_scenario(example.scenario, "test", builtin_registry())
                                : test::load(test::scenario_path(example.scenario));
  const auto& entries = builtin_registry().find(scenario.group().protocol)->properties;
  const auto entry = std::ranges::find(entries, example.property, &PropertyEntry::name);
  SIM_ASSERT(entry != entries.end());
  EXPECT_TRUE(entry->needs_simulator);
  const std::unique_ptr<Property> property = entry->make(scenario.group().plan);
  const std::vector<const FactType*> types = property->facts();
  Report report;
  for (const NamedFact& fact : example.facts) {
    const auto type = std::ranges::find(types, fact.name, &FactType::name);
    SIM_ASSERT(type != types.end());
    property->on_fact({{*type, fact.words}, NodeId(fact.node), Time{}}, report);
  }
  return !report.violations().empty();
}

TEST(BundledFactChecks, HoldAtTheirBoundariesAndFailBeyondThem) {
  for (const std::vector<Example>& examples : {consensus_examples(), other_examples()}) {
    for (Example example : examples) {
      SCOPED_TRACE(example.property + " of " + example.scenario);
      EXPECT_FALSE(is_violated(example));
      std::swap(example.facts.back(), example.facts[example.facts.size() - 2]);
      if (example.is_quorum) example.facts.pop_back();
      EXPECT_TRUE(is_violated(example));
    }
  }
}

TEST(BundledFactChecks, AreHiddenOnlyByMutantsUnderOldRules) {
  const auto is_checked = [](const std::string& keys) {
    const std::string text = R"({"protocol": "raft", "nodes": 3, )" + keys + "}";
    const Scenario scenario = load_scenario(text, "s.json", builtin_registry());
    return is_listed("elected_by_votes", scenario.group().properties);
  };
  EXPECT_TRUE(is_checked(R"("mutants": ["rf.revote"], "expect": {"violates": "vote_once"})"));
  EXPECT_TRUE(is_checked(R"("fault_semantics": "0.12")"));
  const std::string older = R"("fault_semantics": "0.14", "mutants": ["rf.revote"])";
  EXPECT_FALSE(is_checked(older));
  EXPECT_TRUE(is_checked(older + R"(, "properties": ["all", "elected_by_votes"])"));
}

}  // namespace
}  // namespace ordain
