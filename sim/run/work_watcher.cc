#include "sim/run/work_watcher.h"

#include "sim/run/monitor.h"
#include "sim/world/world.h"

namespace ordain {

void call_work_watchers(const Monitor& monitor, const World& world, Time previous_step) {
  constexpr int64_t kLength = WorkWatcher::kInterval.ns;
  if (world.now().ns / kLength == previous_step.ns / kLength) return;
  for (size_t group = 0; group < world.groups().size(); ++group) {
    for (const auto& property : monitor.of(static_cast<uint16_t>(group)).properties()) {
      if (auto* watcher = dynamic_cast<WorkWatcher*>(property.get())) watcher->watch(world);
    }
  }
}

}  // namespace ordain
