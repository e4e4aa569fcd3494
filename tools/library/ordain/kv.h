// Clients, a store and properties for a replicated key-value store. With these, a protocol
// only has to handle kv::Request and send kv::Reply.
//
// MESSAGES
//
//   Request{command}
//       A Command has a `function` (get, put or cas; read, write or cas in the workload
//       "register"), a `key`, a `value` to write or to compare with, and a cas's `new_value`.
//       `client` and `sequence` identify the operation: a retry has the same pair. The client no
//       longer waits for any operation below `floor`.
//   Reply{sequence, result, leader}
//       Goes to command.client, from any server. `result.status` is one of:
//         ok         The command was executed. A read sets `has_value` and `value`.
//         mismatch   A cas found another value and changed nothing.
//         redirect   The client should try `leader`, which may be kNoNode.
//         stale      The command is below its client's floor. The client ignores this reply.
//
// CLIENTS
//
// A scenario configures them under "clients". Each has `outstanding` operations in flight, by
// default one, and every write has a unique value. A client sends to the server that replied last,
// follows one redirect in each attempt, and tries the next server after `timeout`. After `attempts`
// tries it records the operation as indeterminate. A server may therefore ignore any request, and
// must expect the same command several times, at several servers and arbitrarily late.
//
// With several kinds of server, they send to those that list Request in their Messages.
//
// The same clients carry out the actions put, get and cas of a scenario's "events".
//
// PROPERTIES
//
//   linearizable          Each operation takes effect at one instant between call and response.
//   operations_complete   After healing, the operations in flight and a fresh one of each kind are
//                         retried until they are answered.
#pragma once

// IWYU pragma: begin_exports
#include <ordain/property.h>
#include <ordain/protocol.h>

#include "protocols/kv/command.h"
#include "protocols/kv/registration.h"
#include "protocols/kv/signed_request.h"
#include "protocols/kv/state_machine.h"
// IWYU pragma: end_exports

namespace ordain::kv {

// The replicated state: the keys' values, and a session for each client. It is a described value
// that can be part of nodes, messages and disk records. Replicas that apply the same commands in
// the same order have equal stores. All of its code is in the library, so it is cheap to compile.
struct Store {
  Store();
  Store(const Store& other);
  Store(Store&& other) noexcept;
  Store& operator=(const Store& other);
  Store& operator=(Store&& other) noexcept;
  ~Store();

  // Executes a command at most once, however often it is applied, and returns its result.
  Result apply(const Command& command);
  // Returns the result of an applied or stale command, or null for a new one. The pointer is valid
  // until the store changes.
  const Result* answered(const Command& command) const;
  // Answers a command for which reads() is true, and records nothing. The protocol must ensure that
  // this replica is current.
  Result query(const Command& command) const { return machine.query(command); }
  // Is equal for equal stores, and takes constant time.
  uint64_t hash() const { return machine.hash; }

  void encode(Encoder& out) const;
  void write_json(JsonWriter& out) const;

  StateMachine machine;
  BOOST_DESCRIBE_CLASS(Store, (), (machine), (), ())
};

// The commands that a server has received and not yet answered, in the order of their arrival.
struct Pending {
  Pending();
  Pending(const Pending& other);
  Pending(Pending&& other) noexcept;
  Pending& operator=(const Pending& other);
  Pending& operator=(Pending&& other) noexcept;
  ~Pending();

  // Adds the command, unless it is a retry of one that is already here.
  void add(const Command& command);
  // Sends a Reply for each command that the store has answered, and removes that command.
  void reply(const Store& committed, Ctx& ctx);

  std::vector<Command> commands;
  BOOST_DESCRIBE_CLASS(Pending, (), (commands), (), ())
};

enum class Workloads : uint8_t {
  registers,  // "kv" and "register"
  // Also "lock", "queue" and "bank", transactions and expiring sessions, with their properties.
  // The server that first orders a command must replace it with command.stamped(ctx.now()), and
  // all replicas must apply that to a Store.
  all,
};

// Adds the clients, their workloads and the properties above. Call it once, after make_protocol()
// or after setting a `build` that makes only the servers.
void add_clients(Protocol& protocol, Workloads offered = Workloads::registers);

// Which healthy servers must answer after healing. A redirect counts as an answer.
enum class Responders : uint8_t { any_server, every_server };
void add_clients(Protocol& protocol, Workloads offered, Responders responders);

// Adds clients for a protocol that has set `tolerates.byzantine`, in place of add_clients(). They
// send a SignedRequest, which a server must check with is_authentic(). They retry at all servers,
// and accept a result once f + 1 servers have replied with it.
void add_byzantine_clients(Protocol& protocol, FirstAttempt first = FirstAttempt::every_server,
                           Workloads offered = Workloads::registers);

}  // namespace ordain::kv
