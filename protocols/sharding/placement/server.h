// Compares the methods of placement while servers join and leave. Nothing is stored and no message
// is sent: n1 works out where every key would be, before and after, and reports it. The other nodes
// of the scenario are the servers whose places it works out.
#pragma once

#include <variant>
#include <vector>

#include "protocols/sharding/placement/config.h"
#include "protocols/sharding/placement/placing.h"
#include "sim/core/context.h"

namespace ordain::placement {

BOOST_DEFINE_FIXED_ENUM_CLASS(ServerTimer, uint8_t, change)
BOOST_DEFINE_FIXED_ENUM_CLASS(ServerPick, uint8_t, salt, after)

struct Server {
  using Ctx = Context<Server>;
  using Config = placement::Config;
  using Messages = std::variant<>;
  using Timer = ServerTimer;
  using Pick = ServerPick;

  uint64_t salt = 0;  // each seed has a ring of its own
  std::vector<NodeId> members;
  uint64_t changes = 0;  // so far
  BOOST_DESCRIBE_CLASS(Server, (), (salt, members, changes), (), ())

  Server(const Config&, NodeId) {}

  void on_start(Ctx& ctx);
  void on_timer(Timer, Ctx& ctx);

 private:
  void wait(Ctx& ctx);
  void tell_change(const sharding::RingChange& change, Ctx& ctx) const;
  void compare(const std::vector<NodeId>& before, Ctx& ctx) const;
  void tell_keys(const std::vector<NodeId>& before, Ctx& ctx) const;
  void report_replicas(Ctx& ctx) const;
};

}  // namespace ordain::placement
