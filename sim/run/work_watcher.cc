#include "sim/run/work_watcher.h"

#include <algorithm>

#include "sim/check/work_watcher.h"
#include "sim/run/monitor.h"
#include "sim/world/world.h"

namespace ordain {
namespace {

PendingWork pending_work_of(const World& world) {
  PendingWork out{world.now(), world.now()};
  for (const World::Enabled& event : world.enabled()) {
    if (event.kind == PendingKind::timer) {
      Time& latest = out.timers[event.timer];
      latest = std::max(latest, event.time);
    } else if (event.kind == PendingKind::message || event.kind == PendingKind::disk_write) {
      out.transfers = std::max(out.transfers, event.time);
    }
  }
  return out;
}

}  // namespace

void call_work_watchers(const Monitor& monitor, const World& world, Time previous_step) {
  constexpr int64_t kLength = WorkWatcher::kInterval.ns;
  if (world.now().ns / kLength == previous_step.ns / kLength) return;
  for (size_t group = 0; group < world.groups().size(); ++group) {
    for (const auto& property : monitor.of(static_cast<uint16_t>(group)).properties()) {
      if (auto* watcher = dynamic_cast<WorkWatcher*>(property.get()))
        watcher->watch(pending_work_of(world));
    }
  }
}

}  // namespace ordain
