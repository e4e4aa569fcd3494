#include "sim/world/parts/timers.h"

#include <algorithm>

#include "sim/base/quirks/simulator.h"

namespace ordain::detail {

Duration Timers::overridden_wait(const Choices& choices, NodeId node, uint64_t nth,
                                 Duration after) {
  const auto chosen = [&](ClockAspect aspect, Duration otherwise) {
    const Site site{Stream::clock, static_cast<uint8_t>(aspect), node.value, 0, nth};
    const uint64_t ns = choices.overridden(site, static_cast<uint64_t>(otherwise.ns));
    return Duration{static_cast<int64_t>(std::min(ns, static_cast<uint64_t>(kForever.ns)))};
  };
  if (after.ns < 0) after = Duration{};
  return chosen(ClockAspect::after, after) + chosen(ClockAspect::late, Duration{});
}

uint32_t Timers::set_exactly(Environment& env, NodeId node, const Effect& effect, Time deadline) {
  const uint32_t place = claim(env, node, effect, TimerSlot::State::armed);
  timers_[node.value][place].drift_ppm = 0;
  timers_[node.value][place].nth = 0;  // an earlier timer in this place may have been late
  move(env, node, place, deadline);
  return place;
}

void Timers::cancel_all(Environment& env, NodeId node) {
  for (const TimerSlot& timer : timers_[node.value].slots()) {
    if (timer.pending != TimerSlot::kNone) env.queue.release(timer.pending);
  }
  timers_[node.value].clear();
  if (Processors* processors = find_processors(env, node)) {
    processors->give_up_all(env.now(), node);
    follow_plan(env, *processors);
  }
}

void Timers::hasten(Environment& env, NodeId node, const Clock& clock) {
  if (env.rules.has(quirk::delays_outlast_faults)) return;
  const Time now = env.now();
  NodeTimers& timers = timers_[node.value];
  for (uint32_t place = 0; place < timers.slots().size(); ++place) {
    TimerSlot& timer = timers[place];
    if (timer.state != TimerSlot::State::armed) continue;
    const Time deadline = clock.hastened(now, timer.deadline, timer.drift_ppm);
    if (deadline < timer.deadline) move(env, node, place, deadline);
  }
}

bool Timers::is_due(Environment& env, uint32_t slot) {
  TimerSlot& timer = timer_of(env.queue[slot]);
  if (timer.armed() && timer.deadline <= env.queue[slot].time) return true;
  if (timer.armed()) {
    timer.queued_for = timer.deadline;
    env.queue.requeue(slot, timer.deadline);
  } else {
    timer.pending = TimerSlot::kNone;
    env.queue.release(slot);
  }
  return false;
}

const TimerSlot& Timers::fire(Environment& env, uint32_t slot) {
  const NodeId node = env.queue[slot].node;
  const auto place = static_cast<uint32_t>(env.queue[slot].number);
  TimerSlot& timer = timers_[node.value][place];
  Duration cost;
  if (timer.state == TimerSlot::State::work)
    cost = processors_.at(env.groups->first_on_host(node)).finish(node, place);
  timer.state = TimerSlot::State::idle;
  timer.pending = TimerSlot::kNone;
  env.queue.release(slot);
  env.trace.plain(env.now(), EventKind::timer, timer.name, node, timer.key,
                  static_cast<uint64_t>(cost.ns), timer.channel);
  return timer;
}

bool Timers::set_by_override(Environment& env, NodeId node, const Effect& effect) {
  const Site site{Stream::clock, static_cast<uint8_t>(ClockAspect::work), node.value, 0,
                  timers_[node.value].count_work()};
  const uint64_t ns = std::min(env.choices.overridden(site, 0), static_cast<uint64_t>(kForever.ns));
  if (ns > 0) set_exactly(env, node, effect, env.now() + Duration{static_cast<int64_t>(ns)});
  return ns > 0;
}

void Timers::add_task(Environment& env, NodeId node, const Effect& effect, Ratio pace) {
  if (set_by_override(env, node, effect)) return;
  const uint32_t place = claim(env, node, effect, TimerSlot::State::work);
  const NodeId machine = env.groups->first_on_host(node);
  auto found = processors_.find(machine);
  if (found == processors_.end()) {
    found = processors_.try_emplace(machine, machines_.of(machine).processors).first;
    set_pace(env, node, pace);
  }
  Processors& processors = found->second;
  const Processors::Work& task = processors.add(env.now(), node, place, effect.delay);
  move(env, node, place, processors.done_at(env.now(), task));
}

void Timers::abandon_task(Environment& env, NodeId node, uint32_t place) {
  Processors& processors = processors_.at(env.groups->first_on_host(node));
  processors.give_up(env.now(), node, place);
  follow_plan(env, processors);
}

void Timers::set_pace(Environment& env, NodeId node, Ratio pace) {
  Processors* processors = find_processors(env, node);
  if (processors == nullptr) return;
  processors->set_speed(env.now(), machines_.of(env.groups->first_on_host(node)).speed, pace);
  follow_plan(env, *processors);
}

Processors* Timers::find_processors(const Environment& env, NodeId node) {
  const auto found = processors_.find(env.groups->first_on_host(node));
  return found == processors_.end() ? nullptr : &found->second;
}

void Timers::follow_plan(Environment& env, const Processors& processors) {
  for (const Processors::Work& task : processors.work())
    move(env, task.node, task.number, processors.done_at(env.now(), task));
}

}  // namespace ordain::detail
