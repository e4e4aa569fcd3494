// Clients, a state machine and properties for a replicated key-value store. With these, a protocol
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
// STATE MACHINE
//
// StateMachine is a described value that can be copied into snapshots and messages. Its sessions
// execute each command at most once, however often it is applied.
//
//   apply(command)
//       Executes a command, or looks up its earlier result. Returns `result` and `executed`.
//       Replicas that apply the same commands in the same order have the same state and `hash`.
//   answered(client, sequence)
//       Returns the result of an applied or stale command, or null for a new one. The pointer is
//       valid until the next apply().
//   query(command)
//       Answers a command for which reads() is true, and records nothing. The protocol must ensure
//       that the state is current.
//
// PROPERTIES
//
//   linearizable          Each operation takes effect at one instant between call and response.
//   operations_complete   After healing, each client gets a response or has no operations left.
#pragma once

// IWYU pragma: begin_exports
#include <ordain/property.h>
#include <ordain/protocol.h>

#include "protocols/kv/command.h"
#include "protocols/kv/registration.h"
#include "protocols/kv/state_machine.h"
// IWYU pragma: end_exports

namespace ordain::kv {

enum class Workloads : uint8_t {
  registers,  // "kv" and "register"
  // Also "lock", "queue" and "bank", transactions and expiring sessions, with their properties.
  // The server that first orders a command must replace it with command.stamped(ctx.now()), and
  // all replicas must apply that to a StateMachine.
  all,
};

// Adds the clients, their workloads and the properties above. Call it once, after make_protocol()
// or after setting a `build` that makes only the servers.
void add_clients(Protocol& protocol, Workloads offered = Workloads::registers);

}  // namespace ordain::kv
