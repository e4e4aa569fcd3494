// A client of the store: it has a map of the shards, and brings each transaction to the group that
// holds its first key. The map may be stale. A group coordinates whatever it is brought, wherever
// the data lies; it costs a detour, and the client is sent a newer map.
//
// What it asks for, and what it makes of the answers, is the affair of the client within
// (protocols/kv).
#pragma once

#include <map>
#include <variant>

#include "protocols/commit/client.h"
#include "protocols/commit/placement.h"

namespace ordain::sharded_store {

struct ClientConfig : kv::ClientConfig {
  commit::Placement first;  // configuration
};

struct Client {
  using Ctx = Context<Client>;
  using Config = ClientConfig;
  using Messages = std::variant<kv::Reply, commit::Placement>;
  using Timer = kv::ClientTimer;
  using Pick = kv::ClientPick;
  using Area = kv::ClientArea;
  using Records = kv::Client::Records;

  kv::Client user;
  commit::Placement map;
  uint64_t last = 0;                    // operation that was sent to anybody
  std::map<NodeId, uint64_t> sessions;  // which life of each group it has heard of
  commit::LivenessCheck liveness_check;
  BOOST_DESCRIBE_CLASS(Client, (), (user, map, last, sessions, liveness_check), (), ())

  Client(const Config& config, NodeId id) : user(config, id), map(config.first) {}
  static Client recover(const Config& config, NodeId id, const Durable& disk) {
    Client out(config, id);
    out.user = kv::Client::recover(config, id, disk);
    return out;
  }

  void on_start(Ctx& ctx);
  void on_timer(Timer timer, uint64_t lane, Ctx& ctx);
  void on_liveness_phase(Ctx& ctx);
  void on_action(const ActionCall& call, Ctx& ctx);
  void on_action_timeout(Ctx& ctx);
  void on(const kv::Reply& reply, NodeId from, Ctx& ctx);
  void on(const commit::Placement& newer, NodeId, Ctx&) {
    if (newer.number > map.number) map = newer;
  }

 private:
  template <class Handle>
  void step(Ctx& ctx, Handle&& handle, NodeId coordinator = {});
  void send_first(uint64_t operation, NodeId coordinator, Ctx& ctx);
};

}  // namespace ordain::sharded_store
