#include "sim/explore/campaign/conclude.h"

#include <algorithm>
#include <span>

#include "sim/base/text.h"
#include "sim/explore/campaign/tally.h"
#include "sim/run/export/event_text.h"

namespace ordain {
namespace {

// Returns "election_safety is violated", or the like for several properties.
std::string violated_text(const std::vector<Violation>& violations) {
  std::vector<std::string> properties;
  for (const Violation& violation : violations) {
    if (std::count(properties.begin(), properties.end(), violation.property) > 0) continue;
    properties.push_back(violation.property);
  }
  return join(properties, ", ") + (properties.size() == 1 ? " is violated" : " are violated");
}

VerdictReason reason_of_failure(const DistinctFailure& failure) {
  const Violation& violation = failure.violation;
  const bool is_undecided = failure.is_undecided();
  VerdictReason out{is_undecided ? failure.first.undecided_by : VerdictRule::properties,
                    violation.reason, failure.count, failure.first.seed()};
  if (!is_undecided) out.property = violation.property;
  out.fingerprint = violation.fingerprint;
  out.again = failure.again;
  return out;
}

std::string with_failed_start(const ScenarioOutcome& outcome, const std::string& summary) {
  const bool has_started = outcome.failures.empty() || !outcome.failures.front().prevents_start;
  return has_started ? summary : "the cluster did not start (" + summary + ")";
}

Conclusion conclude_all(std::span<const ScenarioOutcome> outcomes, bool interrupted,
                        std::span<const detail::SingleRun> single_runs = {}) {
  Conclusion out;
  for (const detail::SingleRun& run : single_runs) {
    const Conclusion& own = run.conclusion;
    if (!own.passed()) out.add({own.reasons.front().rule, "in " + run.name + ", " + own.summary});
  }
  uint64_t runs = 0, failures = 0, expected = 0, undecided = 0, differed = 0;
  for (const ScenarioOutcome& each : outcomes) {
    const std::string which = outcomes.size() == 1 ? "" : "in " + each.name + ", ";
    runs += each.runs;
    out.evidence.add(each.evidence);
    std::vector<VerdictReason> objections = each.objections;
    if (each.runs == 0 && each.failures.empty())
      objections = {{VerdictRule::limits, "no run finished, so nothing was checked"}};
    for (const auto& one : objections) out.add({one.rule, which + one.text, one.runs, one.seed});
    if (const uint64_t times = each.nondeterministic.size(); times > 0) {
      const auto& [seed, what] = each.nondeterministic.front();
      out.add({VerdictRule::determinism, "two runs of one seed differ: " + what, times, seed});
      differed += times;
    }
    for (const DistinctFailure& failure : each.failures) {
      if (!failure.expected) out.add(reason_of_failure(failure));
      if (failure.is_undecided()) undecided += failure.count;
      if (!failure.is_undecided() && !failure.is_duplicate &&
          primary_failure(each, failure) == nullptr)
        ++(failure.expected ? expected : failures);
    }
  }
  const std::string all = count(runs, "run");
  std::string text;
  if (differed > 0) text += "; " + count(differed, "run") + " differed when repeated";
  if (failures > 0) text += "; " + count(failures, "distinct failure") + " in " + all;
  if (undecided > 0) text += "; " + std::to_string(undecided) + " of " + all + " undecided";
  if (out.passed() && expected == 0) text = "; " + std::to_string(runs) + " passed, 0 failed";
  if (out.passed() && expected > 0) {
    text = "; " + count(expected, "distinct violation") + " in " + all +
           (outcomes.size() == 1 ? ", as the scenario expects" : ", as the scenarios expect");
  }
  // The rules that demand enough evidence would object to runs that were merely cut short.
  if (interrupted && runs > 0 && text.empty() && out.status() == api::Status::undecided)
    text = "; " + all + " without a violation";
  text += out.uncounted_reasons();
  text = text.empty() ? out.summary : text.substr(2);
  if (outcomes.size() == 1) text = with_failed_start(outcomes.front(), text);
  if (interrupted) out.add({VerdictRule::completion, "interrupted after " + all});
  out.summary = (interrupted ? "partial results: " : "") + text;
  return out;
}

}  // namespace

const DistinctFailure* primary_failure(const ScenarioOutcome& outcome,
                                       const DistinctFailure& failure) {
  if (failure.is_undecided()) return nullptr;
  for (const DistinctFailure& earlier : outcome.failures) {
    if (earlier.is_undecided()) continue;
    if (earlier.violation.fingerprint == failure.violation.fingerprint) break;
    if (earlier.expected != failure.expected || earlier.count < failure.count) continue;
    for (const Violation& violation : failure.first.violations) {
      if (violation.fingerprint != earlier.violation.fingerprint) continue;
      const DistinctFailure* root = primary_failure(outcome, earlier);
      return root != nullptr ? root : &earlier;
    }
  }
  return nullptr;
}

Conclusion conclude(const ScenarioOutcome& outcome, bool interrupted) {
  return conclude_all({&outcome, 1}, interrupted);
}

Conclusion conclude(const CampaignOutcome& outcome) {
  return conclude_all(outcome.scenarios, outcome.interrupted, outcome.single_runs);
}

Conclusion conclude(const Scenario& scenario, const RunResult& result, const Evidence& activity) {
  RunSummary run = summarize(scenario, result);
  run.evidence.add(activity);
  return conclude(scenario, run);
}

Conclusion conclude(const Scenario& scenario, const RunSummary& run) {
  Tally tally(scenario, Tally::Kind::single);
  tally.add(run);
  const ScenarioOutcome outcome = tally.finish();
  Conclusion out = conclude(outcome);
  if (!out.passed() && out.first_of_a_run() == nullptr) return out;  // a rule of campaigns objects
  const std::string otherwise = run.verdict == Verdict::undecided
                                    ? run.undecided.substr(0, run.undecided.find('\n'))
                                    : "no property is violated";
  const std::string verdict = verdict_text(scenario.expect, run.verdict, run.violations, otherwise);
  out.summary = with_failed_start(outcome, verdict) + out.uncounted_reasons();
  return out;
}

std::string verdict_text(const Expectation& expect, Verdict verdict,
                         const std::vector<Violation>& violations, const std::string& otherwise) {
  const bool undecided = verdict == Verdict::undecided;
  std::string out = undecided || violations.empty() ? otherwise : violated_text(violations);
  if (expect.verdict == Verdict::pass) return out;
  if (expect.met(verdict, violations)) {
    std::vector<Violation> others = violations;
    std::erase_if(others, [&](const Violation& each) { return each.property == expect.violates; });
    if (!expect.violates.empty() && !others.empty()) {
      return expect.violates + " is violated, as the scenario expects; " + violated_text(others) +
             " too";
    }
    return undecided ? "the run is undecided, as the scenario expects: " + out
                     : out + ", as the scenario expects";
  }
  out += undecided ? "; the scenario expects " : ", but the scenario expects ";
  if (expect.verdict == Verdict::undecided) return out + "an undecided run";
  if (expect.violates.empty()) return out + "a violation";
  return out + "a violation of " + expect.violates;
}

}  // namespace ordain
