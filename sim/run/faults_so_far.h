// Says which faults a run has had. Settings cause faults too, so the injected ones are not all.
#pragma once

#include "sim/world/world.h"

namespace ordain {

struct FaultsSoFar {
  bool injected = false;  // by a rule or a story
  bool stalls = false;
  bool lost_messages = false;
  bool disk_errors = false;
  bool stuck_writes = false;
  bool duplicates = false;
  bool dropped_messages = false;  // for any reason, such as a receiver that is down
  bool counted = false;           // any kind in World::fault_counts()
  bool added_entries = false;     // of a continuation

  bool on_disks() const { return disk_errors || stuck_writes; }
  // Returns whether a fault may have interrupted the system's work.
  bool may_interrupt() const { return injected || stalls || lost_messages || on_disks(); }
  bool any() const {
    return injected || counted || dropped_messages || duplicates || added_entries;
  }
};

FaultsSoFar faults_so_far(const World& world);

}  // namespace ordain
