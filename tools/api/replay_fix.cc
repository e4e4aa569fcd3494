// Checks a fix with the saved schedule, the unshrunk repro and nearby schedules.
#include <algorithm>

#include "sim/check/conclusion/rules.h"
#include "sim/explore/campaign/lost_run.h"
#include "sim/scenario/in_vain.h"
#include "sim/scenario/inputs.h"
#include "tools/api/replay_nearby.h"
#include "tools/api/replay_steps.h"
#include "tools/api/run_steps.h"
#include "tools/files/warnings.h"

namespace ordain::api {
namespace {

// A shrunk run ends at its violation and keeps only the operations that led there, so correct code
// may complete too few of them for a check. Without faults, it must complete at least one.
void excuse_shrunk_run(RunOutcome& run) {
  const auto& operations = run.result.operations;
  const bool has_faults = !run.result.struck.empty() || !run.scenario.overrides.empty();
  if (run.scenario.tree.at_pointer("/repro/shrunk") == nullptr) return;
  if (!has_faults && operations.invoked > 0 && operations.ok + operations.failed == 0) return;
  std::erase_if(run.conclusion.reasons, [](const VerdictReason& reason) {
    return row_of(reason.rule).lack != RunLack::nothing;
  });
  if (run.conclusion.passed()) run.conclusion.summary = "no property is violated";
  set_conclusion(run, run.conclusion);
}

// Adds a run to the outcome, which fails if the saved property is violated. Returns its events.
uint64_t try_schedule(const Registry& registry, const Scenario& repro, FixTrial trial,
                      const Control& control, ReplayOutcome& out) {
  begin_stage(control, "trying other schedules");
  KnownInputs inputs(repro.tree);
  Scenario changed = load_scenario(write_scenario(with_known_inputs(repro.tree)), repro.source,
                                   registry, trial.settings, &inputs);
  changed.expect = {};
  RunOptions options;
  options.control.stop = control.stop;
  RunOutcome tried = run(registry, changed, options);
  excuse_shrunk_run(tried);
  trial.verdict = tried.conclusion.passed() ? Verdict::pass : Verdict::undecided;
  for (const Violation& violation : tried.result.violations) {
    trial.verdict = Verdict::violation;
    trial.violation = violation;
    if (violation.property != out.repro.property) continue;
    for (const VerdictReason& reason : tried.conclusion.reasons) add_reason(out, reason);
    out.same_verdict = has_same_verdict(out.repro, tried.result);
    break;
  }
  out.trials.push_back(std::move(trial));
  return tried.result.events;
}

// A change may hide the bug from the saved schedule even if all of its faults occur.
void try_other_schedules(const Registry& registry, const ReplayOptions& how, bool of_programs,
                         ReplayOutcome& out) {
  constexpr size_t kOfShrunk = 8, kOfOriginal = 3;
  constexpr uint64_t kNativeEvents = 20'000, kMostNativeFactor = 10;
  const Control& control = how.run.control;
  const auto try_nearby = [&](const Scenario& repro, bool is_original, size_t runs,
                              uint64_t events) {
    if (!of_programs)
      runs *= std::clamp<uint64_t>(kNativeEvents / (events + 1), 1, kMostNativeFactor);
    for (auto& settings :
         nearby_schedules(repro, of_programs && !is_original, out.missed_faults, runs)) {
      if (!out.conclusion.passed()) return;
      try_schedule(registry, repro, {is_original, std::move(settings)}, control, out);
    }
  };
  const uint64_t events =
      how.original ? try_schedule(registry, *how.original, {true}, control, out) : 0;
  try_nearby(out.run.scenario, false, kOfShrunk, out.run.result.events);
  if (how.original) try_nearby(*how.original, true, kOfOriginal, events);
}

}  // namespace

std::vector<uint32_t> warn_of_missed_faults(const RunOutcome& run) {
  std::vector<uint32_t> out;
  if (run.violation() != nullptr || run.result.events == 0) return out;
  for (const auto& [position, reason] : missed_faults(run.scenario, run.result)) {
    const Value* fault = run.scenario.tree.at_pointer("/faults/" + std::to_string(position));
    if (fault == nullptr) continue;
    report_warning("a fault was not injected as saved: " + reason + "\n" +
                   write_value_inline(*fault));
    out.push_back(position);
  }
  return out;
}

ReplayOutcome judge_fix(const Registry& registry, PreparedRun prepared, const Repro& saved,
                        const ReplayOptions& how) {
  RunOptions options = how.run;
  prepared.scenario.expect = {};
  options.verify = false;
  options.stop_at_violation = true;
  ReplayOutcome out{{}, {prepared.scenario, {}, Names(Groups(), {})}, saved};
  if (is_lost(saved)) out.run = replay_in_worker(registry, prepared, saved, options.control);
  out.in_worker = out.run.violation() != nullptr;
  if (!out.in_worker) out.run = run(registry, prepared, options);
  out.same_verdict = has_same_verdict(saved, out.run.result);
  excuse_shrunk_run(out.run);
  out.missed_faults = warn_of_missed_faults(out.run);
  set_conclusion(out, out.run.conclusion);
  // Another schedule of a run that crashed or hung its process could end this one.
  if (out.conclusion.passed() && saved.fingerprint && !is_lost(saved)) {
    try_other_schedules(registry, how, prepared.spec.group().runs_programs(), out);
  }
  return out;
}

}  // namespace ordain::api
