// States a failure in one sentence: the violation, the server that answered, and the nearest
// faults. Those faults are circumstances; only shrinking and --why show that they are causes.
#pragma once

#include <string>
#include <vector>

#include "sim/check/property.h"
#include "sim/core/trace.h"
#include "sim/fault/declared_facts.h"
#include "sim/run/export/names.h"

namespace ordain {

class Headline {
 public:
  // Without a declared fact, the sentence names no leader.
  explicit Headline(const LeaderFact& leader = {}) : leader_(leader) {}

  // Requires the run's events in order, at least up to the violation.
  void take(const TraceEvent& event);
  // Returns the sentence without a full stop.
  std::string text(const Violation& violation, const Names& names) const;

 private:
  LeaderFact leader_;
  std::vector<TraceEvent> events_;  // faults, recoveries and changes of leader
  bool is_complete_ = true;         // false: there were too many
};

}  // namespace ordain
