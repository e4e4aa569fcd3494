// Nodes and their context.
//
// A node is a copyable, described value (state.h). A handler runs to completion at one instant of
// virtual time. It may change its own node and record effects in the context; it must not use
// globals, system clocks, random generators, threads or files. `run --verify` checks determinism.
//
//   struct Server {
//     using Ctx = Context<Server>;
//     using Config = MyConfig;                    // read-only settings
//     using Messages = std::variant<A, B>;        // the types that it handles
//     // Optional:
//     using IgnoredMessages = std::variant<C>;    // the types that it drops on purpose
//     using Timer = MyTimer;                      // described enums that count from 0, up to 255
//     using Pick = MyPick;
//     using Area = MyArea;                        // gives the node a disk
//     using Records = std::variant<D>;            // required with Area: the types on the disk,
//                                                 // and those in a message's Payload members
//     ... handlers and data members ...
//     BOOST_DESCRIBE_CLASS(Server, (), (members...), (), ())
//   };
//
// HANDLERS
//
//   Server(const Config&, NodeId self)
//       Makes a node for its first start. It is also called with kNoNode, for a placeholder.
//   static Server recover(const Config&, NodeId self, const Durable&)
//       Optional. Replaces the constructor at every restart; without an Area, the disk is empty.
//   void on_start(Ctx&)
//       Optional. Runs after the constructor or recover(), before any message or timer.
//   void on(const A&, NodeId from, Ctx&)
//       Required for each type in Messages. Another type is dropped, and `run` warns about it.
//       The handler of a request returns its reply, or is a procedure (procedure.h).
//   void on_timer(Timer, Ctx&), or on_timer(Timer, uint64_t key, Ctx&)
//       Required with a Timer.
//   void on_liveness_phase(Ctx&)
//       Optional, for test clients. Runs on each healthy node when the faults have ended.
//       ctx.healthy_servers() lists the servers from which it may require an answer.
//   void on_kill(Ctx&)
//       Optional. Runs after the fault `kill`. The node then gets messages, but no timers.
//
// Handlers are public. One that is never called does not compile: it has a wrong signature, an
// unlisted message, or a name that only resembles a handler's, such as on_timeout() in a node
// without a Timer. If such a function is a helper, rename it.
//
// A crash discards the node's members, its timers, its messages to itself and the effects that wait
// for its disk, however soon it restarts. Its messages to other nodes stay in flight.
//
// A handler that throws or misuses its disk violates `no_exception`. One that fails an assert() or
// gets SIGSEGV, SIGBUS, SIGFPE, SIGILL or SIGABRT violates `no_crash`, and its node's state is
// lost. If the process itself handles one of these signals, as sanitizers do, only the command line
// and workers survive the crash.
//
// CONTEXT
//
// A context is valid only during its handler. Effects are applied after the handler returns, in the
// order of the calls.
//
//   self(), servers(), config()
//       The node's id, the number of servers in its group, and its Config.
//   servers<N>()
//       The ids of the servers of the type N (protocol.h), as a std::vector<NodeId>.
//   now()
//       The node's own clock. Faults can offset it, change its rate, stop it or set it back.
//   monotonic()
//       The clock of the node's timers, for leases and timeouts. It can drift, but never jumps or
//       stops. Compare only readings that one node has taken since its last start.
//   send(to, message), broadcast(message), send_to_all(message)
//       broadcast() sends to the other servers, and send_to_all() to this node as well. The network
//       may lose, delay, duplicate and reorder messages. A message to the node itself bypasses the
//       network, and is handled in a later step.
//   send_to(group, to, message), heard()
//       Sends to a node of another group; returns the group of the message being handled.
//   sign(value)
//       Returns a Signed value (state.h), which no other node can forge.
//   set_timer(timer, after, key = 0), cancel_timer(timer, key = 0)
//       A timer is identified by its name and key. It fires once, by the node's clock, and setting
//       it again replaces the earlier deadline.
//   work(timer, cost, key = 0), read(timer, bytes, key = 0)
//       Occupies a processor or reads from the disk, and then fires the timer.
//   pick(name, bound), pick(name, low, high)
//       Returns a random number in [0, bound), or a Duration in [low, high]. Each name has its own
//       sequence. Search strategies and the shrinker may replace a pick, and prefer the lowest.
//   buggify(name)
//       Returns whether to take a legal but rare path; `name` is a Pick. It is false after healing,
//       and without the default swarm or the scenario's "buggify".
//   fact(fact)
//       Reports a fact to properties, fault triggers and the timeline (property.h).
//   operation(OpEvent)
//       Adds to the client history. A client numbers its operations, and reports `invoke` and then
//       `ok`, `failed` (it had no effect) or `indeterminate` (it may take effect at any time). An
//       OpEvent has a `phase`, a `function` and a `number`, and optionally a `key`, a `value`, a
//       `new_value`, `has_value` and a `body` (sim/core/operation.h).
//   output(name, contents)
//       Adds a file to those that `run --output` writes.
//
// DISK
//
// Each Area holds one record, and a log with consecutive indices.
//
//   put(area, record)              Replaces the area's record.
//   append(area, index, record)    Extends the log at its next index; an empty log takes any.
//   truncate_from(area, index)     Removes the log's records from `index` on.
//   truncate_before(area, index)   Removes those before `index`.
//   flush()                        Ends a disk write. Adjacent writes are otherwise combined.
//
// A write is a barrier. All later sends, facts and operations of the node, including those of later
// handlers, wait until it is durable. "Persist, then reply" therefore needs no callback. Timers do
// not wait, and handlers keep running. A crash keeps a prefix of the writes that are not yet
// durable. send_urgent() and fact_urgent() bypass the barrier. append_unforced() sets none: its
// record reaches the disk with the next forced write.
//
// If a simulated crash keeps all the writes before a waiting fact, the fact is reported just before
// the crash, because recover() will find those writes. Waiting sends and operations are lost.
//
// recover() reads the disk through Durable:
//
//   find<R>(area)                  The record, or null if it is absent or unreadable.
//   has_lost<R>(area)              Whether there is a record that cannot be read.
//   read_log<R...>(area, take)     Calls take(const Payload&) for each record, up to the first
//                                  unreadable one. In the result, `last` is the last index read,
//                                  `torn` counts records that were never acknowledged, and `broken`
//                                  means that acknowledged records may be lost.
#pragma once

// IWYU pragma: begin_exports
#include <ordain/state.h>

#include "sim/core/action_call.h"
#include "sim/core/context.h"
#include "sim/core/durable.h"
// IWYU pragma: end_exports
