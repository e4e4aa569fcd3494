// Faults that somebody asks for while the run goes on. Whom they mean is found as for those of a
// scenario, and they are done to the simulated world that directs the processes; only who cannot
// hear whom is kept here, on top of that world's own partitions.
#pragma once

#include <set>
#include <string>
#include <vector>

#include "sim/world/world.h"

namespace ordain::live {

class Striker {
 public:
  explicit Striker(World& world) : world_(world) {}  // the director's

  // What is to be seen of it beside the world's own events, for whoever judges: a partition, a
  // healing. Throws InputError for what cannot be done by hand.
  std::vector<TraceEvent> strike(const FaultRule& fault, Time now);
  void heal();  // all that was cut by hand, and what was healed by hand is the world's again

  Network links() const;  // as they are

 private:
  TraceEvent cut(const faults::Partition& drawn, PartitionShape shape, StrikeId id, Time now);

  World& world_;
  uint32_t strikes_ = 0;
  std::vector<Cut> cuts_;
  std::set<uint64_t> healed_;  // of the world's, by their ids
};

}  // namespace ordain::live
