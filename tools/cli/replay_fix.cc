#include "tools/cli/replay_fix.h"

#include <algorithm>

#include "sim/base/text.h"
#include "sim/run/export/event_text.h"
#include "tools/cli/reports/json_report.h"

namespace ordain::cli {
namespace {

std::string trial_name(const api::FixTrial& trial, const api::ReplayOutcome& outcome) {
  if (trial.is_of_search) return "a new search of " + count(outcome.searched_runs, "run");
  return trial.is_of_original ? "the unshrunk run" : "a nearby schedule";
}

std::string trials_text(const api::ReplayOutcome& outcome) {
  const uint64_t unshrunk =
      std::ranges::count(outcome.trials, true, &api::FixTrial::is_of_original);
  std::vector<std::string> parts;
  if (outcome.trials.size() > unshrunk)
    parts.push_back(count(outcome.trials.size() - unshrunk, "nearby schedule"));
  if (unshrunk > 0) parts.emplace_back("the unshrunk run");
  if (outcome.searched_runs > 0)
    parts.push_back("a new search of " + count(outcome.searched_runs, "run"));
  return join(parts, ", or in ");
}

// Returns the trial that explains why the check has not passed, or null.
const api::FixTrial* deciding_trial(const api::ReplayOutcome& outcome) {
  if (outcome.conclusion.passed()) return nullptr;
  const auto weight = [&](const api::FixTrial& trial) {
    if (trial.violation) return trial.violation->property == outcome.repro.property ? 3 : 2;
    return trial.undecided.empty() ? 0 : 1;
  };
  const auto found = std::ranges::max_element(outcome.trials, {}, weight);
  return found == outcome.trials.end() || weight(*found) == 0 ? nullptr : &*found;
}

std::string trial_failure(const api::FixTrial& trial, const api::ReplayOutcome& outcome) {
  const std::string& property = outcome.repro.property;
  const std::string name = trial_name(trial, outcome);
  if (!trial.violation)
    return "the saved schedule passes, but " + name + " is undecided: " + trial.undecided;
  if (trial.violation->property != property) {
    return "the saved schedule passes, but " + name + " violates another property, " +
           trial.violation->property;
  }
  return property + " is still violated in " + name + ", although the saved schedule passes";
}

}  // namespace

std::string fix_outcome(const api::ReplayOutcome& outcome) {
  const std::string& property = outcome.repro.property;
  if (const Violation* violation = outcome.run.violation()) {
    return violation->property +
           (violation->property == property ? " is still violated" : " is violated");
  }
  if (const api::FixTrial* trial = deciding_trial(outcome)) return trial_failure(*trial, outcome);
  if (!outcome.conclusion.passed()) return outcome.conclusion.reasons[0].text;
  std::string out = "no property is violated in the saved schedule";
  if (!outcome.missed_faults.empty())
    out += " without " + std::to_string(outcome.missed_faults.size()) + " of its faults";
  if (!outcome.run.result.undecided.empty()) out += ", which is too short to show progress";
  const std::string others = trials_text(outcome);
  return others.empty() ? out : out + "; the violation does not recur in " + others;
}

std::optional<DecidingRun> deciding_run(const Job& job, const api::ReplayOutcome& outcome,
                                        const ScenarioOptions& given) {
  const api::FixTrial* trial = deciding_trial(outcome);
  if (trial == nullptr || (trial->is_of_search && trial->repro.empty())) return std::nullopt;
  if (trial->is_of_search) {
    return DecidingRun{{trial->repro, {}, {}},
                       suggested_command(job.registry, "replay", trial->repro),
                       trial->violation.has_value()};
  }
  ScenarioOptions again = given.repeatable(outcome.run.scenario);
  again.request.unshrunk |= trial->is_of_original;
  again.request.add_settings(trial->settings);
  return DecidingRun{again, job.suggest("replay", again, outcome.run.scenario, {{"--expect-pass"}}),
                     trial->violation.has_value()};
}

void write_trial_members(JsonWriter& out, const api::ReplayOutcome& outcome) {
  out.field("missed_faults", outcome.missed_faults);
  write_objects(out, "also_tried", outcome.trials, [&](const api::FixTrial& trial) {
    out.field("original", trial.is_of_original);
    out.field("settings", trial.settings);
    out.field("verdict", trial.verdict);
    if (trial.violation) out.field("property", trial.violation->property);
    if (!trial.repro.empty()) out.field("repro", trial.repro);
  });
  out.field("searched_runs", outcome.searched_runs);
}

Blocks total_row(const std::vector<api::Status>& results) {
  size_t passed = 0, failed = 0;
  for (const api::Status status : results) {
    passed += status == api::Status::passed ? 1 : 0;
    failed += status == api::Status::failed ? 1 : 0;
  }
  std::string total =
      fmt::format("{}: {} passed, {} failed", count(results.size(), "repro"), passed, failed);
  if (const size_t others = results.size() - passed - failed; others > 0)
    total += fmt::format(", {} without a verdict", others);
  return Gap{} + row("total", total);
}

}  // namespace ordain::cli
