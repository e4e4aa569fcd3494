#include "sim/explore/exhaustive/global_model.h"

#include <algorithm>
#include <utility>

#include "sim/base/over_budget.h"
#include "sim/net/network.h"
#include "sim/run/inspect_node.h"

namespace ordain {
namespace {

constexpr int32_t kBoundsAWord = 4;
// Of all successors of one state. Each has at least two words, so their places fit in an Origin.
constexpr uint64_t kMostSuccessorWords = 50'000'000;

[[noreturn]] void refuse_successors() {
  throw OverBudget("a state has too many successors; use fewer nodes, or lower --picks");
}

}  // namespace

// Lists the moves of one state. If `Model` is const, it gives up where the tables lack an answer.
// Otherwise find() may move their entries, so no reference is kept across it.
template <class Model>
class GlobalModel::Expansion {
 public:
  Expansion(Model& model, StateWords state, Moves& out)
      : model_(model), state_(state), out_(out), hash_(model.sum_of_keys(state)) {}

  // Returns false if it has given up.
  bool run() {
    const size_t first = out_.size();
    messages();
    if (model_.partial_broadcasts_) lose_unsent();
    for (uint32_t node = 0; node < model_.nodes_; ++node) own_events(state_[node]);
    if (is_lacking_ || (out_.size() - first) * state_.size() > kMostSuccessorWords) return false;
    const std::span<Move> moves = std::span(out_).subspan(first);
    if (model_.fifo_ || model_.symmetry_) rehash(moves);
    return model_.graph_.ledgers().invariants().empty() || check_invariants(moves);
  }

  void start(NodeId node) {
    event(state_[node.value], {kStartEvent, StepKind::start, kAlwaysAllowed});
  }

 private:
  bool allows(Allowance allowance) const {
    return allowance < 0 ? allowance == kAlwaysAllowed : model_.left_of(state_, allowance) > 0;
  }
  bool follows_on_link(uint32_t at) const {
    return at > model_.first_message_ && at < state_.size() &&
           model_.routes_[state_[at - 1]].link() == model_.routes_[state_[at]].link();
  }

  // A message whose arrival would change nothing, or that would be gone as its node is down, may as
  // well stay under way: whatever can happen without it can happen with it, as it need never
  // arrive, and no less soon. That is no longer so where others wait behind it on a FIFO link.
  void messages() {
    const bool may_drop = allows(model_.drops_);
    const bool may_duplicate = !model_.set_ && allows(model_.duplications_);
    for (uint32_t at = model_.first_message_, before = Move::kNone; at < state_.size(); ++at) {
      const uint32_t number = state_[at];
      if (std::exchange(before, number) == number) continue;  // one of several alike
      const bool is_fifo = model_.routes_[number].is_fifo;
      if (is_fifo && follows_on_link(at)) continue;
      const uint32_t local = state_[model_.routes_[number].to];
      const StepGraph::Step* step = model_.locals_[local].up ? find(local, number) : nullptr;
      const bool arrives = step != nullptr && (is_fifo || !step->is_idle);
      if (arrives) {
        outcomes(*step, StepKind::deliver, model_.set_ ? Move::kNone : at, kAlwaysAllowed);
      } else if (is_fifo) {
        add(StepKind::deliver, at, kAlwaysAllowed);
      }
      if (may_drop) add(StepKind::drop, at, model_.drops_);
      if (may_duplicate && arrives)
        outcomes(*step, StepKind::duplicate, Move::kNone, model_.duplications_);
    }
  }

  void lose_unsent() {
    for (uint32_t at = model_.first_message_; at < state_.size(); ++at) {
      const Route route = model_.routes_[state_[at]];
      if (route.is_fifo && !model_.locals_[state_[route.from]].up && !follows_on_link(at + 1))
        add(StepKind::drop, at, kNeverAllowed);
    }
  }

  void own_events(uint32_t local) {
    const uint32_t first = model_.locals_[local].first_event;
    for (uint32_t i = first, end = first + model_.locals_[local].events; i < end; ++i) {
      if (allows(model_.own_events_[i].allowance)) event(local, model_.own_events_[i]);
    }
  }

  void event(uint32_t local, OwnEvent own) {
    if (const StepGraph::Step* step = find(local, own.event))
      outcomes(*step, own.kind, Move::kNone, own.allowance);
  }

  const StepGraph::Step* find(uint32_t local, EventCode event) {
    const StepGraph::Step* step = model_.step(local, event);
    if (step == nullptr) is_lacking_ = true;
    return step;
  }

  StateHash hash_without(uint32_t removed, Allowance spent) const {
    StateHash hash = hash_;
    if (removed != Move::kNone) hash -= model_.routes_[state_[removed]].key;
    if (spent >= 0) hash -= model_.bound_keys_[spent];
    return hash;
  }

  void add(StepKind kind, uint32_t removed, Allowance spent) {
    out_.emplace_back(hash_without(removed, spent), Move::kNone, removed,
                      Ledgers::After{state_[model_.nodes_]}, spent, kind, false);
  }

  void outcomes(StepGraph::Step step, StepKind kind, uint32_t removed, Allowance spent) {
    const StateHash before = hash_without(removed, spent);
    const uint32_t ledger = state_[model_.nodes_];
    for (uint32_t number = step.first; number < step.first + step.count; ++number) {
      const StepGraph::Outcome& outcome = model_.graph_.outcome(number);
      StateHash hash = before + outcome.change;
      if (model_.set_ && outcome.send_count > 0) hash -= sent_again(outcome);
      Ledgers::After heard{ledger};
      if (outcome.batch != Ledgers::kNothing) {
        if (!model_.hear(heard, outcome.batch)) is_lacking_ = true;
        hash += model_.ledger_keys_[heard.ledger] - model_.ledger_keys_[ledger];
      }
      out_.emplace_back(hash, number, removed, heard, spent, kind, outcome.failed);
    }
  }

  StateHash sent_again(const StepGraph::Outcome& outcome) const {
    const StateWords sends = model_.graph_.sends(outcome);
    StateHash sum;
    for (auto sent = sends.begin(); sent != sends.end(); ++sent) {
      if (std::binary_search(state_.begin() + model_.first_message_, state_.end(), *sent) ||
          std::find(sends.begin(), sent, *sent) != sent)
        sum += model_.routes_[*sent].key;
    }
    return sum;
  }

  void rehash(std::span<Move> moves) const {
    std::vector<uint32_t> next;
    next.reserve(2 * state_.size());
    for (Move& move : moves) {
      next.clear();
      model_.apply(state_, move, next);
      move.hash = model_.hash_of(next);
    }
  }

  bool check_invariants(std::span<Move> moves) {
    for (Move& move : moves) {
      const std::optional<uint32_t> violation = model_.with_invariants(state_, move);
      if (!violation) return false;
      move.violation = *violation;
    }
    return true;
  }

  Model& model_;
  StateWords state_;
  Moves& out_;
  StateHash hash_;
  bool is_lacking_ = false;
};

GlobalModel::GlobalModel(const RunSpec& spec, const ExploreSpec& bounds)
    : graph_(spec, bounds.picks),
      network_(spec.network),
      nodes_(graph_.steps().nodes()),
      set_(bounds.duplications.any()),
      crashes_(add_bound(bounds.crashes)),
      restarts_(add_bound(bounds.restarts)),
      drops_(add_bound(bounds.drops)),
      duplications_(add_bound(bounds.duplications)),
      timeouts_(add_bound(bounds.timeouts)) {
  SIM_ASSERT(nodes_ <= UINT16_MAX);
  // Where a message may always come again, there is no order to keep.
  const auto fifo = [](const LinkRule& rule) { return rule.config.fifo; };
  fifo_ = !set_ &&
          (network_.all.fifo || std::any_of(network_.links.begin(), network_.links.end(), fifo));
  partial_broadcasts_ = fifo_ && bounds.partial_broadcasts && restarts_ != kNeverAllowed;
  std::vector<std::pair<std::string, Allowance>> named;
  for (const auto& [name, bound] : bounds.timers.by_name)
    named.emplace_back(name, add_bound(bound));
  for (uint32_t i = 0; i < nodes_; ++i) {
    auto& allowances = timers_.emplace_back();
    const NodeTable& table = graph_.steps().table(NodeId(i));
    for (uint8_t timer = 0; table.timer_name(timer) != "?"; ++timer) {
      allowances.emplace_back();
      for (const auto& [name, allowance] : named) {
        if (name == table.timer_name(timer)) allowances.back() = allowance;
      }
    }
  }
  while (first_bounds_.size() % kBoundsAWord != 0) first_bounds_.push_back(0);
  first_message_ = nodes_ + 1 + static_cast<uint32_t>(first_bounds_.size()) / kBoundsAWord;
  if (bounds.symmetry) symmetry_.emplace(graph_, fifo_);
}

Allowance GlobalModel::add_bound(Bound bound) {
  if (bound.any()) return kAlwaysAllowed;
  if (bound.most == 0) return kNeverAllowed;
  bound_keys_.push_back(key_of(StatePart::bound, first_bounds_.size()));
  first_bounds_.push_back(static_cast<uint8_t>(bound.most));
  return static_cast<Allowance>(first_bounds_.size() - 1);
}

uint32_t GlobalModel::left_of(StateWords state, Allowance bound) const {
  return (state[nodes_ + 1 + bound / kBoundsAWord] >> (bound % kBoundsAWord * 8)) & 0xFF;
}

std::vector<InitialState> GlobalModel::initial() {
  std::vector<uint32_t> unborn(first_message_);
  for (uint32_t i = 0; i < nodes_; ++i) unborn[i] = graph_.unborn(NodeId(i));
  unborn[nodes_] = Ledgers::kFirst;
  for (size_t i = 0; i < first_bounds_.size(); ++i) {
    unborn[nodes_ + 1 + i / kBoundsAWord] |= uint32_t{first_bounds_[i]} << (i % kBoundsAWord * 8);
  }
  extend_tables();
  std::vector<InitialState> out{{unborn}};
  for (NodeId node(0); node.value < nodes_; ++node.value) {
    uint64_t words = 0;
    for (const InitialState& state : std::exchange(out, {})) {
      Moves moves;
      Expansion(*this, state.words, moves).start(node);
      for (const Move& move : moves) {
        InitialState& next = out.emplace_back(
            InitialState{{}, state.starts, state.violation, state.failed || move.failed});
        if (next.violation == 0) next.violation = move.violation;
        next.starts.push_back(step_of(state.words, move).outcome);
        apply(state.words, move, next.words);
        words += next.words.size() + next.starts.size();
      }
      if (words > kMostSuccessorWords) refuse_successors();
    }
  }
  if (graph_.ledgers().invariants().empty()) return out;
  for (InitialState& state : out) {
    Move stay;
    stay.violation = state.violation;
    state.violation = with_invariants(state.words, stay).value_or(0);
  }
  return out;
}

void GlobalModel::expand(StateWords state, Moves& out) {
  if (!Expansion(*this, state, out).run()) refuse_successors();
}

[[gnu::flatten]] bool GlobalModel::expand_known(StateWords state, Moves& out) const {
  const size_t first = out.size();
  if (Expansion(*this, state, out).run()) return true;
  out.resize(first);
  return false;
}

const StepGraph::Step* GlobalModel::step(uint32_t local, EventCode event) const {
  return graph_.find(local, event);
}

const StepGraph::Step* GlobalModel::step(uint32_t local, EventCode event) {
  if (const StepGraph::Step* known = graph_.find(local, event)) return known;
  const StepGraph::Step& taken = graph_.take(local, event);
  extend_tables();
  return &taken;
}

bool GlobalModel::hear(Ledgers::After& heard, uint32_t batch) const {
  const Ledgers::After* known = graph_.ledgers().recall(heard.ledger, batch);
  if (known != nullptr) heard = *known;
  return known != nullptr;
}

bool GlobalModel::hear(Ledgers::After& heard, uint32_t batch) {
  heard = graph_.ledgers().hear(heard.ledger, batch);
  if (heard.ledger >= ledger_keys_.size()) extend_tables();
  return true;
}

StateHash GlobalModel::locals_after(StateWords state, const Move& move) const {
  const StateHash before = sum_of_locals(state);
  if (move.outcome == Move::kNone) return before;
  const StepGraph::Outcome& outcome = graph_.outcome(move.outcome);
  return before + locals_[outcome.after].key - locals_[state[outcome.node]].key;
}

// Two lists of violations become one only in the other function.
std::optional<uint32_t> GlobalModel::with_invariants(StateWords state, const Move& move) const {
  const uint32_t* found = checked_.find(locals_after(state, move));
  if (found == nullptr || (*found != 0 && move.violation != 0)) return std::nullopt;
  return *found + move.violation;
}

std::optional<uint32_t> GlobalModel::with_invariants(StateWords state, const Move& move) {
  const StateHash locals = locals_after(state, move);
  const uint32_t* found = checked_.find(locals);
  if (found == nullptr) {
    std::vector<uint32_t> next;
    apply(state, move, next);
    std::vector<InspectedNode> views;
    for (NodeId id(0); id.value < nodes_; ++id.value) {
      const LocalState& one = graph_.state(next[id.value]);
      views.push_back(inspect_node(graph_.steps().table(id), one.place, one.up, one.disk.get()));
    }
    found = &checked_.add(locals, graph_.ledgers().check_states(views));
  }
  return graph_.ledgers().combine(move.violation, *found);
}

void GlobalModel::extend_tables() {
  while (locals_.size() < graph_.state_count())
    add_local(graph_.state(static_cast<uint32_t>(locals_.size())));
  while (routes_.size() < graph_.message_count()) {
    const MessageKind& message = graph_.message(static_cast<uint32_t>(routes_.size()));
    routes_.push_back({key_of(StatePart::message, routes_.size()),
                       static_cast<uint16_t>(message.from.value),
                       static_cast<uint16_t>(message.to.value), fifo_ && is_fifo(message)});
  }
  while (ledger_keys_.size() < graph_.ledgers().count())
    ledger_keys_.push_back(key_of(StatePart::ledger, ledger_keys_.size()));
  if (symmetry_) symmetry_->extend(graph_);
}

void GlobalModel::add_local(const LocalState& state) {
  const auto first = static_cast<uint32_t>(own_events_.size());
  const auto offer = [this](EventCode event, StepKind kind, Allowance allowance) {
    if (allowance != kNeverAllowed) own_events_.push_back({event, kind, allowance});
  };
  for (uint32_t i = 0; state.up && i < state.timers.size(); ++i) {
    const LocalTimer& timer = state.timers[i];
    const Allowance shared = timer.ends_work ? kAlwaysAllowed : timeouts_;
    offer(kTimerEvent + i, StepKind::timer, timers_[state.node.value][timer.name].value_or(shared));
  }
  if (state.up && state.disk != nullptr && state.disk->disk.writing())
    offer(kDiskEvent, StepKind::disk, kAlwaysAllowed);
  if (state.node.value < servers()) {
    state.up ? offer(kCrashEvent, StepKind::crash, crashes_)
             : offer(kRestartEvent, StepKind::restart, restarts_);
  }
  locals_.push_back({key_of(StatePart::local, locals_.size()), first,
                     static_cast<uint16_t>(own_events_.size() - first), state.up});
}

StateHash GlobalModel::sum_of_locals(StateWords state) const {
  StateHash sum;
  for (const uint32_t local : state.first(nodes_)) sum += locals_[local].key;
  return sum;
}

StateHash GlobalModel::sum_of_keys(StateWords state) const {
  StateHash sum = sum_of_locals(state) + ledger_keys_[state[nodes_]];
  for (size_t bound = 0; bound < bound_keys_.size(); ++bound)
    sum += bound_keys_[bound] * left_of(state, static_cast<Allowance>(bound));
  for (const uint32_t message : state.subspan(first_message_)) sum += routes_[message].key;
  return sum;
}

// A sum would not show the order on a FIFO link.
StateHash GlobalModel::hash_of(StateWords state) const {
  if (symmetry_) return symmetry_->hash_of(state, nodes_, first_message_);
  return fifo_ ? StateHash::of(state.data(), state.size_bytes()) : sum_of_keys(state);
}

void GlobalModel::apply(StateWords state, const Move& move, std::vector<uint32_t>& out) const {
  const size_t first = out.size();
  out.insert(out.end(), state.begin(), state.end());
  if (move.removed != Move::kNone)
    out.erase(out.begin() + static_cast<ptrdiff_t>(first + move.removed));
  if (move.spent >= 0)
    out[first + nodes_ + 1 + move.spent / kBoundsAWord] -= 1U << (move.spent % kBoundsAWord * 8);
  if (move.outcome == Move::kNone) return;
  const StepGraph::Outcome& outcome = graph_.outcome(move.outcome);
  out[first + outcome.node] = outcome.after;
  out[first + nodes_] = move.ledger;
  for (const uint32_t message : graph_.sends(outcome)) send(out, first + first_message_, message);
}

ExploreStep GlobalModel::step_of(StateWords state, const Move& move) const {
  if (move.outcome != Move::kNone) {
    const StepGraph::Outcome& outcome = graph_.outcome(move.outcome);
    const uint32_t first = graph_.find(state[outcome.node], outcome.event)->first;
    return {move.kind, NodeId(outcome.node), outcome.event, move.outcome - first};
  }
  const uint32_t message = state[move.removed];
  return {move.kind, NodeId(routes_[message].to), message,
          move.spent == kNeverAllowed ? kUnsent : 0};
}

// Puts a message in its place among the others, which are the words from `first` on.
void GlobalModel::send(std::vector<uint32_t>& words, size_t first, uint32_t message) const {
  const Route& route = routes_[message];
  const auto is_behind = [&](uint32_t other) {
    if (fifo_ && routes_[other].link() != route.link()) return routes_[other].link() > route.link();
    return !route.is_fifo && other > message;
  };
  const auto begin = words.begin() + static_cast<ptrdiff_t>(first);
  if (set_ && std::binary_search(begin, words.end(), message)) return;
  size_t at = words.size();
  words.push_back(message);
  for (; at > first && is_behind(words[at - 1]); --at) words[at] = words[at - 1];
  words[at] = message;
}

bool GlobalModel::is_fifo(const MessageKind& message) const {
  const LinkConfig* link = &network_.all;
  for (const LinkRule& rule : network_.links) {
    const auto among = [](const std::vector<NodeId>& nodes, NodeId node) {
      return nodes.empty() || std::find(nodes.begin(), nodes.end(), node) != nodes.end();
    };
    if (among(rule.from, message.from) && among(rule.to, message.to)) link = &rule.config;
  }
  return link->fifo;
}

}  // namespace ordain
