// The timers of all nodes, and their tasks: a task is a timer that fires when a processor of its
// machine has done it. A timer is known by its place in NodeTimers.
#pragma once

#include "sim/clock/clock.h"
#include "sim/core/effect.h"
#include "sim/machine/machine_config.h"
#include "sim/machine/processors.h"
#include "sim/world/parts/environment.h"
#include "sim/world/timers.h"

namespace ordain::detail {

class Timers {
 public:
  Timers() = default;
  // Requires that each setting names the first node of its machine.
  Timers(MachinesConfig machines, uint32_t nodes)
      : timers_(nodes), machines_(std::move(machines)) {}

  const NodeTimers& of(NodeId node) const { return timers_[node.value]; }

  // `clock` is null if it is exact.
  [[gnu::always_inline]] void set(Environment& env, NodeId node, const Effect& effect,
                                  const Clock* clock) {
    Duration after = clock != nullptr ? clock->to_virtual(effect.delay) : effect.delay;
    NodeTimers& timers = timers_[node.value];
    const uint64_t nth = timers.count_set();
    if (env.choices.watched()) after = overridden_wait(env.choices, node, nth, after);
    if (after > kForever) after = kForever;
    const uint32_t place = claim(env, node, effect, TimerSlot::State::armed);
    timers[place].nth = nth;
    timers[place].set = env.now();
    timers[place].drift_ppm = clock != nullptr ? static_cast<int32_t>(clock->drift_ppm()) : 0;
    move(env, node, place, env.now() + (after.ns > 0 ? after : Duration{}));
  }
  // Sets a timer that no clock affects, and returns its place.
  uint32_t set_exactly(Environment& env, NodeId node, const Effect& effect, Time deadline);
  [[gnu::always_inline]] void cancel(Environment& env, NodeId node, const Effect& effect) {
    NodeTimers& timers = timers_[node.value];
    const uint32_t place = timers.find(effect.name, effect.number, effect.channel);
    if (place == TimerSlot::kNone) return;
    if (timers[place].state == TimerSlot::State::work) abandon_task(env, node, place);
    timers[place].state = TimerSlot::State::idle;
  }
  void cancel_all(Environment& env, NodeId node);
  [[gnu::always_inline]] void move(Environment& env, NodeId node, uint32_t place, Time deadline) {
    TimerSlot& timer = timers_[node.value][place];
    timer.deadline = deadline;
    if (timer.pending != TimerSlot::kNone && timer.queued_for <= deadline) return;
    if (timer.pending != TimerSlot::kNone) env.queue.release(timer.pending);
    timer.queued_for = deadline;
    timer.pending = env.queue.schedule(deadline, PendingKind::timer, node);
    env.queue[timer.pending].number = place;
  }
  // Lets the timers that were set under a slower clock run out at the clock's current rate.
  void hasten(Environment& env, NodeId node, const Clock& clock);

  // Counts a task or a read. If an override gives its length, sets its timer and returns true.
  bool set_by_override(Environment& env, NodeId node, const Effect& effect);
  // `pace` is the part of its speed that faults leave to the node's machine.
  void add_task(Environment& env, NodeId node, const Effect& effect, Ratio pace);
  void set_pace(Environment& env, NodeId node, Ratio pace);

  // Returns whether the timer of an event from the queue fires. If it does not, the event follows
  // the timer's later deadline, or is released.
  bool is_due(Environment& env, uint32_t slot);
  void note_requeued(const Pending& event) { timer_of(event).queued_for = event.time; }
  // Releases the event, traces it, and returns its timer.
  const TimerSlot& fire(Environment& env, uint32_t slot);

 private:
  static Duration overridden_wait(const Choices& choices, NodeId node, uint64_t nth,
                                  Duration after);
  TimerSlot& timer_of(const Pending& event) {
    return timers_[event.node.value][static_cast<uint32_t>(event.number)];
  }
  [[gnu::always_inline]] uint32_t claim(Environment& env, NodeId node, const Effect& effect,
                                        TimerSlot::State state) {
    NodeTimers& timers = timers_[node.value];
    const uint32_t place = timers.place(effect.name, effect.number, effect.channel);
    if (timers[place].state == TimerSlot::State::work) abandon_task(env, node, place);
    timers[place].state = state;
    return place;
  }
  void abandon_task(Environment& env, NodeId node, uint32_t place);
  Processors* find_processors(const Environment& env, NodeId node);  // null before the first task
  void follow_plan(Environment& env, const Processors& processors);

  std::vector<NodeTimers> timers_;
  MachinesConfig machines_;
  std::map<NodeId, Processors> processors_;  // by the first node of the machine
};

}  // namespace ordain::detail
