// A breadth-first search of a GlobalModel that keeps whole states in a std::set, expands one at a
// time, and checks the invariants anew in each. It judges the search's hashes, batches and caches.
#pragma once

#include <deque>
#include <map>
#include <set>
#include <string>
#include <vector>

#include "sim/explore/exhaustive/global_model.h"
#include "sim/run/inspect_node.h"

namespace ordain::test {

// It goes on after a violation, but not beyond it.
class PlainSearch {
 public:
  using State = std::vector<uint32_t>;

  PlainSearch(const RunSpec& spec, const ExploreSpec& bounds) : model(spec, bounds) {
    for (const InitialState& first : model.initial()) reach(first.words, 0);
    for (; !open_.empty(); open_.pop_front()) {
      const auto [state, steps] = open_.front();
      depth = steps;
      Moves moves;
      if (steps < bounds.depth.most) model.expand(*state, moves);
      transitions += moves.size();
      for (const Move& move : moves) {
        State next;
        model.apply(*state, move, next);
        if (!violates(*state, move, next, steps + 1)) reach(next, steps + 1);
      }
    }
  }

  GlobalModel model;
  std::set<State> states;
  uint64_t transitions = 0;
  uint32_t depth = 0;
  std::map<std::string, size_t> violated;  // the steps of a shortest path, by property

 private:
  void reach(const State& state, uint32_t steps) {
    if (const auto [at, is_new] = states.insert(state); is_new) open_.emplace_back(&*at, steps);
  }

  bool violates(const State& before, const Move& move, const State& after, uint32_t steps) {
    StepGraph& graph = model.graph();
    std::vector<InspectedNode> nodes;
    for (NodeId id(0); id.value < model.nodes() && !graph.ledgers().invariants().empty();
         ++id.value) {
      const LocalState& one = graph.state(after[id.value]);
      nodes.push_back(inspect_node(graph.steps().table(id), one.place, one.up, one.disk.get()));
    }
    const uint32_t batch = move.outcome == Move::kNone ? 0 : graph.outcome(move.outcome).batch;
    Ledgers& ledgers = graph.ledgers();
    const uint32_t of_facts = ledgers.hear(before[model.nodes()], batch).violation;
    const uint32_t all = ledgers.combine(of_facts, ledgers.check_states(nodes));
    if (all == 0) return move.failed;
    for (const Violation& one : ledgers.violations()[all - 1])
      violated.emplace(one.property, steps);
    return true;
  }

  std::deque<std::pair<const State*, uint32_t>> open_;
};

// Returns the number of different hashes among all states, for bounds with symmetry.
inline uint64_t orbits_of(const RunSpec& spec, const ExploreSpec& bounds) {
  const PlainSearch whole(spec, bounds);
  std::set<StateHash> hashes;
  for (const PlainSearch::State& state : whole.states) hashes.insert(whole.model.hash_of(state));
  return hashes.size();
}

// Returns the steps of the path to each violation, by property.
inline std::map<std::string, size_t> violated_by(const ExploreResult& result) {
  std::map<std::string, size_t> out;
  for (const FoundViolation& found : result.violations)
    out[found.violation.property] = found.path.steps.size();
  return out;
}

}  // namespace ordain::test
