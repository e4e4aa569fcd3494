// Faults that somebody asks for while a run for real goes on, a line each:
//
//   crash leader
//   restart crashed
//   partition {"isolate": "n3"}
//   {"pause": "n2", "for": "2s"}
//
// Each is a fault as the scenario's list has them, and strikes at once. The scenario with all of
// them makes the same simulated run again.
#pragma once

#include <string>
#include <vector>

#include "sim/scenario/scenario.h"

namespace ordain::explorer {

class ByHand {
 public:
  // `registry` must live as long.
  ByHand(const Scenario& scenario, const Registry& registry)
      : registry_(registry), scenario_(scenario) {}

  // Throws InputError.
  FaultRule strike(const std::string& line, Time now);
  // What the last line's fault does that the line does not say.
  const std::vector<std::string>& remarks() const { return remarks_; }
  // Adds the setting without which scenario() would skip a typed crash. Returns false if it has it.
  bool lift_max_down();

  const Scenario& scenario() const { return scenario_; }
  // As --set takes them, in their order.
  const std::vector<std::string>& settings() const { return settings_; }

 private:
  const Registry& registry_;
  Scenario scenario_;
  std::vector<std::string> settings_;
  std::vector<std::string> remarks_;
};

}  // namespace ordain::explorer
