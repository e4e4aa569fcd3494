#include "tools/programs/grader/run_rules.h"

#include <algorithm>

#include "sim/check/sanitizer_violation.h"
#include "sim/scenario/request/stated_bounds.h"

namespace ordain::grader {
namespace {

constexpr Duration kStartPhase = milliseconds(50);  // clients send nothing earlier

// The runner finds these by CPU time and real memory, so its own wording varies with the machine.
std::string runaway_text(ProgramEnd end) {
  switch (end) {
    case ProgramEnd::too_much_memory:
      return "a server used too much memory";
    case ProgramEnd::too_much_output:
      return "a server kept writing output or files without waiting";
    case ProgramEnd::too_many_threads:
      return "a server started too many threads or processes";
    default:
      return "a server kept computing without waiting; it may be in an endless loop";
  }
}

Rule rule_of(const Violation& violation, const LabTest& test) {
  if (violation.property == kLimitsProperty) return {RuleKind::limits, kLimitsProperty};
  const bool is_stuck = !test.cluster.empty() && violation.property == "recovers";
  if (is_stuck || violation.property == kProgressProperty)
    return {RuleKind::progress, kProgressProperty};
  return {RuleKind::property, violation.property};
}

// `progress` has accepted a run that lacks only results, or has no clients to give any.
Finding undecided_run(const WatchedRun& run) {
  const Undecided& cause = run.result.undecided_cause;
  if (cause.kind == UndecidedKind::out_of_memory) return ungraded("the grader ran out of memory");
  if (cause.kind == UndecidedKind::too_few_results) return {};
  if (cause.property == "operations_succeed" && run.scenario.group().plan.clients == 0) return {};
  return ungraded("the run is undecided: " + run.result.undecided);
}

}  // namespace

Scenario with_event_limit(const Grading& grading, const LabTest& test) {
  const Scenario& scenario = test.scenario;
  const uint64_t events = std::min(scenario.limits.events, test.limits.events);
  return read_scenario(scenario.tree, scenario.source, grading.registry_of(test),
                       {"/limits/events=" + std::to_string(events)});
}

Scenario with_bounds(const Grading& grading, const LabTest& test, const Scenario& scenario) {
  return read_scenario(scenario.tree, scenario.source, grading.registry_of(test),
                       {bounds_pointer(scenario.tree) + "=" + write_value_inline(test.bounds)});
}

bool misses_bound(const WatchedRun& run) {
  const std::vector<Violation>& found = run.result.violations;
  return !found.empty() && is_bound(found.front().property, run.scenario.nodes);
}

bool fails_at_start(const WatchedRun& run) {
  if (run.result.violations.empty() || misses_bound(run)) return false;
  const Violation& violation = run.result.violations.front();
  return violation.property == "initializes" || violation.time.ns <= kStartPhase.ns;
}

Finding finding_of(const Grading& grading, const LabTest& test, const WatchedRun& run,
                   bool is_driver_broken) {
  const RunResult& result = run.result;
  const ProgramEnd stopped = grading.meter.stopped;
  if (result.violations.empty() || misses_bound(run)) {
    if (is_driver_broken) return ungraded(result.undecided);
    if (stopped > ProgramEnd::killed) return ungraded(runaway_text(stopped));
    if (stopped != ProgramEnd::running) return ungraded(result.undecided);  // after a gap
  }
  if (result.violations.empty()) return result.undecided.empty() ? Finding{} : undecided_run(run);
  const Violation& violation = result.violations.front();
  Finding out{TestStatus::failed, rule_of(violation, test), reason_for_students(violation)};
  out.fingerprint = violation.fingerprint;
  out.worth_shrinking =
      !misses_bound(run) && (is_sanitizer_report(violation) || !fails_at_start(run));
  return out;
}

Finding with_example(const Grading& grading, const LabTest& test, Finding finding,
                     bool has_hidden_seed, std::string example) {
  if (!grading.shows(test) || (has_hidden_seed && !grading.reveal)) {
    const bool is_runaway = grading.meter.stopped > ProgramEnd::killed;
    return {finding.status, finding.rule, is_runaway ? finding.reason : ""};
  }
  finding.example = std::move(example);
  return finding;
}

}  // namespace ordain::grader
