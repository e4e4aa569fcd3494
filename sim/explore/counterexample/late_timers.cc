#include "sim/explore/counterexample/late_timers.h"

#include <algorithm>

namespace ordain {

LateTimers::LateTimers(const RunSpec& spec) {
  if (!spec.overrides) return;
  for (const auto& [site, value] : *spec.overrides) {
    if (site.stream == Stream::clock && site.aspect == static_cast<uint8_t>(ClockAspect::late)) {
      delays_[NodeId(site.a)][site.ordinal].ns =
          static_cast<int64_t>(std::min(value, static_cast<uint64_t>(kForever.ns)));
    }
  }
}

Duration LateTimers::take_step(const World& world) {
  Duration out;
  const std::map<TimerId, TimerSlot> before = std::exchange(armed_, {});
  for (const auto& [id, timer] : before) {
    const Duration overdue = world.now() - timer.deadline;
    if (overdue <= kNegligibleDelay) continue;
    overdue_.insert(id.first);
    for (const TraceEvent& event : world.trace().events()) {
      const bool fires = event.kind == EventKind::timer && event.node == id.first;
      if (fires && timer.is(event.detail, event.a, event.channel)) out = overdue;
    }
  }
  for (const auto& [node, delays] : delays_) {
    if (node.value >= world.size()) break;
    for (TimerSlot timer : world.timers(node).slots()) {
      const auto delay = delays.find(timer.nth);
      if (timer.state != TimerSlot::State::armed || delay == delays.end()) continue;
      const auto known = before.find({node, timer.nth});  // healing moves the deadline
      timer.deadline.ns -= delay->second.ns;
      armed_[{node, timer.nth}] = known != before.end() ? known->second : timer;
    }
  }
  return out;
}

}  // namespace ordain
