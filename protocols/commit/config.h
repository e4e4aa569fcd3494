// What every protocol for atomic commitment has to settle besides: where data lies, and what
// becomes of transactions that are in each other's way.
#pragma once

#include <cstdint>

#include "protocols/commit/mutants.h"
#include "sim/base/describe.h"
#include "sim/base/id.h"
#include "sim/base/rule_versions.h"
#include "sim/base/time.h"

namespace ordain::commit {

// Rosenkrantz, Stearns and Lewis, "System Level Concurrency Control for Distributed Database
// Systems", 1978: an older transaction waits for a younger, and a younger one dies; or an older one
// wounds a younger, and a younger one waits. Or everybody waits, and circles are looked for
// (Chandy, Misra and Haas, "Distributed Deadlock Detection", 1983).
BOOST_DEFINE_FIXED_ENUM_CLASS(Deadlocks, uint8_t, wait_die, wound_wait, detect)

struct SiteConfig : Planted<Mutant> {
  Deadlocks deadlocks = Deadlocks::wait_die;
  Duration work_timeout = milliseconds(400);  // for the work of a transaction at all of its sites
  Duration restart = milliseconds(20);        // before a transaction is tried again
  Duration probe = milliseconds(40);          // how often one that waits looks for a circle
  // How far any clock is from true time at most; 0: none is trusted. With it, what only reads does
  // so as of a moment, without locks, where the protocol gives transactions timestamps.
  Duration clock_error;

  // Filled in by the registration.
  uint32_t sites = 0;
  uint32_t clients = 0;
  Duration client_timeout{};  // after which a client has given its request up; 0: never
  EngineRules rules{};

  // Where a key lies, if nothing ever moves (placement.h).
  NodeId site_of(uint64_t key) const { return NodeId(static_cast<uint32_t>(key % sites)); }
};

}  // namespace ordain::commit
