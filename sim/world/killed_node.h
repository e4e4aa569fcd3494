// The machine of a killed node, which keeps running.
#pragma once

#include <vector>

#include "sim/disk/barrier.h"
#include "sim/world/population.h"

namespace ordain {

// Returns whether a node that is down was only killed, so that a crash can still cut its power.
inline bool has_power(const Population::Status& status, const Barrier* disk) {
  return status.kernel_up || (disk != nullptr && disk->disk.contents().after_kill());
}

// Finishes all writes at once, those in `asked` too, and removes them and all timers from `asked`.
// Effects that were waiting for a write are dropped. `disk` is null for a node without one.
inline void settle_killed_node(EffectList& asked, Barrier* disk, Time now) {
  if (disk != nullptr) {
    for (const Effect& write : disk->unforced) disk->disk.queue(write);
    for (const Effect& effect : asked.effects) {
      if (is_write(effect.kind)) disk->disk.queue(effect);
    }
    disk->disk.outlive_process(now);
    disk->forget();
  }
  std::erase_if(asked.effects, [disk](const Effect& effect) {
    return is_timer(effect.kind) || (disk != nullptr && is_write(effect.kind));
  });
}

}  // namespace ordain
