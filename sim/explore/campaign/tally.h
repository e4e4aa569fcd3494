// The runs of one scenario, added up in their order.
#pragma once

#include "sim/check/conclusion/rules.h"
#include "sim/explore/campaign/campaign.h"

namespace ordain {

class Tally {
 public:
  // In a search, some run must end as the scenario expects, and the probes of "reach" must be hit.
  // In a range of seeds, every run must end so. A single run may be one seed of a swarm.
  // A shrunk run ends early and keeps few operations, so it need not show progress. A schedule that
  // Ordain has guessed may test nothing, so only a violation or an exhausted limit counts.
  enum class Kind : uint8_t { search, seeds, single, shrunk, guessed };
  explicit Tally(const Scenario& scenario, Kind kind = Kind::search);

  // requires that runs come in the order of their numbers
  void add(const RunSummary& summary);
  // The same for blocks of runs, each added up by itself.
  void add(const ScenarioOutcome& block);
  const ScenarioOutcome& outcome() const { return outcome_; }
  ScenarioOutcome finish();
  bool is_failure(const RunSummary& summary) const;

 private:
  DistinctFailure& add_failure(const Violation& violation, const RunSummary& summary,
                               uint64_t count);
  void take_demands(const Scenario& scenario);
  void apply_campaign_rules();
  void check_reach();

  Kind kind_;
  RuleInput input_;
  VerdictReason missed_{VerdictRule::expectation};  // the runs that pass, but should not
  Expectation expect_;
  std::vector<std::string> reach_;
  bool draws_settings_, is_lone_command_;
  bool demands_written_faults_ = false, demands_named_kinds_ = false;
  bool demands_sampled_faults_ = false;
  std::vector<uint32_t> demanded_checks_;  // the expectations among RuleInput::demanded_entries
  std::vector<Problem> mistakes_;
  std::vector<NodeId> cluster_clients_;
  ScenarioOutcome outcome_;
};

// Returns whether the scenario sets a fault for which Evidence::faults has no entry.
bool has_uncounted_faults(const Scenario& scenario);

// Returns whether a run that is a failure ends --until-failure. An undecided run does so only if it
// has exhausted its real time or memory, because more such runs would cost too much.
bool ends_search(const RunSummary& failure);
// Returns whether any of the failures does, or the first ten runs were all undecided. Runs in which
// too few operations succeeded do not end the search by themselves: they have tested nothing.
bool ends_search(const ScenarioOutcome& outcome);

// Returns whether a search for an expected violation continues past this other one, which then
// counts only if the expected one is never found. A crash or a hang always counts.
bool is_incidental(const DistinctFailure& failure, const ScenarioOutcome& outcome);

bool has_violation(const ScenarioOutcome& outcome);

}  // namespace ordain
