// Scripted tests: nothing happens in the cluster until the test takes a step.
//
//   Script script(R"({"name": "vote", "protocol": "raft", "nodes": 3})");
//   script.fire("n1", "election");
//   script.deliver<raft::RequestVote>("n1", "n2");
//   EXPECT_EQ(script.state<raft::Server>("n2").voted_for, script.id("n1"));
//
// Raft's types are in bundled.h.
//
// The safety properties are checked after each step. A step that violates one, or is impossible,
// throws ScriptError with the test's line, so a script works with any test framework.
//
// The script replaces the scenario's faults, swarm, overrides, machines and "expect". Time advances
// to each step's earliest moment, so other messages and timers may become late. Liveness and
// properties that measure time are therefore not checked. A node's messages to itself belong to the
// step that sent them, and its work and reads end by themselves.
#pragma once

#include <ordain/load.h>
#include <ordain/run.h>

#include <memory>

#include "protocols/builtin.h"
#include "sim/check/node_states.h"
#include "sim/explore/steps/script_error.h"  // IWYU pragma: export

namespace ordain {
namespace stepwise {
class ScriptedRun;
}

class Script {
 public:
  using Name = std::string_view;  // of a node: "n1", "c2" or "shard1.n3"
  using Line = ScriptLine;
  template <class M>
  using Where = std::function<bool(const M&)>;

  // Starts the nodes of a scenario in JSON. `more` registers your protocols. Throws InputError.
  explicit Script(std::string_view json, Registration more = nullptr, Line line = Line::here());
  Script(const Registry& registry, const Scenario& scenario, Line line = Line::here());
  Script(Script&& other) noexcept;
  Script& operator=(Script&& other) noexcept;
  ~Script();

  // MESSAGES
  //
  // These functions select the messages in flight that have the type M, by default any, and satisfy
  // `where`. The name "*" stands for any node.

  // Delivers the oldest selected message.
  template <class M = Payload>
  void deliver(Name from, Name to, const Where<M>& where = {}, Line line = Line::here()) {
    deliver_one(select(from, to, where), false, line);
  }
  // Does the same, and leaves a copy in flight.
  template <class M = Payload>
  void duplicate(Name from, Name to, const Where<M>& where = {}, Line line = Line::here()) {
    deliver_one(select(from, to, where), true, line);
  }
  // Drops all selected messages. There must be at least one.
  template <class M = Payload>
  void drop(Name from, Name to, const Where<M>& where = {}, Line line = Line::here()) {
    drop_all(select(from, to, where), line);
  }
  // Returns the selected messages, oldest first.
  template <class M = Payload>
  std::vector<M> in_flight(Name from, Name to, Line line = Line::here()) const {
    std::vector<M> out;
    for (const Payload& one : payloads(select<M>(from, to, {}), line)) out.push_back(*body<M>(one));
    return out;
  }

  // Delivers the messages among these nodes, by default all, until none is left. It fires no timer,
  // and drops the messages for those of them that are down. Other messages stay in flight.
  void settle(const std::vector<std::string>& among = {}, Line line = Line::here());
  // Like settle(), but stops as soon as `done` returns true, and fires the nodes' earliest timer
  // whenever no message is left. Both fail after 10,000 steps.
  void run_until(const std::function<bool()>& done, const std::vector<std::string>& among = {},
                 Line line = Line::here());

  // NODES

  // Fires the earliest timer with this name, and with this key if there is one.
  void fire(Name node, std::string_view timer, std::optional<uint64_t> key = {},
            Line line = Line::here());
  // The messages from and to a crashed node stay in flight.
  void crash(Name node, Line line = Line::here());
  void restart(Name node, Line line = Line::here());
  // Writes are instant, except after hold_writes(). They then wait, with the effects that follow
  // them, until sync() completes them or crash() loses them. Either ends the hold.
  void hold_writes(Name node, Line line = Line::here());
  void sync(Name node, Line line = Line::here());
  // Crashes a node, whose disk keeps only the first `writes` of its held puts, appends and
  // truncations. The held messages are lost.
  void crash_after_writes(Name node, uint64_t writes, Line line = Line::here());
  // Sets the node's first pick with this name in each later step, modulo its bound. All other picks
  // are 0. The value 1 fires a BUGGIFY point.
  void choose(Name node, std::string_view pick, uint64_t value, Line line = Line::here());

  // CLIENTS

  // Makes a client of kv.h or client.h issue an operation, and returns the invocation, which has
  // the written value. With kv.h, c1 first sends it to n1, c2 to n2, and so on. For other
  // operations and clients, use choose() and fire(). run_until() never fires a client's timer
  // "think".
  OpEvent write(Name client, uint64_t key = 0, Line line = Line::here());
  OpEvent read(Name client, uint64_t key = 0, Line line = Line::here());
  // Returns the client's latest invocation or completion.
  OpEvent last_operation(Name client, Line line = Line::here()) const;

  // RESULTS

  // Returns the memory of a node that is up. Later steps change it.
  template <class N>
  const N& state(Name node, Line line = Line::here()) const {
    const InspectedNode found = inspect(node, line);
    if (const auto* table = found.table_as<N>(id(node, line))) return table->node(found.slot);
    throw ScriptError(line, std::string(node) + " has the type " +
                                std::string(found.table->kind()) + ", which is not the requested " +
                                std::string(type_name<N>()));
  }
  // Returns the node's number in its group, as states and messages have it.
  NodeId id(Name node, Line line = Line::here()) const;
  // Returns the violation for which a step has thrown, or null. No step can follow it.
  const Violation* violation() const;

  // Repeats the steps as an ordinary run, which adds the checks at a run's end. It throws unless
  // that run passes.
  api::RunOutcome finish(Line line = Line::here());
  // Saves the steps so far, also after a violation, for `ordain replay` and the explorer.
  void save(const std::string& path, Line line = Line::here());

 private:
  struct Selection {
    Name from, to;
    std::string text;
    Where<Payload> matches;
  };
  struct Selected;

  template <class M>
  static const M* body(const Payload& message) {
    if constexpr (std::is_same_v<M, Payload>) {
      return &message;
    } else {
      return message.is<M>() ? &message.as<M>() : nullptr;
    }
  }
  template <class M>
  static Selection select(Name from, Name to, const Where<M>& where) {
    const std::string type(std::is_same_v<M, Payload> ? "message" : type_name<M>());
    return {from, to, where ? "matching " + type : type, [where](const Payload& message) {
              const M* typed = body<M>(message);
              return typed != nullptr && (!where || where(*typed));
            }};
  }

  void deliver_one(const Selection& selection, bool duplicates, Line line);
  void drop_all(const Selection& selection, Line line);
  std::vector<Payload> payloads(const Selection& selection, Line line) const;
  InspectedNode inspect(Name node, Line line) const;
  void begin_step(Line line);

  std::unique_ptr<stepwise::ScriptedRun> run_;
};

}  // namespace ordain
