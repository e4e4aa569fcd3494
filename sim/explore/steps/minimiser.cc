#include "sim/explore/steps/minimiser.h"

#include <algorithm>
#include <set>
#include <tuple>

namespace ordain::stepwise {
namespace {

constexpr size_t kShortList = 150;  // passes that try each single step need a list this short

void move_step(StepList& steps, size_t from, size_t to) {
  Step step = std::move(steps[from]);
  step.at = Time{};
  steps.erase(steps.begin() + static_cast<ptrdiff_t>(from));
  steps.insert(steps.begin() + static_cast<ptrdiff_t>(to), std::move(step));
}

// Returns whether the step had such a pick.
template <class Goes>
bool erase_picks(Step& step, Goes goes) {
  if (!step.picks || std::none_of(step.picks->begin(), step.picks->end(), goes)) return false;
  StepPicks left = *step.picks;
  std::erase_if(left, goes);
  step.picks = left.empty() ? nullptr : std::make_shared<const StepPicks>(std::move(left));
  return true;
}

StepList without_waits(StepList steps) {
  for (Step& step : steps) step.at = Time{};
  return steps;
}

}  // namespace

Minimiser::Minimiser(Replayer& replayer, StepList& steps, std::function<bool()> is_over)
    : replayer_(replayer), best_(steps), is_over_(std::move(is_over)) {}

bool Minimiser::attempt(StepList steps, Fallback fallback, size_t longest) {
  if (is_over_() || !replayer_.fails(steps, fallback) || steps.size() > longest) return false;
  best_ = std::move(steps);
  return true;
}

bool Minimiser::attempt_without(const Selects& goes) {
  StepList rest{best_.front()};
  std::remove_copy_if(best_.begin() + 1, best_.end(), std::back_inserter(rest), goes);
  const size_t longest = best_.size() - 1;
  return attempt(rest, Fallback::newest, longest) ||
         attempt(std::move(rest), Fallback::none, longest);
}

// A timer and its effects are a round of heartbeats, an election or a client's operation.
bool Minimiser::remove() {
  remove_activities();
  for (size_t before = best_.size() + 1; best_.size() < before;) {
    before = best_.size();
    attempt(without_waits(best_), Fallback::none, best_.size());  // punctual timers fill a wait
    make_instant(&StepPick::is_waiting_message);
    make_instant(&StepPick::is_slow_write);
    remove_in_halves([](const Step& step) { return !step.has_cause(); }, true);
    remove_in_halves([](const Step&) { return true; }, false);
  }
  return !is_over_();
}

// Removes all timers of one client, or one timer of all servers, with their effects. Unlike a cut
// in time, that leaves the other activities in the states that their later steps expect.
void Minimiser::remove_activities() {
  const auto activity_of = [&](const Step& step) {
    const bool is_server = replayer_.groups().is_server(step.node);
    return std::tuple<bool, uint32_t, uint32_t>(is_server, step.channel,
                                                is_server ? step.timer : step.node.value);
  };
  std::set<std::tuple<bool, uint32_t, uint32_t>> activities;
  for (const Step& step : best_) {
    if (step.kind == Step::Kind::timer) activities.insert(activity_of(step));
  }
  for (const auto& activity : activities) {
    if (best_.size() <= kShortList || is_over_()) return;
    ++mark_;
    for (const Step& step : best_) {
      if (step.kind == Step::Kind::timer && activity_of(step) == activity) mark(step.id);
    }
    mark_effects(best_);
    attempt_without([&](const Step& step) { return is_marked(step.id); });
  }
}

// An instant write or message needs no step. Tries all, then those of each node, then single ones.
void Minimiser::make_instant(bool (StepPick::*waits)() const) {
  const auto try_instant = [&](const Selects& begins) {
    StepList steps = best_;
    bool any = false;
    for (Step& step : steps) {
      if (begins(step) && erase_picks(step, std::mem_fn(waits))) any = true;
    }
    return any && attempt(std::move(steps), Fallback::newest, best_.size());
  };
  if (try_instant([](const Step&) { return true; })) return;
  std::set<NodeId> nodes;
  for (const Step& step : best_) nodes.insert(step.node);
  for (const NodeId node : nodes) try_instant([&](const Step& step) { return step.node == node; });
  for (size_t i = 0; i < best_.size() && best_.size() <= kShortList; ++i) {
    try_instant([id = best_[i].id](const Step& step) { return step.id == id; });
  }
}

void Minimiser::mark(uint32_t id) {
  if (id >= marks_.size()) marks_.resize(2 * size_t{id} + 1);
  marks_[id] = mark_;
}

// Marks the deliveries and writes that follow from marked steps, and the restart after a crash.
void Minimiser::mark_effects(const StepList& steps) {
  std::set<NodeId> spared;
  for (const Step& step : steps) {
    if (step.has_cause() && is_marked(step.cause)) mark(step.id);
    if (step.kind == Step::Kind::crash && is_marked(step.id)) spared.insert(step.node);
    if (step.kind == Step::Kind::restart && spared.erase(step.node) > 0) mark(step.id);
  }
}

// Removes chunks of units from the end, with chunks of half the size in each sweep.
void Minimiser::remove_in_halves(const Selects& is_unit, bool with_effects) {
  std::vector<uint32_t> units;
  const auto list_units = [&] {
    units.clear();
    for (size_t i = 1; i < best_.size(); ++i) {
      if (is_unit(best_[i])) units.push_back(best_[i].id);
    }
  };
  list_units();
  for (size_t chunk = units.size(); chunk > 0; chunk = chunk == 1 ? 0 : (chunk + 1) / 2) {
    for (size_t end = units.size(); end > 0 && !is_over_();) {
      const size_t begin = end - std::min(end, chunk);
      ++mark_;
      for (size_t i = begin; i < end; ++i) mark(units[i]);
      if (with_effects) mark_effects(best_);
      if (attempt_without([&](const Step& step) { return is_marked(step.id); })) list_units();
      end = std::min(begin, units.size());
    }
  }
}

uint64_t Minimiser::random(uint64_t bound) {
  constexpr uint64_t kStream = 0x73746570732e7731;
  return below(draw(kStream, draws_++), bound);
}

// A walk that is stuck seldom frees itself, while another from the same start often ends lower.
void Minimiser::walk(uint64_t stall_limit) {
  constexpr size_t kReadable = 16, kMostWalks = 5;
  const StepList start = best_;
  draws_ = replayer_.work() << 24;
  for (size_t walks = 0; walks < kMostWalks && best_.size() > 2; ++walks) {
    walk_from(start, stall_limit);
    if (best_.size() - 1 <= kReadable) return;
  }
}

void Minimiser::walk_from(StepList here, uint64_t stall_limit) {
  constexpr size_t kDetour = 4;  // steps beyond the shortest list of this walk
  size_t shortest = here.size();
  for (uint64_t gained = replayer_.work(); !is_over_();) {
    if (shortest <= 2 || replayer_.work() - gained >= stall_limit * shortest * shortest) return;
    StepList next = here;
    for (uint64_t edits = 1 + random(2); edits > 0 && next.size() > 2; --edits) edit(next);
    if (!replayer_.fails(next, random(4) == 0 ? Fallback::oldest : Fallback::newest)) continue;
    const bool longer = next.size() > here.size();
    if (longer && (next.size() > shortest + kDetour || random(3) != 0)) continue;
    here = std::move(next);
    if (here.size() >= shortest) continue;
    shortest = here.size();
    gained = replayer_.work();
    if (shortest < best_.size()) best_ = here;
  }
}

void Minimiser::edit(StepList& steps) {
  const size_t i = 1 + random(steps.size() - 1), j = 1 + random(steps.size() - 1);
  const auto place = [&](size_t index) { return steps.begin() + static_cast<ptrdiff_t>(index); };
  const auto other_event = [&] {
    return Step{.kind = Step::Kind::any,
                .id = replayer_.new_id(),
                .node = steps[i].node,
                .key = random(1U << 30)};
  };
  switch (random(16)) {
    case 0:
      steps.erase(place(i));
      return;
    case 1:
      steps.erase(place(i), place(std::min<size_t>(steps.size(), i + 1 + random(12))));
      return;
    case 2:
      return erase_effects(steps, i, j > i ? j : steps.size() - 1, 0);
    case 10:
    case 11:
      return erase_effects(steps, i, j > i ? j : steps.size() - 1, 1 + random(3));
    case 12:  // the delivery takes another message of its type
      if (steps[i].kind == Step::Kind::deliver) steps[i].key = steps[i].cause = ~uint32_t{0};
      return;
    case 13:  // a few steps give way to what follows from the step before them
    case 14:
    case 15: {
      steps.erase(place(i), place(std::min<size_t>(steps.size(), i + random(6))));
      const uint64_t count = 1 + random(4);
      const Step due{.kind = Step::Kind::due, .id = replayer_.new_id()};  // 0 is the start
      steps.insert(place(i), count, due)->key = Step::kAbandons;
      return;
    }
    case 3:
      steps[i] = other_event();
      return;
    case 4:
      steps.insert(place(j), other_event());
      return;
    case 5:
    case 9:
      return swap_servers(steps, i, j);
    case 6:
      if (random(2) == 0) return change_timeouts(steps[random(steps.size())], 2);
      return change_pick(steps[random(steps.size())]);
    default:
      return move_step(steps, i, j);
  }
}

// Erases a step and its effects up to `last`, and lets timers fire in the place of one of them. A
// timer may advance a node in one step as far as a whole operation does.
void Minimiser::erase_effects(StepList& steps, size_t cause, size_t last, uint64_t timers) {
  ++mark_;
  mark(steps[cause].id);
  mark_effects(steps);
  const auto end = steps.begin() + static_cast<ptrdiff_t>(last) + 1;
  const auto goes = [&](const Step& step) { return is_marked(step.id); };
  uint64_t replaced = random(static_cast<uint64_t>(std::count_if(steps.begin(), end, goes)));
  StepList out;
  for (auto step = steps.begin(); step != steps.end(); ++step) {
    if (step >= end || !goes(*step)) {
      out.push_back(std::move(*step));
    } else if (replaced-- == 0) {
      for (; timers > 0; --timers) {
        out.push_back({.kind = Step::Kind::any_timer,
                       .id = replayer_.new_id(),
                       .node = step->node,
                       .key = random(1U << 30)});
      }
    }
  }
  steps = std::move(out);
}

// The server of step `one` changes places with another of its group: in that step's effects, from
// there to step `other`, or in all steps before or after it. Clock faults and wipes stay.
void Minimiser::swap_servers(StepList& steps, size_t one, size_t other) {
  const Groups& groups = replayer_.groups();
  const NodeId a = groups.is_server(steps[one].node) ? steps[one].node : steps[one].from;
  if (!a.valid() || !groups.is_server(a)) return;
  const Group& group = groups[groups.of(a)];
  const uint64_t shift = 1 + random(std::max(group.own_servers(), 2U) - 1);
  const NodeId b(group.first +
                 static_cast<uint32_t>((a.value - group.first + shift) % group.own_servers()));
  const uint64_t scope = random(5);
  const size_t begin = scope == 0 ? 1 : one;
  const size_t last = scope == 0 ? one : scope == 1 ? std::max(one, other) : steps.size() - 1;
  ++mark_;
  mark(steps[one].id);
  mark_effects(steps);
  for (size_t i = begin; i <= last; ++i) {
    if (steps[i].kind == Step::Kind::clock || steps[i].kind == Step::Kind::wipe) continue;
    if (scope > 2 && !is_marked(steps[i].id)) continue;
    for (NodeId* node : {&steps[i].node, &steps[i].from}) {
      *node = *node == a ? b : *node == b ? a : *node;
    }
  }
}

bool Minimiser::fit_timers() {
  constexpr uint64_t kMostTries = 2000, kEnoughFits = 20;
  const StepList sketch = best_;
  uint64_t fits = 0;
  for (uint64_t i = 0; i < kMostTries && fits < kEnoughFits && (i < 2 || !is_over_()); ++i) {
    StepList steps = i % 4 == 1 ? sketch : without_waits(sketch);
    for (size_t s = 0; i > 1 && s < steps.size(); ++s) change_timeouts(steps[s], 1 + i % 3);
    for (uint64_t edits = i % 2 * (i > 100 ? random(3) : 0); edits > 0 && steps.size() > 2; --edits)
      edit(steps);
    if (!replayer_.fails(steps, Fallback::newest)) continue;
    if (fits++ == 0 || steps.size() < best_.size()) best_ = std::move(steps);
    if (best_.size() <= sketch.size()) break;
  }
  return fits > 0;
}

// A timer that the failure needs should be short, and any other one long. A large choice of a node
// is usually a timeout in nanoseconds.
void Minimiser::change_timeouts(Step& step, uint64_t one_in) {
  constexpr uint64_t kLarge = 10'000;
  if (!step.picks) return;
  StepPicks picks = *step.picks;
  for (StepPick& pick : picks) {
    if (pick.stream != Stream::node || pick.value < kLarge || random(one_in) != 0) continue;
    pick.value = random(2) == 0 ? kLarge : StepPick::kGreatest;
  }
  step.picks = std::make_shared<const StepPicks>(std::move(picks));
}

// Changes a choice of a node, such as the server that a client asks.
void Minimiser::change_pick(Step& step) {
  if (!step.picks) return;
  StepPicks picks = *step.picks;
  StepPick& pick = picks[random(picks.size())];
  if (pick.stream != Stream::node) return;
  pick.value = random(2) == 0 ? random(8) : random(~uint64_t{0});
  step.picks = std::make_shared<const StepPicks>(std::move(picks));
}

void Minimiser::tidy() {
  if (best_.size() > kShortList) return;
  remove_lies();
  zero_picks();
  deliver_early();
  remove_waits();
}

void Minimiser::remove_lies() {
  for (size_t i = 0; i < best_.size(); ++i) {
    if (!best_[i].lies) continue;
    StepList steps = best_;
    steps[i].lies = nullptr;
    attempt(std::move(steps), Fallback::none, best_.size());
  }
}

// The value 0 is the shortest timeout, the first server and the first key.
void Minimiser::zero_picks() {
  for (size_t i = 0; i < best_.size(); ++i) {
    for (size_t left = best_[i].picks ? best_[i].picks->size() : 0; left-- > 0;) {
      if (i >= best_.size()) return;
      StepList steps = best_;
      const StepPick one = (*steps[i].picks)[left];
      erase_picks(steps[i], [&](const StepPick& pick) {
        return pick.stream == one.stream && pick.aspect == one.aspect && pick.node == one.node &&
               pick.nth == one.nth;
      });
      const size_t size = best_.size();
      if (attempt(std::move(steps), Fallback::none, size) && best_.size() < size) break;
    }
  }
}

// Moves each delivery as close to its sending as the failure allows. One that stays late must be.
void Minimiser::deliver_early() {
  for (size_t i = 2; i < best_.size(); ++i) {
    if (!best_[i].has_cause()) continue;
    size_t to = i;
    while (to > 1 && best_[to - 1].id != best_[i].cause) --to;
    for (; to < i && !is_over_(); ++to) {
      if (best_[to].has_cause() && best_[to].cause == best_[i].cause) continue;
      StepList steps = best_;
      move_step(steps, i, to);
      if (attempt(std::move(steps), Fallback::none, best_.size())) break;
    }
  }
}

// Lets each step happen as soon as it can, and then spaces the steps by round durations.
void Minimiser::remove_waits() {
  if (!attempt(without_waits(best_), Fallback::none, best_.size())) {
    for (size_t i = 1; i < best_.size(); ++i) {
      const int64_t exact = best_[i].at.ns, grain = milliseconds(1).ns;
      for (const int64_t rounder : {int64_t{0}, exact / grain * grain}) {
        StepList steps = best_;
        steps[i].at = Time{rounder};
        if (rounder == exact || attempt(std::move(steps), Fallback::none, best_.size())) break;
      }
    }
  }
  for (const Duration gap : {milliseconds(1), microseconds(1), nanoseconds(1)}) {
    replayer_.set_gap(gap);
    if (attempt(best_, Fallback::none, best_.size())) return;
  }
}

}  // namespace ordain::stepwise
