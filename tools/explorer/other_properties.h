// Checks the safety properties that a challenge leaves out. They watch a second run of the same
// story, so that their violations neither stop the clock nor change the verdict.
#pragma once

#include "sim/run/run.h"
#include "sim/scenario/scenario.h"

namespace ordain::explorer {

class OtherProperties {
 public:
  // Requires the scenario of a GrowingStory.
  OtherProperties(const Scenario& scenario, const Registry& registry);

  // Runs until `end`, but not beyond the first run's number of events.
  void follow(Time end, uint64_t events);
  // The first violation of each property, in the order of their detection.
  const std::vector<Violation>& violations() const { return violations_; }

 private:
  void add(const std::vector<Violation>& found);

  Run run_;
  std::vector<Violation> violations_;
};

}  // namespace ordain::explorer
