// Turns the default swarm into one whose runs all have the faults of its key "only".
//
// Recurring faults may miss a short story or job. Each kind therefore also has a first fault, which
// a server triggers by sending a message: that server is up, and the message is in flight.
#pragma once

#include <functional>

#include "sim/scenario/faults/named_faults.h"
#include "sim/scenario/reading.h"
#include "sim/scenario/swarm/time_scales.h"
#include "sim/scenario/swarm/timing_probe.h"

namespace ordain::default_swarm {

class ExactSwarm {
 public:
  // Fits a range of milliseconds to the run, with a lower limit.
  using Times = std::function<Value(Range<int64_t>, Duration)>;

  ExactSwarm(const At& only, const Scenario& scenario, const Registry& registry, Reading& reading);

  // Enables the named kinds, whether or not they are tolerated, and disables the other faults.
  void select(Tolerance& kinds) const;
  void edit_ranges(Value& swarm) const;
  void edit_rules(std::vector<Value>& rules, TimeScale scale, const Times& times) const;
  bool has(NemesisKind kind) const;  // named, or needed by a named kind
  bool keeps(NemesisKind kind) const { return has(kind) || has(NemesisKind::automatic); }

 private:
  void edit_byzantine_rules(std::vector<Value>& rules) const;

  FaultSelection selection_;
  SendingSteps sends_;
  Duration delay_;  // the longest usual one
};

// Returns whether the protocols claim to survive this fault in each sampled configuration.
bool tolerates_named_fault(const std::vector<Scenario>& samples, const NamedFault& fault,
                           const Registry& registry);

}  // namespace ordain::default_swarm
