#include "tools/report/seeds_junit.h"

#include "sim/run/export/event_text.h"

namespace ordain::report {
namespace {

class SuiteFailures {
 public:
  SuiteFailures(JunitSuite& suite, const SeedCommand& command, bool partial)
      : cases_(suite.cases), command_(command), partial_(partial) {}

  // Counts a run against the case. The first run gives the details.
  void add(const std::string& name, const std::string& what, const std::string& reason,
           uint64_t seed) {
    size_t i = 0;
    while (i < cases_.size() && cases_[i].name != name) ++i;
    if (i == cases_.size()) cases_.push_back({name, "", "", ""});
    const uint64_t runs = ++runs_[name];
    cases_[i].failure = what + (partial_ ? " in at least " : " in ") + count(runs, "run");
    if (runs > 1) return;
    cases_[i].details =
        reason + "; seed " + std::to_string(seed) + "; reproduce: " + command_(seed);
  }

  void add(const RunResult& result, const Expectation& expect) {
    std::map<std::string, uint64_t> violated;  // several groups may violate one property
    for (const Violation& violation : result.violations) {
      const std::string& property = violation.property;
      if (property == expect.violates || violated[property]++ > 0) continue;
      add(property, property + " violated", violation.reason, result.seed);
    }
    if (!violated.empty()) return;
    if (result.verdict == Verdict::undecided) {
      return add("verdict", "undecided", result.undecided, result.seed);
    }
    add("expectation", "the expected result did not occur", "expected: " + expect.text(),
        result.seed);
  }

 private:
  std::vector<JunitCase>& cases_;
  const SeedCommand& command_;
  bool partial_;
  std::map<std::string, uint64_t> runs_;
};

}  // namespace

JunitSuite junit_suite(const Scenario& scenario, const api::SeedsOutcome& outcome,
                       const SeedCommand& command) {
  JunitSuite suite{scenario.name, scenario.source,
                   property_cases(scenario, outcome.runs, outcome.probes)};
  SuiteFailures failures(suite, command, outcome.failures.size() < outcome.unexpected);
  for (const api::FailedSeed& failed : outcome.failures)
    failures.add(failed.result, scenario.expect);
  for (const uint64_t seed : outcome.nondeterministic) {
    failures.add("determinism", "nondeterminism", "runs of the same seed differ", seed);
  }
  if (outcome.interrupted) {
    suite.cases.push_back(
        {"completion", "interrupted after " + count(outcome.runs, "run"), "", ""});
  }
  return suite;
}

JunitSuite junit_suite(const api::RunOutcome& run, const SeedCommand& command) {
  const RunResult& result = run.result;
  api::SeedsOutcome outcome;
  outcome.runs = 1;
  outcome.probes = result.probes;
  if (run.divergence) outcome.nondeterministic.push_back(result.seed);
  JunitSuite suite = junit_suite(run.scenario, outcome, command);
  if (!run.scenario.expect.met(result.verdict, result.violations)) {
    SuiteFailures(suite, command, false).add(result, run.scenario.expect);
  }
  return suite;
}

}  // namespace ordain::report
