// Finds the faults on links, speeds and disks that changed a setting, but met no work.
#pragma once

#include <set>
#include <vector>

#include "sim/run/run.h"

namespace ordain {

class UnusedFaults {
 public:
  // Only a run's events tell whether such a fault was used.
  static bool concerns(const Action& action);

  void take(const TraceEvent& event);
  void mark(std::vector<StruckFault>& struck) const;  // sets StruckFault::met_no_work

 private:
  // The first events of the faults in force that have affected no message, task or write yet.
  std::vector<TraceEvent> waiting_;
  std::set<uint64_t> unused_;  // the strikes that wait, or that ended while they waited
};

}  // namespace ordain
