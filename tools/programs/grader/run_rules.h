// Applies a test's rules to one run of the student's program.
#pragma once

#include <map>
#include <optional>
#include <string>
#include <utility>

#include "sim/run/measure.h"
#include "sim/run/run.h"
#include "tools/programs/grader/finding.h"

namespace ordain::grader {

// Counts the facts and the messages between servers.
class RunCounts {
 public:
  void take(const TraceEvent& event, const Groups& groups);

  uint64_t facts(std::string_view name) const;
  // Returns " (n0: 4, n1: 0)", or "" if that would add nothing to the total.
  std::string facts_by_server(const std::string& name, const Scenario& scenario) const;
  bool program_reported() const;
  uint64_t messages() const { return traffic_.servers.total; }
  std::string commonest_message() const;

 private:
  std::map<std::string, uint64_t, std::less<>> facts_;
  std::map<std::pair<std::string, uint32_t>, uint64_t> node_facts_;
  MessageTraffic traffic_;
};

struct CountedRun {
  const Scenario& scenario;  // with the swarm's settings for its seed
  const RunResult& result;
  const RunCounts& counts;
};

Scenario with_event_limit(const Grading& grading, const LabTest& test);

// Returns "" if the operations and facts reach the minimums. `scenario` is null for several runs.
std::string missing_progress(const Minimums& least, uint64_t ok, uint64_t invoked,
                             const RunCounts& counts, const Scenario* scenario = nullptr);

bool fails_at_start(const RunResult& result);

// Requires that the meter was reset before the run. A search checks the progress of all its runs
// together, so one of them may make none during its faults.
Finding judge_run(const Grading& grading, const LabTest& test, const CountedRun& run);

// Adds the scenario of the failing run, or removes all details if students must not see that run.
Finding with_example(const Grading& grading, const LabTest& test, Finding finding,
                     bool has_hidden_seed, std::string example);

}  // namespace ordain::grader
