// The cluster as a value: a short list of numbers, and what may happen in it next.
//
//   words of a state:  each node's local state | the ledger | what is left of each bound | messages
//
// Messages under way are a sorted multiset. A FIFO link keeps its own in the order of sending, and
// only the first may arrive. With duplications "any" they are a set that only grows: what was sent
// once may arrive again and again. A message that arrives at a node that is down is gone.
//
// What may happen: a message arrives, is lost, or arrives and stays (a duplicate); a timer fires,
// at any moment while it is armed; work, a read or a write completes; a server crashes or starts
// again. Arrivals and completions are free, and the others have bounds. Cuts and pauses need no
// events of their own: what does not arrive or fire yet may do so later. That also covers a crash
// in the middle of a broadcast, except on a FIFO link, whose last messages may therefore be lost
// while their sender is down.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "sim/explore/exhaustive/state_store.h"
#include "sim/explore/exhaustive/step_graph.h"
#include "sim/scenario/explore_spec.h"

namespace ordain {

inline constexpr uint32_t kUnsent = 1;  // the outcome of a drop that its sender's crash causes

// Where successors are written: their words lie in one buffer.
class Successors {
 public:
  struct Successor {
    uint64_t begin = 0;
    uint32_t size = 0;
    uint32_t hash = 0;
    ExploreStep step;
    uint32_t violation = 0;  // place + 1 in the ledgers' violations(); 0: none
    bool failed = false;     // the node threw
  };
  std::vector<Successor> list;
  std::vector<uint32_t> words;

  StateStore::Words of(const Successor& one) const { return {words.data() + one.begin, one.size}; }
  void clear() {
    list.clear();
    words.clear();
  }
};

class GlobalModel {
 public:
  GlobalModel(const RunSpec& spec, const ExploreSpec& bounds);

  // The states after every node has started (several where a start picks), and for each the
  // outcome of each node's start.
  void initial(Successors& out, std::vector<std::vector<uint32_t>>& outcomes);
  // Appends every state that one step leads to, in an order that depends on the state alone.
  void successors(StateStore::Words state, Successors& out);

  StepGraph& graph() { return graph_; }
  const StepGraph& graph() const { return graph_; }
  uint32_t nodes() const { return nodes_; }
  uint32_t servers() const { return graph_.steps().servers(); }
  // The local state of a node in a global state.
  uint32_t local(StateStore::Words state, NodeId node) const { return state.data[node.value]; }
  uint32_t ledger(StateStore::Words state) const { return state.data[nodes_]; }
  uint32_t first_message() const { return first_message_; }
  bool has_fifo_links() const { return fifo_; }

 private:
  // Where a bound is kept in a state: its byte, or one of these.
  using Allowance = int32_t;
  static constexpr Allowance kAny = -1;
  static constexpr Allowance kNever = -2;

  struct Change {
    ExploreStep step;
    const StepGraph::Outcome* outcome = nullptr;  // null: no node takes part
    uint32_t removed = ~uint32_t{0};              // the message's place among the words
    Allowance spent = kAny;
  };

  Allowance add_bound(Bound bound);
  bool allows(const uint32_t* state, Allowance allowance) const;
  uint8_t left_of(const uint32_t* state, Allowance bound) const;  // requires bound >= 0
  void messages(StateStore::Words state, Successors& out);
  void message(StateStore::Words state, uint32_t at, Successors& out);
  void lose_unsent(StateStore::Words state, Successors& out);
  void node(StateStore::Words state, NodeId node, Successors& out);
  void event(StateStore::Words state, ExploreStep step, uint32_t removed, Allowance spent,
             Successors& out);
  void change(StateStore::Words state, const Change& how, Successors& out);
  void check_invariants(Successors& out, size_t first);
  bool is_idle(uint32_t local, uint32_t message);
  uint32_t send(uint32_t* words, uint32_t size, uint32_t message) const;
  bool is_fifo(uint32_t message) const;

  StepGraph graph_;
  NetworkConfig network_;
  uint32_t nodes_;
  uint32_t first_message_ = 0;
  bool set_;           // messages are a set that only grows
  bool leave_idle_;    // what would change nothing stays under way
  bool fifo_ = false;  // some link is
  std::vector<uint8_t> first_bounds_;
  Allowance crashes_, restarts_, drops_, duplications_, timeouts_;
  std::vector<std::vector<std::optional<Allowance>>> timers_;  // own bounds, by node and timer
  bool partial_broadcasts_ = false;
  // The combinations of local states that the invariants have checked, and the result for each.
  std::optional<StateStore> checked_;
  std::vector<uint32_t> results_;
};

}  // namespace ordain
