// The owners and the writes of the sharded store's keys, defined over the servers' states.
#include <gtest/gtest.h>

#include "protocols/sharding/store/server.h"
#include "tests/property/definitions.h"

namespace ordain::sharded_store {
namespace {

using commit::Txn;

constexpr uint64_t kKeys = 64;  // more than any bundled scenario uses

struct ServerState {
  uint64_t configuration = 0;
  std::set<uint64_t> served{};
  std::map<uint64_t, std::set<Txn>> writes{};  // by key
  commit::KeyRange installed{};                // in this step
};

struct Store {
  std::map<NodeId, ServerState> servers;
  // These are about all past states.
  std::map<NodeId, uint64_t> highest_configuration;
  std::map<uint64_t, std::set<Txn>> writes;
  std::map<uint64_t, NodeId> last_installer;
};

bool one_owner(Store& store) {
  std::set<uint64_t> served;
  for (const auto& [id, server] : store.servers) {
    for (const uint64_t key : server.served) {
      if (!served.insert(key).second) return false;
    }
  }
  return true;
}

bool configurations_monotone(Store& store) {
  for (const auto& [id, server] : store.servers) {
    if (server.configuration < store.highest_configuration[id]) return false;
  }
  return true;
}

bool no_write_lost(Store& store) {
  for (auto& [id, server] : store.servers) {
    for (const auto& [key, writes] : store.writes) {
      const bool has_moved_here = store.last_installer[key] == id && server.served.contains(key);
      if (has_moved_here && server.writes[key] != writes) return false;
    }
  }
  return true;
}

bool done_once(Store& store) {
  for (const auto& [key, writes] : store.writes) {
    if (std::ranges::adjacent_find(writes, {}, commit::operation_of) != writes.end()) return false;
  }
  return true;
}

ServerState state_after(const test::RecordedStep& step, const Server& server) {
  const commit::Site& site = server.transactions.site;
  ServerState out{site.placement.number};
  for (uint64_t key = 0; key < kKeys; ++key) {
    if (site.placement.site_of(key) == site.self && !site.arriving.has(key)) out.served.insert(key);
  }
  for (const auto& [key, versions] : site.versions.by_key) {
    EXPECT_LT(key, kKeys);
    for (const commit::Version& version : versions) out.writes[key].insert(version.txn);
  }
  for (const test::RecordedStep::Output& output : step.outputs) {
    if (output.value.is<Handover>() && !output.to.valid()) out.installed = server.move.keys;
  }
  return out;
}

struct EachState {
  bool (*holds)(Store&) = nullptr;
  Store store{};
  test::UntilDurable<ServerState> states{};

  std::string operator()(const test::RunState& state) {
    for (const test::RecordedStep& step : state.steps) {
      const auto* server = test::node_if<Server>(state.world, step.node);
      if (server != nullptr && step.writes) states.add(step.after, state_after(step, *server));
    }
    for (auto& [id, now] : states.take(state.world)) {
      store.highest_configuration[id] =
          std::max(store.highest_configuration[id], now.configuration);
      for (const auto& [key, writes] : now.writes)
        store.writes[key].insert(writes.begin(), writes.end());
      for (const uint64_t key : now.served) {
        if (now.installed.has(key)) store.last_installer[key] = id;
      }
      store.servers[id] = std::move(now);
      if (!holds(store)) return "violated by a step of n" + std::to_string(id.value + 1);
    }
    return "";
  }
};

void expect_defined_by(const std::string& property, bool (*holds)(Store&)) {
  test::DefinedProperty defined{"sharded_store", property, EachState{holds}};
  defined.reads_replica_groups = false;
  test::expect_agreement(defined);
}

TEST(ShardDefinitions, OneOwner) { expect_defined_by("one_owner", one_owner); }

TEST(ShardDefinitions, ConfigurationsMonotone) {
  expect_defined_by("configurations_monotone", configurations_monotone);
}

TEST(ShardDefinitions, NoWriteLost) { expect_defined_by("no_write_lost", no_write_lost); }

TEST(ShardDefinitions, DoneOnce) { expect_defined_by("done_once", done_once); }

}  // namespace
}  // namespace ordain::sharded_store
