// Chosen values in Paxos, Fast Paxos and Multi-Paxos, over the acceptors' present and past states.
// A value is chosen once a quorum has accepted it in one ballot (Paxos Made Simple, 2.2).
#include <gtest/gtest.h>

#include <map>
#include <set>

#include "protocols/paxos/fast/server.h"
#include "protocols/paxos/multi/server.h"
#include "protocols/paxos/registration.h"
#include "protocols/paxos/synod/server.h"
#include "tests/property/definitions.h"

namespace ordain::paxos {
namespace {

using BallotValue = std::pair<Ballot, uint64_t>;

// The history of one instance of consensus.
struct Decree {
  std::map<BallotValue, std::set<NodeId>> votes;
  std::set<BallotValue> chosen;
  std::set<uint64_t> learned;
};

bool has_one_value(const Decree& decree) {
  std::set<uint64_t> values = decree.learned;
  for (const auto& [ballot, value] : decree.chosen) values.insert(value);
  return values.size() <= 1;
}

// P2b. A leader of Multi-Paxos accepts its own proposals.
bool higher_ballots_keep_the_value(const Decree& decree) {
  for (const auto& [ballot, value] : decree.chosen) {
    for (const auto& [vote, voters] : decree.votes) {
      if (vote.first > ballot && vote.second != value) return false;
    }
  }
  return true;
}

using Invariant = bool (*)(const Decree&);

template <class Node>
struct SingleDecree {
  Invariant holds;
  bool only_synced;
  Decree decree{};

  std::string operator()(const test::RunState& run) {
    const NodeStates nodes = run.nodes();
    const Quorums quorums = planned_quorums<typename Node::Config>(run.scenario.group().plan);
    for (const auto& [id, server] : nodes.running<Node>()) {
      if (server.halted || (only_synced && !nodes.is_synced(id))) continue;
      if (server.learner.learned != kNoValue)
        decree.learned.insert(static_cast<uint64_t>(server.learner.learned));
      const Vote& vote = server.acceptor.vote;
      if (!vote.ballot.valid()) continue;
      const BallotValue key(vote.ballot, static_cast<uint64_t>(vote.value));
      decree.votes[key].insert(id);
      if (decree.votes[key].size() >= (vote.fast ? quorums.fast : quorums.q2))
        decree.chosen.insert(key);
    }
    return holds(decree) ? "" : "violated";
  }
};

// A violation is permanent, so the slots are evaluated only at the end. A quorum's votes must have
// existed at one time, and those of a server end when it finds its disk lost.
struct EachSlot {
  Invariant holds;
  bool only_synced;
  std::map<uint64_t, Decree> slots{};
  std::map<uint64_t, Payload> values{};  // by hash
  std::map<NodeId, std::vector<Payload>> unsynced{};
  std::map<NodeId, std::vector<uint64_t>> seen{};  // the hash of the latest vote in each slot
  std::map<NodeId, uint64_t> journal_ends{};
  std::set<NodeId> lost{};
  std::map<uint64_t, std::multimap<BallotValue, std::set<NodeId>>> earlier_votes{};  // by slot

  std::string operator()(const test::RunState& run) {
    const NodeStates nodes = run.nodes();
    std::erase_if(unsynced, [&](const auto& node) { return !nodes.is_up(node.first); });
    std::erase_if(seen, [&](const auto& node) { return !nodes.is_up(node.first); });
    for (const auto& [id, server] : nodes.running<multi_paxos::Server>()) {
      if (!server.lost) lost.erase(id);
      if (server.lost && lost.insert(id).second) end_votes_of(id);
      if (std::exchange(journal_ends[id], server.next_record) != server.next_record)
        find_new_votes(id, server.log);
      if (only_synced && !nodes.is_synced(id)) continue;
      for (const Payload& record : std::exchange(unsynced[id], {})) {
        const auto& vote = record.as<multi_paxos::PValue>();
        slots[vote.slot].votes[{vote.ballot, vote.value.hash()}].insert(id);
        values[vote.value.hash()] = vote.value;
      }
    }
    return run.has_ended ? evaluate(run.scenario.group().plan) : "";
  }

  void end_votes_of(NodeId id) {
    for (auto& [slot, decree] : slots) {
      earlier_votes[slot].insert(decree.votes.begin(), decree.votes.end());
      for (auto& [vote, voters] : decree.votes) voters.erase(id);
    }
  }

  void find_new_votes(NodeId id, const multi_paxos::Log& log) {
    std::vector<uint64_t>& known = seen[id];
    known.resize(log.last() + 1);
    for (uint64_t slot = log.base() + 1; slot < known.size(); ++slot) {
      const Payload& record = log.at(slot);
      if (!record || known[slot] == record.hash()) continue;
      if (!log.has_accepted(slot, record.as<multi_paxos::PValue>().ballot)) continue;
      known[slot] = record.hash();
      unsynced[id].push_back(record);
    }
  }

  // A configuration that is chosen in slot s decides the slots from s + inflight on.
  std::string evaluate(const ClusterPlan& plan) {
    const auto& config = plan.config_as<multi_paxos::Config>();
    std::map<uint64_t, NodeBits> members_from{
        {1, config.members.empty() ? NodeBits::first(plan.servers) : NodeBits::of(config.members)}};
    for (auto& [slot, decree] : slots) {
      const NodeBits members = std::prev(members_from.upper_bound(slot))->second;
      earlier_votes[slot].insert(decree.votes.begin(), decree.votes.end());
      for (const auto& [vote, voters] : earlier_votes[slot]) {
        if (2 * std::ranges::count_if(voters, [&](NodeId id) { return members.has(id); }) >
            members.count())
          decree.chosen.insert(vote);
      }
      if (!holds(decree)) return "violated in slot " + std::to_string(slot);
      if (decree.chosen.empty()) continue;
      const Payload& value = values[decree.chosen.begin()->second];
      if (!value.is<multi_paxos::Reconfiguration>()) continue;
      const auto& change = value.as<multi_paxos::Reconfiguration>();
      if (change.number == members_from.size())
        members_from[slot + config.inflight] = change.members;
    }
    return "";
  }
};

template <class Over>
void expect_defined_by(const std::string& protocol, const std::string& property, Invariant holds,
                       const std::vector<test::DefinitionCase>& cases = {}) {
  test::expect_agreement({.protocol = protocol,
                          .property = property,
                          .definition = Over{holds, true},
                          .further_cases = cases,
                          .thorough_seeds = 100,
                          .before_sync = Over{holds, false}});
}

TEST(PaxosDefinitions, Agreement) {
  expect_defined_by<SingleDecree<Server>>("paxos", "agreement", has_one_value);
  expect_defined_by<SingleDecree<fast_paxos::Server>>("fast_paxos", "agreement", has_one_value);
}

TEST(PaxosDefinitions, ChosenStaysChosen) {
  expect_defined_by<SingleDecree<Server>>("paxos", "chosen_stays_chosen",
                                          higher_ballots_keep_the_value);
  expect_defined_by<SingleDecree<fast_paxos::Server>>("fast_paxos", "chosen_stays_chosen",
                                                      higher_ballots_keep_the_value);
}

TEST(MultiPaxosDefinitions, Agreement) {
  expect_defined_by<EachSlot>("multi_paxos", "agreement", has_one_value);
}

TEST(MultiPaxosDefinitions, SafeAt) {
  const test::DefinitionCase chosen_after_the_proposal{
      "playgrounds/multi_paxos",
      {R"(/mutants=["mp.gap_noop_overwrites"])", "/config/election_timeout=10m", "/duration=400ms",
       R"(/events=[
      {"at": "1ms", "fire": "election", "node": "n1"},
      {"at": "100ms", "partition": {"isolate": "n3"}},
      {"at": "100ms", "pause": "n2", "for": "200ms"},
      {"at": "100ms", "put": {"x": 1}, "to": "n1"},
      {"at": "125ms", "restore": ["n1", "n3"]},
      {"at": "130ms", "fire": "election", "node": "n3"}])"}};
  expect_defined_by<EachSlot>("multi_paxos", "safe_at", higher_ballots_keep_the_value,
                              {chosen_after_the_proposal});
}

}  // namespace
}  // namespace ordain::paxos
