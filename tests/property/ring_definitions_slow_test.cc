// The owners, replicas and reads of the ring store, defined over states, disks and messages.
#include <gtest/gtest.h>

#include "protocols/sharding/ring/client.h"
#include "protocols/sharding/ring/server.h"
#include "tests/property/definitions.h"

namespace ordain::ring_store {
namespace {

using test::node_if;
using test::payload_if;
using test::RecordedStep;
using test::RunState;
using Values = std::set<int64_t>;

Values values_of(const Payload& siblings) {
  Values out;
  if (!siblings) return out;
  for (const Version& version : siblings.as<Siblings>().versions) out.insert(version.value);
  return out;
}

// The clients' history of one key. It uses sets where the store uses vector clocks.
struct KeyHistory {
  std::map<int64_t, Values> ancestors;  // of each write: all that its client had seen
  Values acknowledged;

  Values with_ancestors(const Values& values) {
    Values out = values;
    for (const int64_t value : values) out.insert(ancestors[value].begin(), ancestors[value].end());
    return out;
  }
};

struct FinishedRead {
  KeyHistory& key;
  Values due;  // acknowledged before it began
  Values found;
};

bool reads_see_writes(const FinishedRead& read, const Config& config) {
  return config.sloppy || std::ranges::includes(read.key.with_ancestors(read.found), read.due);
}

bool siblings_concurrent(const FinishedRead& read, const Config& /*config*/) {
  for (const int64_t one : read.found) {
    if (!read.key.ancestors.contains(one)) return false;
    for (const int64_t other : read.found) {
      if (read.key.ancestors[one].contains(other)) return false;
    }
  }
  return true;
}

struct EachRead {
  struct Session {
    uint64_t operation = 0;
    uint64_t key = 0;
    int64_t value = 0;
    Values due;
    std::map<uint64_t, Values> seen;
  };
  bool (*holds)(const FinishedRead&, const Config&) = nullptr;
  std::map<uint64_t, KeyHistory> keys{};
  std::map<NodeId, Session> sessions{};

  void begin(const Client& client, Session& session) {
    session.operation = client.operation;
    if (client.operation == 0) return;  // it is idle
    session.key = client.key;
    session.due = keys[client.key].acknowledged;
    if (client.function != Function::put) return;
    session.value = client.story ? client.story->value : static_cast<int64_t>(client.operation);
    keys[client.key].ancestors[session.value] = session.seen[client.key];
    session.seen[client.key].insert(session.value);
  }

  std::string operator()(const RunState& state) {
    for (const RecordedStep& step : state.steps) {
      const auto* client = node_if<Client>(state.world, step.node);
      if (client == nullptr) continue;
      Session& session = sessions[step.node];
      if (step.is_start) session = {};
      if (client->operation == session.operation) continue;
      KeyHistory& key = keys[session.key];
      if (step.received.is<Stored>()) key.acknowledged.insert(session.value);
      if (const auto* got = payload_if<Got>(step.received)) {
        const FinishedRead read{key, session.due, values_of(got->siblings)};
        if (holds != nullptr && !holds(read, state.config<Config>())) return "a read is wrong";
        session.seen[session.key].merge(key.with_ancestors(read.found));
      }
      begin(*client, session);
    }
    // Healing starts an idle client's next operation without a recorded step.
    for (auto& [node, session] : sessions) {
      const auto* client = node_if<Client>(state.world, node);
      if (client != nullptr && client->operation != session.operation) begin(*client, session);
    }
    return "";
  }
};

// Servers that have ever had the same ring version had the same tokens.
struct SameTokens {
  std::map<uint64_t, std::map<uint64_t, uint32_t>> rings;

  std::string operator()(const RunState& state) {
    for (const RecordedStep& step : state.steps) {
      const auto* server = node_if<Server>(state.world, step.node);
      if (server == nullptr || !(step.is_start || step.writes)) continue;
      const placement::Ring& ring = server->topology.ring();
      std::map<uint64_t, uint32_t> tokens;
      for (size_t i = 0; i < ring.size(); ++i) tokens[ring.position(i)] = ring.node(i);
      if (rings.try_emplace(server->ring.number, tokens).first->second != tokens)
        return "two rings";
    }
    return "";
  }
};

// A coordinator sends a write to n members, or to all that it may use.
std::string distinct_hosts(const RunState& state) {
  const auto& config = state.config<Config>();
  for (const RecordedStep& step : state.steps) {
    if (!step.received.is<Put>() || step.outputs.empty()) continue;
    const Server& server = *node_if<Server>(state.world, step.node);
    NodeBits usable = server.ring.members;
    if (config.sloppy) usable.bits &= ~server.peers.suspected.bits;
    NodeBits hosts;
    for (const RecordedStep::Output& output : step.outputs) hosts.add(output.to);
    if ((hosts & usable).count() < std::min(config.n, usable.count())) return "too few hosts";
  }
  return "";
}

// The values and the ring on each server's disk.
struct Disks {
  std::map<NodeId, std::map<uint64_t, Values>> values;
  std::map<NodeId, Membership> rings;
  test::UntilDurable<Payload> records;

  // Returns whether a disk may have changed.
  bool update(const RunState& state) {
    bool has_started = false;
    for (const RecordedStep& step : state.steps) {
      const auto* server = node_if<Server>(state.world, step.node);
      if (server == nullptr) continue;
      for (const RecordedStep::Output& output : step.outputs) {
        if (!output.to.valid()) records.add(output.after, output.value);
      }
      if (!step.is_start) continue;
      has_started = true;
      rings[step.node] = server->ring;
      values[step.node].clear();
      for (const auto& [position, kept] : server->store)
        values[step.node][kept.key] = values_of(kept.siblings);
    }
    const auto written = records.take(state.world);
    for (const auto& [id, record] : written) {
      if (const auto* ring = payload_if<RingRecord>(record)) rings[id] = ring->ring;
      if (const auto* kept = payload_if<KeptRecord>(record))
        values[id][kept->key] = values_of(kept->siblings);
    }
    return has_started || !written.empty();
  }

  // Returns the values of the key's healthy owners, on the newest ring that a healthy server has.
  std::vector<Values> replicas(uint64_t key, NodeBits healthy, const Config& config) {
    Membership newest;
    healthy.for_each(
        [&](NodeId id) { newest = rings[id].number > newest.number ? rings[id] : newest; });
    const NodeBits owners =
        Topology(newest.members, config, NodeId(0)).owners(placement::position_of(key));
    std::vector<Values> out;
    (owners & healthy).for_each([&](NodeId owner) { out.push_back(values[owner][key]); });
    return out;
  }
};

NodeBits healthy_servers(const RunState& state) {
  NodeBits out;
  for (const NodeId node : state.core) {
    if (node_if<Server>(state.world, node) != nullptr) out.add(node);
  }
  return out;
}

// At some time after healing, all replicas of a key cover the writes acknowledged before healing.
struct AllWritesArrive {
  EachRead history;
  Disks disks;
  std::map<uint64_t, Values> owed;
  NodeBits healthy;

  std::string operator()(const RunState& state) {
    const auto& config = state.config<Config>();
    history(state);
    const bool heals = healthy.empty() && !state.core.empty();
    if (!disks.update(state) && !heals && !state.has_ended) return "";
    healthy = healthy_servers(state);
    if (heals && disks.rings.size() - healthy.count() < config.w) {
      for (const auto& [key, past] : history.keys) owed[key] = past.acknowledged;
    }
    std::erase_if(owed, [&](const auto& due) {
      return std::ranges::all_of(
          disks.replicas(due.first, healthy, config), [&](const Values& held) {
            return std::ranges::includes(history.keys[due.first].with_ancestors(held), due.second);
          });
    });
    return state.has_ended && !owed.empty() ? "a write has not arrived" : "";
  }
};

// At some time after healing, the replicas of each stored key are equal.
struct ReplicasConverge {
  Disks disks;
  std::set<uint64_t> owed;
  NodeBits healthy;

  std::string operator()(const RunState& state) {
    const bool heals = healthy.empty() && !state.core.empty();
    if (!disks.update(state) && !heals && !state.has_ended) return "";
    healthy = healthy_servers(state);
    healthy.for_each([&](NodeId id) {
      for (const auto& [key, held] : disks.values[id]) {
        if (heals && !held.empty()) owed.insert(key);
      }
    });
    std::erase_if(owed, [&](uint64_t key) {
      const std::vector<Values> all = disks.replicas(key, healthy, state.config<Config>());
      return std::ranges::all_of(
          all, [&](const Values& held) { return !held.empty() && held == all[0]; });
    });
    return state.has_ended && !owed.empty() ? "replicas differ" : "";
  }
};

TEST(RingDefinitions, ReadsSeeWrites) {
  test::expect_agreement({"ring_store", "reads_see_writes", EachRead{reads_see_writes}});
}

TEST(RingDefinitions, SiblingsConcurrent) {
  test::expect_agreement({"ring_store", "siblings_concurrent", EachRead{siblings_concurrent}});
}

TEST(RingDefinitions, RingAgreement) {
  test::expect_agreement({"ring_store", "ring_agreement", SameTokens{}});
}

TEST(RingDefinitions, DistinctHosts) {
  test::expect_agreement({"ring_store", "distinct_hosts", distinct_hosts});
}

TEST(RingDefinitions, WritesArrive) {
  // One write reaches all replicas, and then a concurrent one replaces it.
  const test::DefinitionCase replaced{"ring_store/swarm_strict",
                                      {R"(/mutants=["dy.last_write_wins"])", "/seed=1"}};
  // The write that healing starts supersedes an owed one.
  const test::DefinitionCase superseded{"ring_store/swarm_moves", {"/seed=4"}};
  test::expect_agreement({"ring_store",
                          "writes_arrive",
                          AllWritesArrive{},
                          {replaced, superseded},
                          /*runs_liveness_phase=*/true});
}

TEST(RingDefinitions, ReplicasEqual) {
  test::expect_agreement(
      {"ring_store", "replicas_equal", ReplicasConverge{}, {}, /*runs_liveness_phase=*/true});
}

}  // namespace
}  // namespace ordain::ring_store
