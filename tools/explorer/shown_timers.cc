#include "tools/explorer/shown_timers.h"

#include <algorithm>

#include "sim/world/program_timers.h"

namespace ordain::explorer {

std::vector<ShownTimer> shown_timers(const World& world, NodeId node, const Names& names,
                                     ProgramDetail detail) {
  std::vector<ShownTimer> out;
  const ProgramTimers* program = ProgramTimers::of(world.table(node));
  if (program != nullptr && detail == ProgramDetail::shown && world.is_up(node)) {
    if (const auto named = program->program_timers(world.slot(node))) {
      for (const ProgramTimer& timer : *named) {
        const Time due = world.now() + (timer.due - world.local_time(node));
        const Time set{std::clamp<int64_t>(due.ns - timer.length.ns, 0, world.now().ns)};
        out.push_back({timer.name, set, std::max(due, world.now())});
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
