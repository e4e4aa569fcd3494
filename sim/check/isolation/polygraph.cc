#include "sim/check/isolation/polygraph.h"

#include <algorithm>

#include "sim/check/isolation/cycles.h"
#include "sim/check/isolation/reachability.h"

namespace ordain::check::isolation {
namespace {

constexpr uint64_t kMostPairs = uint64_t{1} << 24;

}  // namespace

Polygraph::Polygraph(const Transactions& transactions, const DependencyGraph& graph,
                     const Analysis& analysis, Level level)
    : transactions_(transactions),
      graph_(graph),
      analysis_(analysis),
      split_(is_snapshot(level)),
      mask_(static_cast<EdgeMask>(kData | order_mask(order_of(level)))) {
  base_ = split_ ? 2 * transactions.size() : transactions.size();
  nodes_ = base_ + graph.nodes() - transactions.size();
  add_certain();
  add_chain_ends();
  certain_ = edges_.size();
}

void Polygraph::add_certain() {
  for (uint32_t u = 0; u < graph_.nodes(); ++u) {
    const bool whole = graph_.is_transaction(u);
    if (whole && split_) edges_.emplace_back(begin_node(u), commit_node(u));
    graph_.for_each_edge(u, mask_, [&](uint32_t to, Edge kind, uint32_t) {
      const bool rw = kind == Edge::RW || (kind == Edge::Pass && graph_.is_hub(u));
      const uint32_t from = !whole ? other_node(u) : rw ? begin_node(u) : commit_node(u);
      const uint32_t target = !graph_.is_transaction(to) ? other_node(to)
                              : rw                       ? commit_node(to)
                                                         : begin_node(to);
      edges_.emplace_back(from, target);
    });
  }
}

// Where readers of the last version are several, they meet in a node of their own.
void Polygraph::add_chain_ends() {
  for (const Chain& chain : analysis_.chains) {
    const uint32_t readers = chain.last_reader - chain.first_reader;
    if (readers == 0) {
      end_.push_back(split_ ? kNone : commit_node(chain.tail));
    } else if (readers == 1) {
      end_.push_back(begin_node(analysis_.readers[chain.first_reader]));
    } else {
      end_.push_back(nodes_++);
      for (uint32_t r = chain.first_reader; r < chain.last_reader; ++r) {
        edges_.emplace_back(begin_node(analysis_.readers[r]), end_.back());
      }
    }
  }
}

Side Polygraph::side(uint32_t before, uint32_t after) const {
  Side side;
  const uint32_t head = analysis_.chains[after].head;
  if (split_) side.add(commit_node(analysis_.chains[before].tail), begin_node(head));
  if (end_[before] != kNone) side.add(end_[before], commit_node(head));
  return side;
}

// A chain that is one node: any serial order orders it with another such one by itself.
bool Polygraph::point(uint32_t chain) const {
  return !split_ && end_[chain] == analysis_.chains[chain].head;
}

void Polygraph::pair_neighbours() {
  pairs_.clear();
  const std::vector<Chain>& chains = analysis_.chains;
  for (size_t i = 0; i + 1 < sorted_.size(); ++i) {
    if (chains[sorted_[i]].key != chains[sorted_[i + 1]].key) continue;
    if (point(sorted_[i]) && point(sorted_[i + 1])) continue;
    pairs_.push_back({sorted_[i], sorted_[i + 1]});
  }
  state_.assign(pairs_.size(), State::Open);
  out_.left = pairs_.size();
  out_.pairs += pairs_.size();
}

// After the neighbours were pruned: what follows from neighbour to neighbour is one run.
void Polygraph::find_runs() {
  std::vector<uint8_t> follows(analysis_.chains.size(), 0);
  for (size_t p = 0; p < pairs_.size(); ++p) {
    if (state_[p] == State::First) follows[pairs_[p].second] = 1;
  }
  uint32_t runs = 0;
  for (const uint32_t chain : sorted_) run_[chain] = follows[chain] != 0 ? runs : ++runs;
}

// Every pair of chains of one key that no run orders. False when there are too many.
bool Polygraph::make_pairs() {
  pairs_.clear();
  const std::vector<Chain>& chains = analysis_.chains;
  for (uint32_t begin = 0; begin < chains.size();) {
    uint32_t end = begin;
    while (end < chains.size() && chains[end].key == chains[begin].key) ++end;
    for (uint32_t a = begin; a < end; ++a) {
      if (point(a)) continue;
      for (uint32_t b = begin; b < end; ++b) {
        // Each pair once; two points need no order.
        if (b == a || run_[a] == run_[b] || (b < a && !point(b))) continue;
        pairs_.push_back({a, b});
      }
      if (pairs_.size() > kMostPairs) return false;
    }
    begin = end;
  }
  state_.assign(pairs_.size(), State::Open);
  out_.left = pairs_.size();
  out_.pairs += pairs_.size();
  return true;
}

uint64_t Polygraph::all_pairs() const {
  const std::vector<Chain>& chains = analysis_.chains;
  uint64_t pairs = 0;
  for (size_t c = 1, earlier = 0; c < chains.size(); ++c) {
    earlier = chains[c].key == chains[c - 1].key ? earlier + 1 : 0;
    pairs += earlier;
  }
  return pairs;
}

// Visits the pairs that need an order, and that the guess has `least` to `most` places apart.
template <class Visit>
void Polygraph::for_each_near(uint32_t least, uint32_t most, Visit visit) const {
  for (size_t i = 0; i < sorted_.size(); ++i) {
    for (size_t j = i + least; j < sorted_.size() && j <= i + most; ++j) {
      const uint32_t a = sorted_[i], b = sorted_[j];
      if (analysis_.chains[a].key != analysis_.chains[b].key) break;
      if (run_[a] != run_[b] && !(point(a) && point(b))) visit(a, b);
    }
  }
}

// Pairs the chains that the guess has at most `distance` apart.
void Polygraph::pair_near(uint32_t distance) {
  pairs_.clear();
  for_each_near(1, distance, [&](uint32_t a, uint32_t b) { pairs_.push_back({a, b}); });
  state_.assign(pairs_.size(), State::Open);
  out_.left = pairs_.size();
}

// Whether the level holds if all chains further apart than `distance` are in the guessed order.
// That order is transitive, so it takes edges only up to twice the distance.
bool Polygraph::holds_near_guess(uint32_t distance, uint64_t step_budget) {
  Polygraph trial = *this;
  trial.pair_near(distance);
  for_each_near(distance + 1, 2 * distance + 1,
                [&](uint32_t a, uint32_t b) { trial.add_order(a, b); });
  if (topological(trial.edges_).size() == nodes_ && trial.prune(step_budget))
    trial.search(step_budget);
  out_.steps = trial.out_.steps;
  return trial.out_.verdict == Verdict::Holds;
}

// Whether pruning refutes the level from the pairs within `distance` alone. Its steps count
// only in the end, so that they are not missing from the other attempts.
bool Polygraph::is_refuted_near_guess(uint32_t distance, uint64_t step_budget) {
  Polygraph trial = *this;
  trial.out_.steps = 0;
  trial.pair_near(distance);
  const bool is_refuted = !trial.prune(step_budget);
  steps_aside_ += trial.out_.steps;
  if (!is_refuted) return false;
  out_.verdict = Verdict::Violated;
  out_.refutation = std::move(trial.out_.refutation);
  return true;
}

// Shorter than the nodes when there is a cycle.
std::vector<uint32_t> Polygraph::topological(const Edges& edges) const {
  const Adjacency next(nodes_, edges, false);
  std::vector<uint32_t> degree(nodes_, 0);
  for (const auto& [from, to] : edges) ++degree[to];
  std::vector<uint32_t> order;
  order.reserve(nodes_);
  for (uint32_t u = 0; u < nodes_; ++u) {
    if (degree[u] == 0) order.push_back(u);
  }
  for (size_t i = 0; i < order.size(); ++i) {
    for (const uint32_t* to = next.begin(order[i]); to != next.end(order[i]); ++to) {
      if (--degree[*to] == 0) order.push_back(*to);
    }
  }
  return order;
}

// The topological order of edges_ that is nearest to how the transactions ran: by real time where
// it is known, else by their places in their sessions. A node counts as no later than any that it
// leads to, so that a stale or an indeterminate transaction does not hold up all its successors.
std::vector<uint32_t> Polygraph::chronological() const {
  std::vector<uint32_t> rank(nodes_, kNone);
  std::vector<uint32_t> in_session(transactions_.session_count(), 0);
  for (uint32_t t = 0; t < transactions_.size(); ++t) {
    const uint32_t turn = in_session[transactions_[t].session]++;
    const uint32_t when = transactions_.has_real_time ? transactions_[t].completed : turn;
    rank[begin_node(t)] = rank[commit_node(t)] = when;
  }
  const Adjacency next(nodes_, edges_, false);
  std::vector<uint32_t> order = topological(edges_);
  for (auto u = order.rbegin(); u != order.rend(); ++u) {
    for (const uint32_t* to = next.begin(*u); to != next.end(*u); ++to)
      rank[*u] = std::min(rank[*u], rank[*to]);
  }
  // The other nodes come as early as they can.
  std::fill(rank.begin() + base_, rank.end(), 0);
  for (const uint32_t u : order) {
    for (const uint32_t* to = next.begin(u); to != next.end(u); ++to) {
      if (*to >= base_) rank[*to] = std::max(rank[*to], rank[u]);
    }
  }
  std::stable_sort(order.begin(), order.end(),
                   [&](uint32_t a, uint32_t b) { return rank[a] < rank[b]; });
  return order;
}

bool Polygraph::guess() {
  const std::vector<uint32_t> order = chronological();
  place_.assign(nodes_, 0);
  for (uint32_t i = 0; i < order.size(); ++i) place_[order[i]] = i;
  const std::vector<Chain>& chains = analysis_.chains;
  sorted_.resize(chains.size());
  for (uint32_t c = 0; c < chains.size(); ++c) sorted_[c] = c;
  std::sort(sorted_.begin(), sorted_.end(), [&](uint32_t a, uint32_t b) {
    if (chains[a].key != chains[b].key) return chains[a].key < chains[b].key;
    const uint32_t place_a = place_[commit_node(chains[a].head)];
    const uint32_t place_b = place_[commit_node(chains[b].head)];
    return place_a != place_b ? place_a < place_b : a < b;
  });
  Edges edges = edges_;
  for (size_t i = 0; i + 1 < sorted_.size(); ++i) {
    if (chains[sorted_[i]].key != chains[sorted_[i + 1]].key) continue;
    const Side next = side(sorted_[i], sorted_[i + 1]);
    for (uint32_t l = 0; l < next.count; ++l) {
      edges.emplace_back(next.links[l].from, next.links[l].to);
    }
  }
  out_.steps += edges_.size() + edges.size();
  return topological(edges).size() == nodes_;
}

Decision Polygraph::decide(uint64_t step_budget, Means means) {
  const bool guessed = guess();
  const uint32_t chains = static_cast<uint32_t>(analysis_.chains.size());
  run_.resize(chains);
  for (uint32_t c = 0; c < chains; ++c) run_[c] = c;
  if (chains == 0) {
    out_.verdict = Verdict::Holds;
  } else if (means == Means::SearchOnly) {
    if (make_pairs()) search(step_budget);
  } else if (guessed) {
    out_.verdict = Verdict::Holds;
  } else {
    prune_and_search(step_budget);
  }
  out_.steps += steps_aside_;
  return out_;
}

void Polygraph::prune_and_search(uint64_t step_budget) {
  pair_neighbours();
  if (!prune(step_budget)) return;
  find_runs();
  if (guess()) {
    out_.verdict = Verdict::Holds;
    return;
  }
  for (const uint32_t distance : {8, 32, 128}) {
    if (all_pairs() < uint64_t{4} * distance * sorted_.size()) break;
    if (holds_near_guess(distance, step_budget / 4)) {
      out_.verdict = Verdict::Holds;
      return;
    }
    if (is_refuted_near_guess(distance, step_budget / 4)) return;
  }
  if (!make_pairs() || !prune(step_budget)) return;
  if (out_.left == 0 || guess()) {
    out_.verdict = Verdict::Holds;
    return;
  }
  search(step_budget);
}

// False when the level is decided, or the budget is used up.
bool Polygraph::prune(uint64_t step_budget) {
  while (true) {
    const std::vector<uint32_t> order = chronological();
    if (order.size() < nodes_) {
      refute_cycle();
      return false;
    }
    if (out_.steps > step_budget / 2) return true;  // leave it to the search
    find_impossible(Adjacency(nodes_, edges_, false), order, step_budget / 2);
    const uint64_t before = out_.left;
    if (!resolve()) return false;
    if (out_.left == before || out_.left == 0) break;
  }
  const std::vector<uint32_t> order = topological(edges_);
  if (order.size() == nodes_) return true;
  refute_cycle();
  return false;
}

// One order of a pair is impossible when the target of one of its edges leads to that edge's
// source.
void Polygraph::find_impossible(const Adjacency& next, const std::vector<uint32_t>& order,
                                uint64_t step_budget) {
  impossible_.assign(pairs_.size(), 0);
  Reachability paths(next, order);
  const auto ask = [&](const Side& edges, uint32_t tag) {
    for (uint32_t l = 0; l < edges.count; ++l)
      paths.ask(edges.links[l].to, edges.links[l].from, tag);
  };
  for (uint32_t p = 0; p < pairs_.size(); ++p) {
    if (state_[p] != State::Open) continue;
    ask(side(pairs_[p].first, pairs_[p].second), 2 * p);
    ask(side(pairs_[p].second, pairs_[p].first), 2 * p + 1);
  }
  for (const uint32_t tag : paths.answer(out_.steps, step_budget))
    impossible_[tag / 2] |= 1 << (tag % 2);
}

// Takes over what find_impossible() left no choice in; false when a pair has no order at all.
bool Polygraph::resolve() {
  for (uint32_t p = 0; p < pairs_.size(); ++p) {
    if (state_[p] != State::Open || impossible_[p] == 0) continue;
    if (impossible_[p] == 3) {
      refute_pair(pairs_[p]);
      return false;
    }
    const bool first = impossible_[p] == 2;
    state_[p] = first ? State::First : State::Second;
    --out_.left;
    const Pair& pair = pairs_[p];
    first ? add_order(pair.first, pair.second) : add_order(pair.second, pair.first);
  }
  return true;
}

void Polygraph::add_order(uint32_t before, uint32_t after, bool supposed) {
  const Side order = side(before, after);
  for (uint32_t l = 0; l < order.count; ++l) {
    edges_.emplace_back(order.links[l].from, order.links[l].to);
    forced_.push_back({before, after, supposed});
  }
}

void Polygraph::search(uint64_t step_budget) {
  std::vector<Choice> choices;
  std::vector<uint8_t> prefer;
  std::vector<uint32_t> open;
  for (uint32_t p = 0; p < pairs_.size(); ++p) {
    if (state_[p] == State::Open) open.push_back(p);
  }
  const auto place = [&](uint32_t c) { return place_[commit_node(analysis_.chains[c].head)]; };
  // Choices are made in the order of the history, so that a conflict concerns recent ones.
  const auto time = [&](uint32_t p) {
    return std::max(place(pairs_[p].first), place(pairs_[p].second));
  };
  std::stable_sort(open.begin(), open.end(),
                   [&](uint32_t a, uint32_t b) { return time(a) < time(b); });
  for (const uint32_t p : open) {
    const Pair& pair = pairs_[p];
    choices.push_back({side(pair.first, pair.second), side(pair.second, pair.first)});
    prefer.push_back(place(pair.first) < place(pair.second) ? 0 : 1);
  }
  IncrementalOrder order(nodes_, edges_, chronological());
  OrderSolver solver(order, choices, std::move(prefer));
  const OrderSolver::Answer answer = solver.solve(step_budget);
  out_.steps += solver.steps();
  out_.conflicts = solver.conflicts();
  if (answer == OrderSolver::Answer::Possible) out_.verdict = Verdict::Holds;
  if (answer == OrderSolver::Answer::Impossible) refute_search(open, solver.last_conflict());
}

}  // namespace ordain::check::isolation
