// The part of SteppedCluster that keeps its timers, and its work and reads.
#include <algorithm>

#include "sim/core/disk_misuse.h"
#include "sim/explore/counterexample/late_timers.h"
#include "sim/explore/steps/cluster.h"

namespace ordain::stepwise {
namespace {

// Returns the deadline that the timer has by now in a timed run, if an override makes it `late`.
Time deadline_after_drifts(const SteppedCluster::Node& node, const SteppedCluster::Timer& timer,
                           Duration late) {
  Time deadline = timer.asked + late;
  int32_t ppm = timer.drift_ppm;
  for (size_t i = timer.drifts; i < node.drifts.size(); ++i)
    deadline = node.drifts[i].second.hastened(node.drifts[i].first, deadline, ppm);
  return deadline;
}

}  // namespace

void SteppedCluster::follow_drift(Node& node) {
  node.drifts.emplace_back(now_, node.clock);
  for (Timer& timer : node.timers) {
    if (timer.drift_ppm >= 0) continue;
    timer.deadline = deadline_after_drifts(node, timer, {});
    if (node.punctual) timer.latest = timer.deadline + kNegligibleDelay / 2;
  }
}

// Returns the override with which the timer fires now. A change of drift shortens that delay too.
Duration SteppedCluster::lateness(NodeId id, const Timer& timer) const {
  Duration low = now_ - timer.deadline, high = kForever;
  if (low.ns <= 0 || timer.drift_ppm >= 0) return low;
  for (low = {}; low < high;) {
    const Duration middle = low + (high - low) / 2;
    if (deadline_after_drifts(node(id), timer, middle) < now_) {
      low = middle + nanoseconds(1);
    } else {
      high = middle;
    }
  }
  return low;
}

void SteppedCluster::set_timer(NodeId id, const Effect& effect) {
  cancel_timer(id, effect);
  Node& node = nodes_[id.value];
  if (effect.kind == EffectKind::read && !node.barrier) refuse_missing_disk();
  if (frees_work_ && effect.kind != EffectKind::set_timer) {
    return node.timers.push_back({.key = effect.number,
                                  .nth = ++node.work_begun,
                                  .deadline = now_,
                                  .channel = effect.channel,
                                  .name = effect.name,
                                  .aspect = ClockAspect::work});
  }
  Timer timer{effect.number,
              0,
              now_,
              effect.channel,
              effect.name,
              effect.kind != EffectKind::set_timer,
              effect.kind == EffectKind::work};
  timer.nth = timer.exact ? ++exact_timers_set_ : ++node.timers_set;
  if (timer.works) {
    Processors& processors = processors_of(id);
    timer.deadline =
        processors.done_at(now_, processors.add(now_, id, exact_timers_set_, effect.delay));
  } else if (!timer.exact) {
    timer.deadline = now_ + std::clamp(node.clock.to_virtual(effect.delay), Duration{}, kForever);
    timer.asked = timer.deadline;
    timer.drift_ppm = static_cast<int32_t>(node.clock.drift_ppm());
    timer.drifts = static_cast<uint32_t>(node.drifts.size());
  }
  if (node.punctual) timer.latest = timer.deadline + kNegligibleDelay / 2;
  if (timer.exact) timer.latest = timer.deadline;
  node.timers.push_back(timer);
}

void SteppedCluster::cancel_timer(NodeId id, const Effect& effect) {
  std::vector<Timer>& timers = nodes_[id.value].timers;
  const auto found = std::find_if(timers.begin(), timers.end(), [&](const Timer& timer) {
    return timer.name == effect.name && timer.key == effect.number &&
           timer.channel == effect.channel;
  });
  if (found == timers.end()) return;
  const Timer timer = *found;
  timers.erase(found);
  if (timer.works) {
    processors_of(id).give_up(now_, id, static_cast<uint32_t>(timer.nth));
    follow_plan(processors_of(id));
  }
  abandon_timer(id, timer);
}

void SteppedCluster::abandon_timer(NodeId id, const Timer& timer) {
  if (timetable_ == nullptr || timer.exact) return;
  const Duration overdue = lateness(id, timer);
  if (node(id).punctual)
    return timetable_->fires(id, timer.aspect, timer.nth, overdue + nanoseconds(1));
  timetable_->does_not_fire(id, timer.aspect, timer.nth, overdue);
}

Processors& SteppedCluster::processors_of(NodeId id) {
  return processors_.try_emplace(groups_.first_on_host(id), 1).first->second;
}

void SteppedCluster::follow_plan(const Processors& processors) {
  for (const Processors::Work& work : processors.work()) {
    for (Timer& timer : nodes_[work.node.value].timers) {
      if (timer.works && timer.nth == work.number) {
        timer.latest = timer.deadline = processors.done_at(now_, work);
      }
    }
  }
}

std::pair<const SteppedCluster::Timer*, NodeId> SteppedCluster::first_urgent_timer() const {
  const Timer* first = nullptr;
  NodeId owner;
  for (NodeId id(0); id.value < size(); ++id.value) {
    if (exact_timers_set_ == 0 && !node(id).punctual) continue;
    for (const Timer& timer : node(id).timers) {
      if (timer.latest == Time::max()) continue;
      if (first == nullptr ||
          std::pair(timer.latest, timer.nth) < std::pair(first->latest, first->nth)) {
        first = &timer;
        owner = id;
      }
    }
  }
  return {first, owner};
}

}  // namespace ordain::stepwise
