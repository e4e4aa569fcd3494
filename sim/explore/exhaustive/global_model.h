// The cluster as a value: a short list of numbers, and what may happen in it next.
//
//   words of a state:  each node's local state | the ledger | what is left of each bound | messages
//
// Messages under way are a sorted multiset. A FIFO link keeps its own in the order of sending, and
// only the first may arrive. With duplications "any" they are a set that only grows: what was sent
// once may arrive again and again.
//
// What may happen: a message arrives, is lost, or arrives and stays (a duplicate); a timer fires,
// at any moment while it is armed; work, a read or a write completes; a server crashes or starts
// again. Arrivals and completions are free, and the others have bounds. Cuts and pauses need no
// events of their own: what does not arrive or fire yet may do so later. That also covers a crash
// in the middle of a broadcast, except on a FIFO link, whose last messages may therefore be lost
// while their sender is down.
//
// The const functions only read tables, so many threads may call them at once. The others call the
// protocol's handlers and properties to fill those tables.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "sim/base/lookup_table.h"
#include "sim/explore/exhaustive/state_hash.h"
#include "sim/explore/exhaustive/step_graph.h"
#include "sim/explore/exhaustive/symmetry.h"
#include "sim/scenario/explore_spec.h"

namespace ordain {

inline constexpr uint32_t kUnsent = 1;  // the outcome of a drop that its sender's crash causes

// Where a bound is kept in a state: its byte, or one of the two constants.
using Allowance = int16_t;
inline constexpr Allowance kAlwaysAllowed = -1, kNeverAllowed = -2;

// A step from a state, with all that is needed to build the next state.
struct Move {
  static constexpr uint32_t kNone = ~uint32_t{0};
  StateHash hash;                    // of the next state
  uint32_t outcome = kNone;          // its number in the graph, unless no node takes part
  uint32_t removed = kNone;          // the place of the message that is gone
  uint32_t ledger = 0;               // of the next state
  uint32_t violation = 0;            // place + 1 in the ledgers' violations(); 0: none
  Allowance spent = kAlwaysAllowed;  // kNeverAllowed marks the loss of an unsent message
  StepKind kind = StepKind::deliver;
  bool failed = false;  // the node threw

  Move() = default;
  // Building a move in its place is far faster than copying one whose parts were just written.
  Move(StateHash next, uint32_t number, uint32_t message, Ledgers::After heard, Allowance bound,
       StepKind how, bool threw)
      : hash(next),
        outcome(number),
        removed(message),
        ledger(heard.ledger),
        violation(heard.violation),
        spent(bound),
        kind(how),
        failed(threw) {}
  bool violates() const { return violation != 0 || failed; }
};
using Moves = std::vector<Move>;

// The cluster after every node has started.
struct InitialState {
  std::vector<uint32_t> words{};
  std::vector<uint32_t> starts{};  // by node: the outcome of its start
  uint32_t violation = 0;          // as in Move
  bool failed = false;
};

class GlobalModel {
 public:
  GlobalModel(const RunSpec& spec, const ExploreSpec& bounds);

  // There are several where a start picks.
  std::vector<InitialState> initial();
  // Appends every move of the state, in an order that depends on the state alone.
  void expand(StateWords state, Moves& out);
  // The same, but it returns false and appends nothing if the tables lack one of the moves.
  bool expand_known(StateWords state, Moves& out) const;

  // Appends the words of the state that the move leads to.
  void apply(StateWords state, const Move& move, std::vector<uint32_t>& out) const;
  ExploreStep step_of(StateWords state, const Move& move) const;
  StateHash hash_of(StateWords state) const;

  StepGraph& graph() { return graph_; }
  const StepGraph& graph() const { return graph_; }
  uint32_t nodes() const { return nodes_; }
  uint32_t servers() const { return graph_.steps().servers(); }
  uint32_t first_message() const { return first_message_; }

 private:
  template <class Model>
  class Expansion;

  // An event of a node that is no message.
  struct OwnEvent {
    EventCode event;
    StepKind kind;
    Allowance allowance;
  };
  struct Local {
    StateHash key;
    uint32_t first_event = 0;  // in own_events_
    uint16_t events = 0;
    bool up = false;
  };
  struct Route {
    StateHash key;
    uint16_t from = 0, to = 0;
    bool is_fifo = false;
    uint32_t link() const { return (uint32_t{from} << 16) | to; }
  };

  Allowance add_bound(Bound bound);
  uint32_t left_of(StateWords state, Allowance bound) const;  // requires bound >= 0
  void extend_tables();
  void add_local(const LocalState& state);
  bool is_fifo(const MessageKind& message) const;
  void send(std::vector<uint32_t>& words, size_t first, uint32_t message) const;
  StateHash sum_of_locals(StateWords state) const;
  StateHash sum_of_keys(StateWords state) const;

  // Each pair looks up an answer. The const one fails if that has yet to be computed.
  const StepGraph::Step* step(uint32_t local, EventCode event);
  const StepGraph::Step* step(uint32_t local, EventCode event) const;
  bool hear(Ledgers::After& heard, uint32_t batch);
  bool hear(Ledgers::After& heard, uint32_t batch) const;
  std::optional<uint32_t> with_invariants(StateWords state, const Move& move);
  std::optional<uint32_t> with_invariants(StateWords state, const Move& move) const;
  StateHash locals_after(StateWords state, const Move& move) const;

  StepGraph graph_;
  NetworkConfig network_;
  uint32_t nodes_;
  uint32_t first_message_ = 0;
  bool set_;           // messages are a set that only grows
  bool fifo_ = false;  // some link is
  std::vector<uint8_t> first_bounds_;
  std::vector<StateHash> bound_keys_;
  Allowance crashes_, restarts_, drops_, duplications_, timeouts_;
  std::vector<std::vector<std::optional<Allowance>>> timers_;  // own bounds, by node and timer
  bool partial_broadcasts_ = false;
  std::optional<Symmetry> symmetry_;

  // By the graph's numbers.
  std::vector<Local> locals_;
  std::vector<OwnEvent> own_events_;
  std::vector<Route> routes_;
  std::vector<StateHash> ledger_keys_;
  // The invariants' violations for each combination of local states that they have checked.
  LookupTable<StateHash, uint32_t> checked_;
};

}  // namespace ordain
