// Runs a C or C++ library that takes callbacks for its I/O and time, and whose state cannot be
// copied. You write an adapter: a class that owns one instance of the library.
//
//   class Adapter : public adapter::Instance {
//    public:
//     explicit Adapter(adapter::Env& env);     // starts the library from env.disk()
//     ~Adapter() override;                     // frees it; calls to `env` have no effect here
//     void on_message(NodeId from, const Payload& message) override;   // is<M>(), as<M>()
//     void on_timer(uint64_t key) override;                            // optional
//     void write_state(JsonWriter& out) const override;   // optional: out.field("name", value)
//   };
//
//   registry.add(adapter::make_protocol<Adapter>({.name = "my_lib", .about = "One sentence."}));
//
// Each start or restart of a server constructs an adapter. To copy a server, Ordain constructs
// another one and repeats all calls, so instances must share nothing, and only Env may supply time
// and randomness. Ordain also repeats the first calls of every instance. If the effects differ, the
// command ends with status 3.
//
// LIBRARY
//
//   name, about   The protocol's name in scenarios, and its description.
//   settings      Optional: Table<Config>(...).share(), as in protocol.h.
//   missing       Optional. Returns a Problem if the library is not installed; a scenario is then
//                 refused with it. SharedLibrary loads a library at run time.
//
// The result is a Protocol, to which protocol.h and kv.h can add properties, facts and clients.
//
// ENV
//
// The adapter may keep its Env, and call it from its own methods and the library's callbacks.
//
//   self(), servers(), restarted(), config<Config>()
//   now(), monotonic()       The server's clocks. Only now() can jump.
//   random(bound)            Returns a number in [0, bound).
//   send(to, message)        Sends a described value (state.h), or a Datagram{type, bytes}. It does
//                            not wait for writes.
//   set_timer(key, after), cancel_timer(key)
//                            A timer fires once. Setting it again replaces its deadline.
//   defer(callback)          Calls back after the current call has returned, at the same time.
//   disk()                   The server's keys and their bytes, including unsynced writes.
//   write(key, bytes), erase(key)
//                            A crash loses these until a sync begins, and keeps a prefix of them
//                            until it completes.
//   sync()                   Blocks, like fsync. It returns at once, but the server's later effects
//                            and calls wait until all earlier writes are durable.
//   sync(done)               Does not block, and calls `done` when they are durable.
//   fact(fact), log(line)    Report to properties (property.h), and to the timeline.
//   fail(reason)             Stops the server after this call, and violates `no_library_error`.
//                            `reason` follows the server's name: "could not load its log".
//
// current_env() returns the Env of the call in progress, for callbacks without a context pointer.
// The C functions ordain_rand and ordain_random use it: compile a library with -Drand=ordain_rand.
//
// A failed assert() or a fatal signal violates `no_crash`, and an exception `no_exception`.
//
// RAFT
//
// The adapter of a Raft library derives from RaftInstance. Its protocol then has Raft's facts and
// properties, key-value clients, and a leader that faults can target. All servers are voters.
//
//   RaftStatus status() override
//       Returns the library's `role`, `term`, `leader` (or kNoNode), `commit_index` and
//       `last_applied`, and optionally a leader's `progress` of each follower. Ordain calls it
//       after every other call, and in a leader's truncate().
//   void propose(const std::string& command) override
//       Submits a client's command to the leader. It may be dropped, because the client retries.
//
// The library's storage callbacks call these, and then env().sync():
//
//   storage()                    Its `term`, `voted_for`, `snapshot`, `first_index` and `entries`.
//   save_vote(term, voted_for)
//   append(RaftEntry)            Every entry must be appended before it is committed or applied.
//   truncate(from)               Removes the entries from this index on.
//   save_snapshot(RaftSnapshot, keep_from)
//                                Removes the covered entries before `keep_from`, or all entries if
//                                the log lacks the snapshot's last one.
//
// Its state machine callbacks call these. The state machine is empty after each start.
//
//   apply(index, command)        For proposed commands only. Ordain replies to the client.
//   snapshot(index)              Returns the state as bytes; `index` is the last applied entry.
//   restore(bytes)
#pragma once

// IWYU pragma: begin_exports
#include <ordain/protocol.h>

#include "protocols/adapter/raft_instance.h"
#include "protocols/adapter/registration.h"
#include "sim/platform/shared_library.h"
// IWYU pragma: end_exports

namespace ordain::adapter {

using platform::SharedLibrary;

// To construct the adapter in another way, pass a Factory to library_protocol() or raft_protocol().
template <std::derived_from<Instance> Adapter>
Protocol make_protocol(const Library& library) {
  constexpr bool kIsRaft = std::derived_from<Adapter, RaftInstance>;
  const auto make = kIsRaft ? raft_protocol : library_protocol;
  Protocol protocol = make(library, [](Env& env) { return std::make_unique<Adapter>(env); });
  protocol.registration = {.has_bundled_clients = kIsRaft,
                           .build_with_clients = kIsRaft ? &protocol.build.target_type() : nullptr};
  protocol.registration.begin_review();
  return protocol;
}

}  // namespace ordain::adapter
