// What the failing scenario allows. Correct code is only known to pass within it: with slower
// links, more nodes down, a smaller quorum or less time it may violate the very property that is
// being shrunk. A candidate must therefore be no harsher than the scenario in any respect.
#pragma once

#include "sim/explore/shrink/exposure.h"

namespace ordain::shrinking {

// How far the verdict of correct code depends on time. Each kind allows fewer changes.
enum class Timing : uint8_t {
  none,      // a safety violation before healing
  healing,   // the run reaches its liveness phase
  deadline,  // something is late rather than stuck, or a property demands progress under faults
};

class Envelope {
 public:
  // `start` is the explicit form of `original` (concretise.h), and `result` is its run. Requires
  // that `registry` outlives the envelope.
  Envelope(const Scenario& original, Scenario start, const RunResult& result, Timing timing,
           const Registry& registry);

  // Checks the candidate's settings, before it is run.
  bool allows(const Scenario& candidate) const;
  // Checks the faults that struck in the candidate's run.
  bool allows(const Scenario& candidate, const RunResult& result) const;

 private:
  bool allows_group(const Scenario& candidate, const ScenarioGroup& group,
                    const ScenarioGroup& before) const;
  bool allows_clients(const Value* before, const Value& after, const Protocol& protocol,
                      const ScenarioGroup& group, Duration duration) const;
  bool allows_faults(const Scenario& candidate) const;
  bool allows_time(const Scenario& candidate) const;

  Scenario start_;
  Timing timing_;
  const Registry& registry_;
  Exposure permitted_;
  bool heals_;                // the run reaches its liveness phase
  bool job_ = false;          // the settings fix the amount of work: no protocol takes clients
  bool fixed_nodes_ = false;  // no server may go
  bool fragile_ = false;      // servers may need each other to recover
};

}  // namespace ordain::shrinking
