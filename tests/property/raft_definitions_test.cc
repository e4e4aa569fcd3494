// Raft's Figure 3, over the servers' present and past states.
#include <gtest/gtest.h>

#include <array>
#include <map>

#include "protocols/raft/server.h"
#include "tests/property/definitions.h"

namespace ordain::raft {
namespace {

// A server's state, with the entries that its snapshot stands for.
struct State {
  NodeId id;
  uint64_t term = 0;
  bool leads = false;
  uint64_t committed = 0;
  uint64_t applied = 0;
  uint64_t machine = 0;
  std::vector<uint64_t> entries{};  // their hashes
  std::vector<uint64_t> terms{};
};

// Returns whether `a` has the first `count` entries of `b`, as far as `b` still has them.
bool has_prefix(const State& a, const State& b, size_t count) {
  count = std::min(count, b.entries.size());
  return a.entries.size() >= count &&
         std::equal(b.entries.data(), b.entries.data() + count, a.entries.data());
}

// Each invariant sees every change of a server's state, and returns whether it still holds.

struct OneLeaderPerTerm {
  std::map<uint64_t, NodeId> leaders;
  bool holds(const State& /*before*/, const State& now) {
    return !now.leads || leaders.emplace(now.term, now.id).first->second == now.id;
  }
};

struct LeadersOnlyAppend {
  static bool holds(const State& before, const State& now) {
    const bool still_leads = before.leads && now.leads && before.term == now.term;
    return !still_leads || has_prefix(now, before, before.entries.size());
  }
};

struct LogsMatch {
  std::map<std::pair<size_t, uint64_t>, State> first_with;  // by index and term
  bool holds(const State& before, const State& now) {
    const size_t checked =
        has_prefix(now, before, before.entries.size()) ? before.entries.size() : 0;
    for (size_t index = checked + 1; index <= now.entries.size(); ++index) {
      const State& first = first_with.try_emplace({index, now.terms[index - 1]}, now).first->second;
      if (!has_prefix(now, first, index)) return false;
    }
    return true;
  }
};

struct LeadersAreComplete {
  std::vector<State> elections, commits;
  static bool is_complete(const State& leader, const State& other) {
    return leader.term <= other.term || has_prefix(leader, other, other.committed);
  }
  bool holds(const State& before, const State& now) {
    bool out = true;
    if (now.leads && !(before.leads && before.term == now.term)) {
      elections.push_back(now);
      for (const State& commit : commits) out = out && is_complete(now, commit);
    }
    if (now.committed > before.committed) {
      commits.push_back(now);
      for (const State& leader : elections) out = out && is_complete(leader, now);
    }
    return out;
  }
};

struct StateMachinesAgree {
  State furthest;
  std::map<uint64_t, uint64_t> machines;  // by index
  bool holds(const State& before, const State& now) {
    if (now.applied == before.applied && now.machine == before.machine) return true;
    if (!has_prefix(furthest, now, std::min(now.applied, furthest.applied))) return false;
    if (now.applied > furthest.applied) furthest = now;
    return machines.emplace(now.applied, now.machine).first->second == now.machine;
  }
};

template <class Invariant>
class OverServers {
 public:
  explicit OverServers(bool only_synced) : only_synced_(only_synced) {}

  std::string operator()(const test::RunState& run) {
    const NodeStates nodes = run.nodes();
    for (const auto& [id, server] : nodes.running<Server>()) {
      const Log& log = server.log;
      const bool counts = !server.halted && (nodes.is_synced(id) || !only_synced_);
      const bool leads = server.role == Role::leader;
      const Version version{server.current_term,
                            server.commit_index,
                            server.last_applied,
                            server.machine.hash,
                            log.prefix_hash(log.last_index()),
                            uint64_t{leads},
                            uint64_t{counts}};
      if (std::exchange(versions_[id], version) == version) continue;
      State now = whole_log(log);
      if (!counts || now.entries.size() != log.last_index()) continue;
      now = {id,
             server.current_term,
             leads,
             server.commit_index,
             server.last_applied,
             server.machine.hash,
             std::move(now.entries),
             std::move(now.terms)};
      if (!invariant_.holds(states_[id], now))
        return "violated by n" + std::to_string(id.value + 1);
      states_[id] = std::move(now);
    }
    return "";
  }

 private:
  using Version = std::array<uint64_t, 7>;

  // The result is too short if the server has compacted entries that no state has shown.
  State whole_log(const Log& log) {
    uint64_t index = log.last_index();
    while (index > log.base_index() && !logs_.contains(log.prefix_hash(index))) --index;
    State out = logs_[log.prefix_hash(index)];
    while (++index <= log.last_index()) {
      out.entries.push_back(log.payload(index).hash());
      out.terms.push_back(log.term_at(index));
      logs_[log.prefix_hash(index)] = out;
    }
    return out;
  }

  bool only_synced_;
  Invariant invariant_{};
  std::map<NodeId, Version> versions_;
  std::map<NodeId, State> states_;
  std::map<uint64_t, State> logs_;  // by prefix hash
};

template <class Invariant>
void expect_defined_by(const std::string& property,
                       const std::vector<test::DefinitionCase>& cases) {
  test::expect_agreement({.protocol = "raft",
                          .property = property,
                          .definition = OverServers<Invariant>(true),
                          .further_cases = cases,
                          .before_sync = OverServers<Invariant>(false),
                          .reads_replica_groups = false});
}

// n1 and n3 both win term 2, and n3 overwrites an entry that only n1 has.
test::DefinitionCase two_leaders() {
  return {"playgrounds/raft",
          {"/nodes=3", R"(/mutants=["rf.revote"])", "/config/election_timeout=10m", "/duration=1s",
           R"(/events=[
      {"at": "1ms", "fire": "election", "node": "n1"},
      {"at": "100ms", "partition": {"isolate": "n1"}},
      {"at": "110ms", "put": {"x": 1}, "to": "n1"},
      {"at": "130ms", "crash": "n1", "for": "10ms"},
      {"at": "150ms", "heal": "all"},
      {"at": "160ms", "fire": "election", "node": "n1"},
      {"at": "160ms", "fire": "election", "node": "n3"}])"}};
}

test::DefinitionCase commit_after_the_election() {
  return {"playgrounds/raft",
          {"/nodes=5", R"(/mutants=["rx.direct_switch"])", "/config/election_timeout=10m",
           R"(/config/membership={"rule": "joint"})",
           R"(/playground/actions=[{"join": ["n4", "n5"]}])", "/duration=1s", R"(/events=[
      {"at": "1ms", "fire": "election", "node": "n1"},
      {"at": "100ms", "partition": {"groups": [["n2", "n3"], ["n1", "n4", "n5"]]}},
      {"at": "100ms", "fire": "election", "node": "n2"},
      {"at": "300ms", "join": ["n4", "n5"]}])"}};
}

TEST(RaftDefinitions, ElectionSafety) {
  expect_defined_by<OneLeaderPerTerm>("election_safety", {two_leaders()});
}

TEST(RaftDefinitions, LeaderAppendOnly) {
  expect_defined_by<LeadersOnlyAppend>("leader_append_only", {two_leaders()});
}

TEST(RaftDefinitions, LogMatching) {
  expect_defined_by<LogsMatch>("log_matching", {two_leaders()});
}

TEST(RaftDefinitions, LeaderCompleteness) {
  expect_defined_by<LeadersAreComplete>("leader_completeness", {commit_after_the_election()});
}

TEST(RaftDefinitions, StateMachineSafety) {
  expect_defined_by<StateMachinesAgree>("state_machine_safety", {commit_after_the_election()});
}

}  // namespace
}  // namespace ordain::raft
