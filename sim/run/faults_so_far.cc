#include "sim/run/faults_so_far.h"

#include "sim/disk/disk_effect.h"
#include "sim/story/story_progress.h"

namespace ordain {

FaultsSoFar faults_so_far(const World& world) {
  const auto& counts = world.fault_counts();
  const MessageCounts& messages = world.messages();
  return {.injected = !world.struck().empty(),
          .stalls = counts.contains("stall"),
          .lost_messages = messages.lost > 0,
          .disk_errors = counts.contains(kDiskError),
          .stuck_writes = counts.contains(kStuckWrite),
          .duplicates = messages.duplicated > 0,
          .dropped_messages = messages.dropped > 0,
          .counted = !counts.empty(),
          .added_entries = world.story() != nullptr && world.story()->is_continued()};
}

}  // namespace ordain
