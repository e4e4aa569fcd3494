// Checks a fix with the saved schedule, the unshrunk repro and nearby schedules.
#include <algorithm>

#include "sim/explore/campaign/execute.h"
#include "sim/explore/campaign/lost_run.h"
#include "sim/explore/campaign/series.h"
#include "sim/explore/counterexample/record_steps.h"
#include "sim/scenario/in_vain.h"
#include "sim/scenario/inputs.h"
#include "sim/scenario/request/stated_bounds.h"
#include "sim/world/driver_node.h"
#include "tools/api/replay_nearby.h"
#include "tools/api/replay_steps.h"
#include "tools/api/run_steps.h"
#include "tools/files/warnings.h"

namespace ordain::api {
namespace {

// Correct code may complete too few of a shrunk run's operations for a check. Without faults, it
// must complete at least one.
bool may_lack_results(const RunOutcome& run) {
  const auto& operations = run.result.operations;
  const bool has_faults = !run.result.struck.empty() || !run.scenario.overrides.empty();
  return is_shrunk(run.scenario) &&
         (has_faults || operations.invoked == 0 || operations.ok + operations.failed > 0);
}

RunOutcome run_saved_schedule(const Registry& registry, const PreparedRun& prepared,
                              const RunOptions& options) {
  RunSummary summary;
  RunOutcome out = run_summarized(registry, prepared, options, summary);
  if (out.status != Status::undecided || !may_lack_results(out)) return out;
  Tally tally(out.scenario, Tally::Kind::shrunk);
  tally.add(std::move(summary));
  Conclusion excused = conclude(tally.finish());
  excused.summary = excused.passed() ? "no property is violated" : out.conclusion.summary;
  set_conclusion(out, std::move(excused));
  return out;
}

// A shrunk run may end while a deadline is open, so a lab's driver gets time to finish. Only a pass
// counts, because the rest of its script may need something that the shrinker has removed.
RunOutcome run_until_decided(const Registry& registry, PreparedRun prepared,
                             const RunOptions& options) {
  RunOutcome out = run_saved_schedule(registry, prepared, options);
  if (out.status != Status::undecided || !is_shrunk(out.scenario) ||
      !driver_node(out.scenario.nodes).valid())
    return out;
  prepared.spec.duration += seconds(600);
  RunOutcome longer = run_saved_schedule(registry, prepared, options);
  return longer.conclusion.passed() ? longer : out;
}

bool has_recurred(const ReplayOutcome& out) {
  if (out.trials.empty() || !out.trials.back().violation) return false;
  return out.trials.back().violation->property == out.repro.property;
}

void note_trial(FixTrial trial, const RunResult& result, ReplayOutcome& out) {
  for (const Violation& violation : result.violations) {
    trial.violation = violation;
    if (violation.property != out.repro.property) continue;
    out.same_verdict = has_same_verdict(out.repro, result);
    break;
  }
  out.trials.push_back(std::move(trial));
}

// Adds the schedules to the outcome, until one violates the saved property. Returns their events.
uint64_t try_schedules(const Registry& registry, Scenario repro, bool is_original,
                       const std::vector<std::vector<std::string>>& schedules,
                       const Control& control, Progress& progress, Evidence& tried,
                       ReplayOutcome& out) {
  if (has_recurred(out)) return 0;
  repro.expect = {};
  if (has_bounds(repro)) repro.tree = without_bounds(std::move(repro.tree));
  const bool is_guessed = !schedules.front().empty();
  Tally tally(repro, is_guessed ? Tally::Kind::guessed : Tally::Kind::single);
  const Tally alone(repro, is_original ? Tally::Kind::single : Tally::Kind::shrunk);
  RunSeries series{schedules.size()};
  series.make = [&](uint64_t i) {
    if (control.stopped()) throw Interrupted{};
    control.report(progress);
    ++progress.done;
    KnownInputs inputs(repro.tree);
    const Scenario changed = load_scenario(write_scenario(with_known_inputs(repro.tree)),
                                           repro.source, registry, schedules[i], &inputs);
    PreparedRun prepared = prepare(registry, changed);
    auto [result, summary] =
        execute(prepared.scenario, std::move(prepared.spec), {.stop = control.stop});
    const Verdict verdict = alone.is_failure(summary) ? result.verdict : Verdict::pass;
    note_trial(
        {is_original, schedules[i], verdict, {}, tally.is_failure(summary) ? result.undecided : ""},
        result, out);
    return SeriesRun{std::move(summary)};
  };
  series.is_done = [&] { return has_recurred(out); };
  repeat(series, tally);
  const ScenarioOutcome sum = tally.finish();
  tried.add(sum.evidence);
  const Conclusion found = conclude(sum);
  if (found.passed()) return sum.events;
  for (const VerdictReason& reason : found.reasons) add_reason(out, reason);
  if (!is_guessed && found.status() == Status::undecided) {  // also by a campaign's rule
    out.trials.back().verdict = Verdict::undecided;
    out.trials.back().undecided = found.reasons.front().text;
  }
  return sum.events;
}

bool lacks_success(const Evidence& tried, const ReplayOutcome& out) {
  return out.conclusion.passed() && tried.invoked > 0 && tried.ok == 0;
}

// A repro may end before correct code can answer, so the code gets a few easier runs.
void try_calm_schedules(const Registry& registry, const Control& control, Evidence& tried,
                        ReplayOutcome& out) {
  constexpr uint64_t kSeeds = 3;
  const Scenario& repro = out.run.scenario;
  Progress progress{"runs without faults", 0, kSeeds};
  for (uint64_t i = 0; i < kSeeds && lacks_success(tried, out); ++i) {
    std::vector<std::string> settings = calm_schedule(repro);
    settings.push_back("/seed=" + std::to_string(repro.seed + i));
    try_schedules(registry, repro, false, {settings}, control, progress, tried, out);
  }
}

// A change may hide the bug from the saved schedule even if all of its faults occur.
void try_other_schedules(const Registry& registry, const ReplayOptions& how, bool of_programs,
                         Evidence& tried, ReplayOutcome& out) {
  constexpr size_t kOfShrunk = 8, kOfOriginal = 3;
  constexpr uint64_t kNativeEvents = 20'000, kMostNativeFactor = 10;
  const Control& control = how.run.control;
  const auto nearby = [&](const Scenario& repro, bool is_original, size_t runs, uint64_t events) {
    if (!of_programs)
      runs *= std::clamp<uint64_t>(kNativeEvents / (events + 1), 1, kMostNativeFactor);
    return nearby_schedules(repro, of_programs && !is_original, out.missed_faults, runs);
  };
  if (how.on_saved_pass) how.on_saved_pass();
  const auto of_shrunk = nearby(out.run.scenario, false, kOfShrunk, out.run.result.events);
  std::vector<std::vector<std::string>> of_original(how.original ? 1 : 0);
  if (how.original) {  // the length of this run decides how many follow
    Progress first{"unshrunk run", 0, 0, "trying the unshrunk run"};
    const uint64_t events =
        try_schedules(registry, *how.original, true, of_original, control, first, tried, out);
    of_original = nearby(*how.original, true, kOfOriginal, events);
  }
  Progress progress{"similar runs", 0, of_shrunk.size() + of_original.size()};
  try_schedules(registry, out.run.scenario, false, of_shrunk, control, progress, tried, out);
  if (how.original)
    try_schedules(registry, *how.original, true, of_original, control, progress, tried, out);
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
  if (!out.in_worker) out.run = run_until_decided(registry, prepared, options);
  out.same_verdict = has_same_verdict(saved, out.run.result);
  out.missed_faults = warn_of_missed_faults(out.run);
  set_conclusion(out, out.run.conclusion);
  if (is_bound(saved.property, out.run.scenario.nodes)) return out;  // it fits only this schedule
  Evidence tried = out.conclusion.evidence;
  // Another schedule of a run that crashed or hung its process could end this one.
  if (out.conclusion.passed() && saved.fingerprint && !is_lost(saved)) {
    try_other_schedules(registry, how, prepared.spec.group().runs_programs(), tried, out);
  }
  if (!is_lost(saved)) try_calm_schedules(registry, options.control, tried, out);
  if (lacks_success(tried, out)) {
    std::string text = "no operation succeeded in any schedule that was tried";
    if (!how.original && is_shrunk(out.run.scenario))
      text += ", and the unshrunk repro (.original.json) is missing";
    add_reason(out, {VerdictRule::progress, text + ", so the fix is not confirmed"});
  }
  return out;
}

}  // namespace ordain::api
