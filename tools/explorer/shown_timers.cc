#include "tools/explorer/shown_timers.h"

#include <algorithm>

#include "sim/world/program_timers.h"

namespace ordain::explorer {
namespace {

// The world notes the drift of a node's clock in each timer that it sets.
Clock clock_of_latest_timer(const World& world, NodeId node) {
  const std::vector<TimerSlot>& slots = world.timers(node).slots();
  const auto latest =
      std::max_element(slots.begin(), slots.end(),
                       [](const TimerSlot& a, const TimerSlot& b) { return a.set < b.set; });
  return {Duration{}, latest == slots.end() ? 0 : latest->drift_ppm};
}

}  // namespace

std::vector<ShownTimer> shown_timers(const World& world, NodeId node, const Names& names,
                                     ProgramDetail detail) {
  std::vector<ShownTimer> out;
  const ProgramTimers* program = ProgramTimers::of(world.table(node));
  if (program != nullptr && detail == ProgramDetail::shown && world.is_up(node)) {
    if (const auto named = program->program_timers(world.slot(node))) {
      const Clock clock = clock_of_latest_timer(world, node);
      for (const ProgramTimer& timer : *named) {
        const Duration left = std::max(timer.due - world.local_time(node), Duration{});
        const Duration length = clock.to_virtual(std::max(timer.length, Duration{}));
        const Time due = world.now() + clock.to_virtual(left);
        const Time set{std::clamp<int64_t>(due.ns - length.ns, 0, world.now().ns)};
        out.push_back({timer.name, set, due});
      }
      return out;
    }
  }
  for (const TimerSlot& timer : world.timers(node).slots()) {
    if (!timer.armed()) continue;
    out.push_back({names.timer(node, timer.name), timer.set, timer.deadline, timer.key,
                   timer.state == TimerSlot::State::armed});
    if (out.back().can_fire) out.back().nth = timer.nth;
  }
  return out;
}

}  // namespace ordain::explorer
