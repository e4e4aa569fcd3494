// The runs of one scenario, added up in their order.
#pragma once

#include "sim/explore/campaign/campaign.h"

namespace ordain {

class Tally {
 public:
  explicit Tally(const Scenario& scenario);

  // requires that runs come in the order of their numbers
  void add(RunSummary summary);
  // The same for blocks of runs, each added up by itself.
  void add(const ScenarioOutcome& block);
  const ScenarioOutcome& outcome() const { return outcome_; }
  ScenarioOutcome finish();
  bool is_failure(const RunSummary& summary) const;

 private:
  void add_failure(const Violation& violation, const RunSummary& summary, uint64_t count);
  void check_reach();

  Expectation expect_;
  std::vector<std::string> reach_;
  bool draws_settings_;
  ScenarioOutcome outcome_;
};

}  // namespace ordain
