// Checks a fix with the saved schedule, nearby schedules, the unshrunk run and a new search.
#include <algorithm>

#include "sim/base/text.h"
#include "sim/base/typed_number.h"
#include "sim/explore/campaign/execute.h"
#include "sim/explore/campaign/lost_run.h"
#include "sim/explore/campaign/series.h"
#include "sim/explore/counterexample/record_steps.h"
#include "sim/scenario/in_vain.h"
#include "sim/scenario/inputs.h"
#include "sim/scenario/lone_command.h"
#include "sim/scenario/repro_origin.h"
#include "sim/scenario/request/stated_bounds.h"
#include "sim/world/driver_node.h"
#include "tools/api/replay_nearby.h"
#include "tools/api/replay_steps.h"
#include "tools/api/run_steps.h"
#include "tools/files/write_repro.h"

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
  tally.add(summary);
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

// Adds the schedules to the outcome, until one violates a property.
void try_schedules(const Registry& registry, Scenario repro, bool is_original,
                   const std::vector<std::vector<std::string>>& schedules, const Control& control,
                   Progress& progress, Evidence& tried, ReplayOutcome& out) {
  if (out.status == Status::failed) return;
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
    out.trials.push_back({is_original,
                          schedules[i],
                          verdict,
                          {},
                          tally.is_failure(summary) ? result.undecided : ""});
    note_violation(result, out);
    return SeriesRun{std::move(summary)};
  };
  series.is_done = [&] { return out.trials.back().violation.has_value(); };
  repeat(series, tally);
  const ScenarioOutcome sum = tally.finish();
  tried.add(sum.evidence);
  const Conclusion found = conclude(sum);
  if (found.passed()) return;
  for (const VerdictReason& reason : found.reasons) add_reason(out, reason);
  if (!is_guessed && found.status() == Status::undecided) {  // also by a campaign's rule
    out.trials.back().verdict = Verdict::undecided;
    out.trials.back().undecided = found.reasons.front().text;
  }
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
  if (!lacks_success(tried, out)) return;
  add_reason(out, {VerdictRule::progress,
                   "no operation succeeded in any schedule that was tried, so the fix is not "
                   "confirmed"});
}

// A shrunk run names messages by their numbers and ends with its violation, so further messages
// shift it. No fix of the 50 repros in scenarios/regressions adds a tenth to their events.
// Without a search, the schedule is the only evidence, and must fit exactly.
bool has_other_events(const RunOutcome& run, bool has_search) {
  const Value* saved = run.scenario.tree.at_pointer("/repro/shrunk/events");
  const std::optional<uint64_t> events = saved != nullptr ? parse_count(saved->text) : std::nullopt;
  if (!has_search) return events != run.result.events;
  return events && !run.scenario.liveness.on && run.result.events > *events + *events / 10;
}

// Without the unshrunk run, only the saved schedule is known to lead to the bug, while it fits.
void require_fitting_schedule(bool has_search, ReplayOutcome& out) {
  std::string change;
  if (has_other_events(out.run, has_search)) change = "it has other events";
  if (is_lone_command(out.run.scenario)) change = "any edit shifts a command's calls";
  if (!out.missed_faults.empty()) change = faults_not_injected(out.run).begin()->second;
  if (change.empty() || !out.conclusion.passed()) return;
  add_reason(out, {VerdictRule::progress,
                   "the saved schedule passes, but no longer fits (" + change +
                       "), and this repro lacks its unshrunk run; put " +
                       original_of(out.run.scenario.source) +
                       " beside it, or find the failure again in the code without the fix"});
}

// A change may hide the bug from the saved schedule even if all of its faults occur.
void try_other_runs(const Registry& registry, const Scenario& given, const ReplayOptions& how,
                    Evidence& tried, ReplayOutcome& out) {
  const Control& control = how.run.control;
  const bool of_programs = registry.find(given.protocol)->runs_programs;
  // Outside a worker, another schedule of a run that crashed or hung could end this process.
  const bool is_safe = !is_lost(out.repro) && !is_bound(out.repro.property, given.nodes);
  if (how.on_saved_pass) how.on_saved_pass();
  if (of_programs && is_safe) {
    const auto nearby = nearby_schedules(out.run.scenario, out.missed_faults);
    Progress progress{"similar runs", 0, nearby.size()};
    try_schedules(registry, out.run.scenario, false, nearby, control, progress, tried, out);
  }
  if (out.status == Status::failed) return;
  std::optional<Scenario> unshrunk;
  if (std::optional<Value> tree = find_unshrunk(given.tree, given.source)) {
    unshrunk = load_like(registry, given, std::move(*tree));
    Progress progress{"unshrunk run", 0, 0, "trying the unshrunk run"};
    try_schedules(registry, *unshrunk, true, {std::vector<std::string>()}, control, progress, tried,
                  out);
  }
  if (is_safe) try_calm_schedules(registry, control, tried, out);
  if (!out.conclusion.passed()) return;
  const bool has_search =
      search_for_failure(registry, given, unshrunk ? *unshrunk : given, how, out);
  if (!unshrunk && is_shrunk(given)) require_fitting_schedule(has_search, out);
}

}  // namespace

std::map<uint32_t, std::string> faults_not_injected(const RunOutcome& run) {
  if (run.violation() != nullptr || run.result.events == 0) return {};
  std::map<uint32_t, std::string> out = missed_faults(run.scenario, run.result);
  std::erase_if(out, [&](const auto& fault) {
    return run.scenario.tree.at_pointer("/faults/" + std::to_string(fault.first)) == nullptr;
  });
  return out;
}

Scenario load_like(const Registry& registry, const Scenario& repro, Value tree) {
  try {
    return repro.load_alike ? repro.load_alike(std::move(tree), registry)
                            : read_scenario(std::move(tree), repro.source, registry);
  } catch (const InputError& error) {
    std::vector<Problem> problems = error.problems();
    for (Problem& problem : problems)
      problem.message =
          "the check of a fix needs the run as it was found, where " + problem.message;
    throw InputError(error.source(), std::move(problems));
  }
}

void note_violation(const RunResult& result, ReplayOutcome& out) {
  for (const Violation& violation : result.violations) {
    out.trials.back().violation = violation;
    if (violation.property != out.repro.property) continue;
    out.same_verdict = has_same_verdict(out.repro, result);
    break;
  }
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
  for (const auto& fault : faults_not_injected(out.run)) out.missed_faults.push_back(fault.first);
  set_conclusion(out, out.run.conclusion);
  const bool is_of_bound = is_bound(saved.property, out.run.scenario.nodes);
  // A lab states its bounds for single seeds.
  if (is_of_bound && prepared.scenario.repro()->find("search") == nullptr) return out;
  Evidence tried = out.conclusion.evidence;
  if (out.conclusion.passed() && saved.fingerprint) {
    try_other_runs(registry, prepared.scenario, how, tried, out);
  } else if (!is_lost(saved)) {
    try_calm_schedules(registry, options.control, tried, out);
  }
  return out;
}

}  // namespace ordain::api
