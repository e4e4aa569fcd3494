#include "sim/explore/exhaustive/global_model.h"

#include <algorithm>
#include <cstring>

#include "sim/base/over_budget.h"
#include "sim/net/network.h"
#include "sim/run/inspect_node.h"

namespace ordain {
namespace {

constexpr int32_t kBoundsAWord = 4;
constexpr uint32_t kStays = ~uint32_t{0};
constexpr uint64_t kMostSuccessorWords = 50'000'000;  // of all successors of one state

}  // namespace

GlobalModel::GlobalModel(const RunSpec& spec, const ExploreSpec& bounds)
    : graph_(spec, bounds.picks),
      network_(spec.network),
      nodes_(graph_.steps().nodes()),
      set_(bounds.duplications.any()),
      leave_idle_(bounds.reduction == Reduction::idle_deliveries),
      crashes_(add_bound(bounds.crashes)),
      restarts_(add_bound(bounds.restarts)),
      drops_(add_bound(bounds.drops)),
      duplications_(add_bound(bounds.duplications)),
      timeouts_(add_bound(bounds.timeouts)) {
  // Where a message may always come again, there is no order to keep.
  const auto fifo = [](const LinkRule& rule) { return rule.config.fifo; };
  fifo_ = !set_ &&
          (network_.all.fifo || std::any_of(network_.links.begin(), network_.links.end(), fifo));
  partial_broadcasts_ = fifo_ && bounds.partial_broadcasts && restarts_ != kNever;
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
}

GlobalModel::Allowance GlobalModel::add_bound(Bound bound) {
  if (bound.any()) return kAny;
  if (bound.most == 0) return kNever;
  first_bounds_.push_back(static_cast<uint8_t>(bound.most));
  return static_cast<Allowance>(first_bounds_.size() - 1);
}

bool GlobalModel::allows(const uint32_t* state, Allowance allowance) const {
  return allowance < 0 ? allowance == kAny : left_of(state, allowance) > 0;
}

uint8_t GlobalModel::left_of(const uint32_t* state, Allowance bound) const {
  return static_cast<uint8_t>(state[nodes_ + 1 + bound / kBoundsAWord] >>
                              (bound % kBoundsAWord * 8));
}

void GlobalModel::initial(Successors& out, std::vector<std::vector<uint32_t>>& outcomes) {
  std::vector<uint32_t> unborn(first_message_);
  for (uint32_t i = 0; i < nodes_; ++i) unborn[i] = graph_.unborn(NodeId(i));
  unborn[nodes_] = Ledgers::kFirst;
  for (size_t i = 0; i < first_bounds_.size(); ++i) {
    unborn[nodes_ + 1 + i / kBoundsAWord] |= uint32_t{first_bounds_[i]} << (i % kBoundsAWord * 8);
  }
  out.list.emplace_back().size = first_message_;
  out.words = unborn;
  outcomes.emplace_back();
  for (uint32_t i = 0; i < nodes_; ++i) {
    Successors next;
    std::vector<std::vector<uint32_t>> next_outcomes;
    for (size_t s = 0; s < out.list.size(); ++s) {
      const size_t before = next.list.size();
      event(out.of(out.list[s]), {StepKind::start, NodeId(i), kStartEvent, 0}, kStays, kAny, next);
      for (size_t k = before; k < next.list.size(); ++k) {
        Successors::Successor& one = next.list[k];
        one.failed = one.failed || out.list[s].failed;
        if (out.list[s].violation != 0) one.violation = out.list[s].violation;
        next_outcomes.push_back(outcomes[s]);
        next_outcomes.back().push_back(one.step.outcome);
      }
    }
    out = std::move(next);
    outcomes = std::move(next_outcomes);
  }
  check_invariants(out, 0);
}

void GlobalModel::successors(StateStore::Words state, Successors& out) {
  const size_t first = out.list.size();
  messages(state, out);
  if (partial_broadcasts_) lose_unsent(state, out);
  for (uint32_t i = 0; i < nodes_; ++i) node(state, NodeId(i), out);
  check_invariants(out, first);
}

void GlobalModel::check_invariants(Successors& out, size_t first) {
  Ledgers& ledgers = graph_.ledgers();
  if (ledgers.invariants().empty()) return;
  if (!checked_) checked_.emplace();
  for (size_t i = first; i < out.list.size(); ++i) {
    Successors::Successor& next = out.list[i];
    const StateStore::Words locals{out.of(next).data, nodes_};
    bool fresh = false;
    const uint32_t place =
        checked_->add(locals, StateStore::hash(locals), StateStore::kNone, fresh);
    if (fresh) {
      std::vector<InspectedNode> views;
      for (NodeId id(0); id.value < nodes_; ++id.value) {
        const LocalState& one = graph_.state(local(locals, id));
        views.push_back(inspect_node(graph_.steps().table(id), one.place, one.up, one.disk.get()));
      }
      results_.push_back(ledgers.check_states(views));
    }
    next.violation = ledgers.combine(next.violation, results_[place]);
  }
}

void GlobalModel::messages(StateStore::Words state, Successors& out) {
  for (uint32_t at = first_message_; at < state.size; ++at) {
    const uint32_t number = state.data[at];
    if (at > first_message_) {
      const uint32_t before = state.data[at - 1];
      if (before == number) continue;  // one of several alike
      const MessageKind& a = graph_.message(before);
      const MessageKind& b = graph_.message(number);
      if (fifo_ && a.from == b.from && a.to == b.to && is_fifo(number)) continue;
    }
    message(state, at, out);
  }
}

void GlobalModel::message(StateStore::Words state, uint32_t at, Successors& out) {
  const uint32_t number = state.data[at];
  const NodeId to = graph_.message(number).to;
  const bool up = graph_.info(local(state, to)).up;
  const bool idle = leave_idle_ && is_idle(local(state, to), number);
  if (up && !idle) {
    event(state, {StepKind::deliver, to, number, 0}, set_ ? kStays : at, kAny, out);
  } else if (!set_ && !idle) {
    change(state, {{StepKind::deliver, to, number, 0}, nullptr, at, kAny}, out);
  }
  if (allows(state.data, drops_)) {
    change(state, {{StepKind::drop, to, number, 0}, nullptr, at, drops_}, out);
  }
  if (!set_ && !idle && up && allows(state.data, duplications_)) {
    event(state, {StepKind::duplicate, to, number, 0}, kStays, duplications_, out);
  }
}

void GlobalModel::lose_unsent(StateStore::Words state, Successors& out) {
  for (uint32_t at = first_message_; at < state.size; ++at) {
    const uint32_t number = state.data[at];
    const NodeId from = graph_.message(number).from, to = graph_.message(number).to;
    if (graph_.info(local(state, from)).up || !is_fifo(number)) continue;
    const MessageKind* next = at + 1 < state.size ? &graph_.message(state.data[at + 1]) : nullptr;
    if (next != nullptr && next->from == from && next->to == to) continue;
    change(state, {{StepKind::drop, to, number, kUnsent}, nullptr, at, kAny}, out);
  }
}

// A message whose arrival would change nothing, or that would be gone as its node is down, may as
// well stay under way: whatever can happen without it can happen with it, as it need never arrive,
// and no less soon. That is no longer so where others wait behind it on a FIFO link.
bool GlobalModel::is_idle(uint32_t local, uint32_t message) {
  if (is_fifo(message) && !set_) return false;
  if (!graph_.info(local).up) return true;
  const StepGraph::Outcomes outcomes = graph_.outcomes(local, message);
  const StepGraph::Outcome& only = *outcomes.first;
  return outcomes.count == 1 && only.after == local && only.batch == Ledgers::kNothing &&
         only.send_count == 0 && !only.failed;
}

void GlobalModel::node(StateStore::Words state, NodeId node, Successors& out) {
  const StepGraph::StateInfo info = graph_.info(local(state, node));
  if (!info.up) {
    if (node.value < servers() && allows(state.data, restarts_)) {
      event(state, {StepKind::restart, node, kRestartEvent, 0}, kStays, restarts_, out);
    }
    return;
  }
  for (uint32_t i = 0; i < info.timers; ++i) {
    const LocalTimer timer = graph_.state(local(state, node)).timers[i];
    const Allowance allowance =
        timers_[node.value][timer.name].value_or(timer.ends_work ? kAny : timeouts_);
    if (!allows(state.data, allowance)) continue;
    event(state, {StepKind::timer, node, kTimerEvent + i, 0}, kStays, allowance, out);
  }
  if (info.writing) event(state, {StepKind::disk, node, kDiskEvent, 0}, kStays, kAny, out);
  if (node.value < servers() && allows(state.data, crashes_)) {
    event(state, {StepKind::crash, node, kCrashEvent, 0}, kStays, crashes_, out);
  }
}

void GlobalModel::event(StateStore::Words state, ExploreStep step, uint32_t removed,
                        Allowance spent, Successors& out) {
  const StepGraph::Outcomes outcomes = graph_.outcomes(local(state, step.node), step.event);
  for (uint32_t i = 0; i < outcomes.count; ++i) {
    step.outcome = i;
    change(state, {step, outcomes.first + i, removed, spent}, out);
  }
}

void GlobalModel::change(StateStore::Words state, const Change& how, Successors& out) {
  if (out.words.size() > kMostSuccessorWords) {
    throw OverBudget("a state has too many successors; use fewer nodes, or lower --picks");
  }
  Successors::Successor& next = out.list.emplace_back();
  next.begin = out.words.size();
  next.step = how.step;
  const uint32_t sends = how.outcome == nullptr ? 0 : how.outcome->send_count;
  out.words.resize(next.begin + state.size + sends);
  uint32_t* words = out.words.data() + next.begin;
  next.size = state.size;
  if (how.removed == kStays) {
    std::memcpy(words, state.data, state.size * sizeof(uint32_t));
  } else {
    --next.size;
    std::memcpy(words, state.data, how.removed * sizeof(uint32_t));
    std::memcpy(words + how.removed, state.data + how.removed + 1,
                (state.size - how.removed - 1) * sizeof(uint32_t));
  }
  if (how.spent >= 0) {
    words[nodes_ + 1 + how.spent / kBoundsAWord] -= uint32_t{1} << (how.spent % kBoundsAWord * 8);
  }
  if (how.outcome != nullptr) {
    words[how.step.node.value] = how.outcome->after;
    const Ledgers::After heard = graph_.ledgers().hear(words[nodes_], how.outcome->batch);
    words[nodes_] = heard.ledger;
    next.violation = heard.violation;
    next.failed = how.outcome->failed;
    const uint32_t* sent = graph_.sends(*how.outcome);
    for (uint32_t i = 0; i < sends; ++i) next.size = send(words, next.size, sent[i]);
  }
  out.words.resize(next.begin + next.size);
  next.hash = StateStore::hash(out.of(next));
}

// Puts a message in its place among the others; the new number of words.
uint32_t GlobalModel::send(uint32_t* words, uint32_t size, uint32_t message) const {
  const auto after = [&](uint32_t other) {  // whether `other` stands behind the new one
    if (!fifo_) return other > message;
    const MessageKind& a = graph_.message(other);
    const MessageKind& b = graph_.message(message);
    if (a.from != b.from) return a.from > b.from;
    if (a.to != b.to) return a.to > b.to;
    return !is_fifo(message) && other > message;
  };
  uint32_t at = size;
  while (at > first_message_ && after(words[at - 1])) --at;
  if (set_ && at > first_message_ && words[at - 1] == message) return size;
  std::memmove(words + at + 1, words + at, (size - at) * sizeof(uint32_t));
  words[at] = message;
  return size + 1;
}

bool GlobalModel::is_fifo(uint32_t number) const {
  const MessageKind& message = graph_.message(number);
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
