// A scenario's own bound on clock drift, which limits the clock faults of the default swarm.
#pragma once

#include <optional>

#include "sim/scenario/scenario.h"

namespace ordain::default_swarm {

// It is the smallest range that covers each "drift_ppm" of "clocks" and of "swarm".
class DriftBound {
 public:
  void cover(const Scenario& sample);
  // Ignores an invalid range, which the reader of the expanded swarm reports.
  void cover_swarm(const Value& swarm);
  bool is_set() const { return ppm_.has_value(); }

  // Narrows a fault rule to the bound. Returns false if the rule must be left out.
  bool confine(Value& rule, bool tolerates_skew) const;

 private:
  void widen(int64_t low, int64_t high);

  std::optional<Range<int64_t>> ppm_;
};

}  // namespace ordain::default_swarm
