// A client of the store: get(key), and put(key, context, object), where the context is all that it
// has seen of the key (DeCandia et al., section 4).
//
// It does one thing at a time, and asks one server after another until it is answered; after so
// many tries the outcome is indeterminate. What it asks for again is the same operation, and a
// write the same version. Where a read finds siblings it takes them all as seen, so that its next
// write replaces them; its history has the highest of them.
//
// A client that crashes forgets what it has seen. It then writes under another name, so that nobody
// takes its new writes for successors of its old ones; it counts its lives on its disk.
#pragma once

#include <map>
#include <optional>
#include <variant>

#include "protocols/kv/fresh.h"
#include "protocols/sharding/ring/client_config.h"
#include "protocols/sharding/ring/messages.h"
#include "sim/core/action_call.h"
#include "sim/core/context.h"
#include "sim/core/durable.h"

namespace ordain::ring_store {

BOOST_DEFINE_FIXED_ENUM_CLASS(ClientTimer, uint8_t, think, retry)
BOOST_DEFINE_FIXED_ENUM_CLASS(ClientPick, uint8_t, think_time, function, key, incarnation)
BOOST_DEFINE_FIXED_ENUM_CLASS(ClientArea, uint8_t, incarnation)

struct Incarnation {
  uint64_t number = 0;
  BOOST_DESCRIBE_CLASS(Incarnation, (), (number), (), ())
};

struct StoryRequest {
  int64_t value = 0;    // to write
  bool pinned = false;  // retries go to the same server
  BOOST_DESCRIBE_CLASS(StoryRequest, (), (value, pinned), (), ())
};

struct Client {
  using Ctx = Context<Client>;
  using Config = ClientConfig;
  using Messages = std::variant<Got, Stored>;
  using Timer = ClientTimer;
  using Pick = ClientPick;
  using Area = ClientArea;
  using Records = std::variant<Incarnation, Siblings>;  // on disk, and inside of messages

  NodeId self;
  NodeId server;  // asked, or to be asked next
  uint64_t incarnation = 0;
  bool count_lost = false;         // the disk rotted
  uint64_t issued = 0;             // operations of this incarnation
  std::map<uint64_t, Clock> seen;  // by key
  uint64_t operation = 0;          // under way; 0: none
  Function function = Function::none;
  uint64_t key = 0;
  uint32_t attempts = 0;
  kv::Fresh fresh = kv::Fresh::none;
  std::optional<StoryRequest> story;  // of the current operation
  BOOST_DESCRIBE_CLASS(Client, (),
                       (self, server, incarnation, count_lost, issued, seen, operation, function,
                        key, attempts, fresh, story),
                       (), ())

  // Adds `story` only if it is set, so that it changes no other digest.
  void encode(Encoder& out) const;

  Client(const Config& config, NodeId id);
  static Client recover(const Config& config, NodeId id, const Durable& disk);

  void on_start(Ctx& ctx);
  void on(const Got& got, NodeId from, Ctx& ctx);
  void on(const Stored& stored, NodeId from, Ctx& ctx);
  void on_timer(Timer timer, Ctx& ctx);
  void on_liveness_phase(Ctx& ctx);
  void on_action(const ActionCall& call, Ctx& ctx);
  void on_action_timeout(Ctx& ctx);

 private:
  Duration timeout(const Config& config) const;
  void think(Ctx& ctx);
  void invoke(Ctx& ctx);
  void ask(Ctx& ctx);
  void try_again(Ctx& ctx);
  void end(OpEvent event, Ctx& ctx);
  OpEvent event(OpPhase phase) const;
  uint64_t sequence() const;  // of the operation under way
  int64_t value() const;      // that it writes
  Writer writer() const;
};

}  // namespace ordain::ring_store
