#include "sim/explore/shrink/shrink.h"

#include <algorithm>

#include "sim/base/interrupted.h"
#include "sim/base/strings.h"
#include "sim/base/text.h"
#include "sim/core/node_error.h"
#include "sim/explore/campaign/lost_run.h"
#include "sim/explore/repeated_runs.h"
#include "sim/explore/shrink/budget.h"
#include "sim/explore/shrink/coarse_stage.h"
#include "sim/explore/shrink/decisive_fault.h"
#include "sim/explore/shrink/explain.h"
#include "sim/explore/shrink/milder_faults.h"
#include "sim/explore/shrink/passes.h"
#include "sim/explore/shrink/schedules.h"
#include "sim/explore/shrink/short_wait.h"
#include "sim/explore/shrink/shrunk_repro.h"
#include "sim/explore/shrink/step_stage.h"
#include "sim/explore/shrink/tree.h"
#include "sim/explore/shrink/witnesses.h"
#include "sim/explore/steps/quiet_scenario.h"
#include "sim/platform/run_ahead.h"
#include "sim/run/undecided_label.h"
#include "sim/scenario/faults/byzantine_text.h"
#include "sim/scenario/prepared_run.h"
#include "sim/scenario/repro.h"
#include "sim/scenario/request/stated_bounds.h"
#include "sim/story/story.h"

namespace ordain {
namespace {

using namespace shrinking;

constexpr uint64_t kReplaysForStalls = 40;

std::string what(const Violation& violation) {
  return violation.property + ", fingerprint " + hex64(violation.fingerprint);
}

// What is to recur: what was saved, or else what the run itself ends with.
const Violation* violation_of(const Scenario& failing, const RunResult& found, ShrinkOutcome& out) {
  const Violation* wanted = found.violations.empty() ? nullptr : &found.violations.front();
  if (failing.repro() != nullptr) {
    const Repro repro = read_repro(failing);
    if (repro.fingerprint) {
      wanted = recurrence(repro, found);
    } else if (failing.expect.verdict != Verdict::undecided) {
      out.found = "it was saved as a passing run";
      return nullptr;
    } else if (found.verdict != Verdict::undecided) {
      wanted = nullptr;
    }
  }
  if (wanted != nullptr) return wanted;
  if (found.verdict == Verdict::undecided) {
    out.found = (found.violations.empty() ? "the run is undecided, and a smaller one would not "
                                            "explain this reason: "
                                          : "the run is undecided: ") +
                found.undecided;
    return nullptr;
  }
  out.found = found.violations.empty() ? "no property is violated"
                                       : "violates " + what(found.violations.front());
  return nullptr;
}

// A fault that waits for the nth fact needs all the operations before it. The faults of a smaller
// run may no longer be chained, and can then be listed with their times.
void list_waiting_faults(const Scenario& failing, const Registry& registry, const Wanted& wanted,
                         shrinking::Search& search) {
  constexpr uint64_t kReplaysOfAPass = 16;
  const auto waits = [](const Value& fault) { return fault.find("when") != nullptr; };
  for (const auto pass : {&drop_faults, &earlier_facts}) {
    const std::vector<Value>& faults = shrinking::faults_of(search.best());
    if (wanted.is_late || std::none_of(faults.begin(), faults.end(), waits)) return;
    search.begin_pass("list faults", 4, kReplaysOfAPass);
    pass(search);
    if (search.exhausted()) return;
    const Scenario best = read_scenario(search.best(), failing.source, registry);
    const RunResult found = search.replay({});
    const Timing timing = timing_of(prepare_run(best, registry).spec, !found.core.empty());
    if (timing == Timing::deadline) return;
    const ExplicitRun listed = explicit_run(best, registry, wanted, found, false);
    if (listed.trial.ending != Ending::same || listed.trial.struck > search.trial().struck)
      continue;
    search.restart(guarded_judge(failing, listed.tree, registry, wanted, timing), listed.tree,
                   listed.trial);
  }
}

// Programs get steps removed only with the replays that the passes leave. Such a replay moves all
// later times, so it gains little from the step cache.
std::optional<StepStage::Result> remove_steps_of_programs(StepStage& stage,
                                                          shrinking::Search& search) {
  constexpr uint64_t kFewestReplays = 30, kReplaysToConfirm = 4, kLongResult = 25, kFewFaults = 2;
  const uint64_t replays = search.affordable_replays() / 2;
  if (!stage.applies() || replays < kFewestReplays ||
      stage.count_steps(search.best(), search.trial()) <= kLongResult) {
    return std::nullopt;
  }
  search.begin_pass("drop operations", 1);
  drop_unused_operations(search);
  std::optional<StepStage::Result> stepped =
      stage.shrink(search.best(), search, replays - kReplaysToConfirm);
  search.charge(stage.limited_replays());
  // One partition explains more than the many losses that may replace it.
  const uint64_t most_faults = std::max(search.trial().size.faults, kFewFaults);
  if (stepped && stepped->trial.size.faults > most_faults) stepped.reset();
  return stepped;
}

// A list of steps that stays long is a local minimum, and another run often ends much lower. The
// passes over single faults and settings are slow, so they run only if all that fails.
std::optional<StepStage::Result> shrink_native(CoarseStage coarse, StepStage& stage,
                                               shrinking::Search& search, ShrinkOutcome& out) {
  constexpr uint64_t kLongResult = 100;
  constexpr uint64_t kWorthAnotherRun[] = {30, 36, 40, 40, 60};  // steps, after each attempt
  std::optional<StepStage::Result> best;
  const auto steps = [&] { return best ? best->trial.size.steps : ~uint64_t{0}; };
  const auto shrink_steps_of = [&](const Value& tree) {
    if (!stage.applies()) return;
    std::optional<StepStage::Result> other = stage.shrink(tree, search);
    if (other && other->trial.size.steps < steps()) best = std::move(other);
  };
  shrink_steps_of(coarse.next_run().value_or(search.best()));
  for (const uint64_t enough : kWorthAnotherRun) {
    if (!stage.applies() || steps() <= enough) break;
    const std::optional<Value> tree = coarse.next_run();
    if (tree) {
      shrink_steps_of(*tree);
    } else if (best && !best->in_budget) {
      shrink_steps_of(Value(best->tree));
    }
  }
  if (steps() <= kLongResult) return best;
  const uint64_t before = search.improvements();
  out.minimal = run_schedule(Schedule::protocol, search);
  if (search.improvements() > before) shrink_steps_of(search.best());
  return best;
}

// The search's best becomes the shrunk story. The whole one may offer the steps a shorter way.
std::optional<StepStage::Result> shrink_story(const Wanted& wanted, StepStage& stage,
                                              shrinking::Search& search, ShrinkOutcome& out) {
  constexpr uint64_t kShortResult = 12;
  const Value whole = search.best();
  out.minimal = run_schedule(Schedule::story, search);
  if (wanted.of_programs) return remove_steps_of_programs(stage, search);
  if (!stage.applies()) return std::nullopt;
  std::optional<StepStage::Result> best = stage.shrink(search.best(), search);
  if (search.improvements() == 0 || (best && best->trial.size.steps <= kShortResult)) return best;
  std::optional<StepStage::Result> other = stage.shrink(whole, search);
  return !best || (other && other->trial.size.steps < best->trial.size.steps) ? other : best;
}

// Returns the result of shrinking by steps, unless the search's best is at least as small.
std::optional<StepStage::Result> keep_smaller(std::optional<StepStage::Result> stepped,
                                              const StepStage& stage, shrinking::Search& search,
                                              ShrinkOutcome& out) {
  // The envelope has checked the run up to its violation only. Fixed code would run on from there.
  if (!search.trial().in_liveness && search.best().find("events") == nullptr) {
    search.insist(ending_after(search.best(), search.trial().violation.time));
  }
  out.shrunk = search.trial().size;
  out.shrunk.steps = stage.count_steps(search.best(), search.trial());
  out.in_budget = !search.cut_short();
  if (!stepped) return stepped;
  const StorySize& size = stepped->trial.size;
  // A longer list of steps says nothing about the search's best.
  if (size.steps > out.shrunk.steps) return std::nullopt;
  out.in_budget = stepped->in_budget;
  out.minimal = stepped->minimal;
  const bool may_have_idle_lies = !find_byzantine_fault(search.best()).empty();
  if (size.steps == out.shrunk.steps && size.nodes >= out.shrunk.nodes && !may_have_idle_lies)
    return std::nullopt;
  out.shrunk = size;
  return stepped;
}

// Ends a search with the mildest faults. `out.shrunk.steps` is 0 if they have changed the run.
void soften_best(const Registry& registry, const Wanted& wanted, shrinking::Search& search,
                 OriginalLoss& loss, ShrinkOutcome& out) {
  const auto lacks_call = [&] {
    return loss.decisive_call && !has_call_like(*loss.decisive_call, search.trial());
  };
  loss.is_call_replaced = lacks_call();
  const Digest128 harshest = search.trial().digest;
  out.minimal = out.minimal && wanted.kept_faults.empty();
  out.steps.needs = find_milder_faults(registry, wanted, out.minimal, search);
  if (search.trial().digest != harshest) out.shrunk = search.trial().size;
  // A milder fault that needs no crash point has not replaced the call by another.
  if (!search.trial().crash_points.empty()) loss.is_call_replaced = lacks_call();
}

void describe_best(const Scenario& failing, const Registry& registry, const OriginalLoss& loss,
                   shrinking::Search& search, ShrinkOutcome& out) {
  out.violation = search.trial().violation;
  Explanation explanation = explain(search, registry);
  out.story = join(explanation.lines, "\n") + "\n";
  out.mermaid = explanation.mermaid;
  explanation.steps.needs = out.steps.needs;
  out.steps = explanation.steps;
  if (out.steps.needs && out.shrunk.steps == 0) out.shrunk.steps = out.steps.count;
  const RunResult result = search.replay({.record_history = !loss.update.empty()});
  if (loss.decisive_call || has_program_clients(failing, registry))
    out.steps.original_loss = loss.difference_from(missing_update(out.violation, result));
  out.scenario = shrunk_repro(failing, search.best(), result, registry, out, explanation);
}

// An interrupt stops programs at once, so no replay can describe the best run.
void keep_best_so_far(const Scenario& failing, const Registry& registry,
                      const shrinking::Search& search, ShrinkOutcome& out) {
  out.violation = search.trial().violation;
  out.shrunk = search.trial().size;
  out.replays = search.replays();
  out.in_budget = out.minimal = out.by_steps = false;
  out.steps = {};
  RunResult result;
  result.seed = read_scenario(search.best(), failing.source, registry).seed;
  result.digest = search.trial().digest;
  if (is_undecided_label(out.violation)) {
    result.verdict = Verdict::undecided;
  } else {
    result.violations = {out.violation};
  }
  out.scenario = shrunk_repro(failing, search.best(), result, registry, out, {});
}

void add_counts(const shrinking::Search& search, ShrinkOutcome& out) {
  out.replays += search.replays();
  out.slips += search.slips();
  out.slipped.assign(search.slipped().begin(), search.slipped().end());
}

// If the result of the short wait recovers in the full one, the search starts again with that.
void minimise_cluster(const Scenario& failing, const Registry& registry, const Wanted& wanted,
                      Timing timing, shrinking::Search& search, OriginalLoss loss,
                      ShrinkOutcome& out) {
  const auto run_all_passes = [&](const Wanted& goal, shrinking::Search& part) {
    out.minimal = run_schedule(Schedule::servers, part,
                               {.other_failure = other_failures(failing, registry, goal, part),
                                .decisive_call = &loss.decisive_call});
    out.in_budget = !part.cut_short();
    add_counts(part, out);
    soften_best(registry, goal, part, loss, out);
  };
  bool is_confirmed = false;
  if (const std::optional<ShortWait> brief = find_short_wait(registry, wanted, search)) {
    shrinking::Search part = search.with_judge(
        guarded_judge(failing, search.best(), registry, brief->wanted, timing), brief->trial);
    run_all_passes(brief->wanted, part);
    const Judge judge = judge_of(registry, wanted);
    const shrinking::Trial full = judge.try_out(part.best(), UINT64_MAX);
    is_confirmed = full.ending == Ending::same;
    if (is_confirmed) {
      search.restart(judge, part.best(), full);
      search.take_counts_of(part);
    } else {
      const uint64_t wasted = out.replays - search.replays();
      search.charge(wasted);
      search.exempt(wasted);
      out.replays = 0;  // this search now counts them
    }
  }
  if (!is_confirmed) run_all_passes(wanted, search);
  out.shrunk = search.trial().size;
  describe_best(failing, registry, loss, search, out);
}

// Returns whether the best run misses a deadline because of a repeating cycle (repeating_turn.h).
bool is_late_storm(const Scenario& failing, const Registry& registry,
                   const shrinking::Search& search) {
  const Violation& violation = search.trial().violation;
  if (violation.kind != ViolationKind::safety ||
      !stepwise::timed_properties(failing, registry).contains(violation.property))
    return false;
  const Scenario best = read_scenario(search.best(), failing.source, registry);
  return !with_witnesses(prepare_run(best, registry).spec, best.seed, violation).cycle.empty();
}

void minimise(const Scenario& failing, const Registry& registry, const Wanted& wanted,
              const ShrinkOptions& options, StepStage& stage, shrinking::Search& search,
              OriginalLoss loss, ShrinkOutcome& out) {
  std::optional<StepStage::Result> stepped;
  out.original.steps = stage.count_steps(search.best(), search.trial());
  if (has_programs(failing, registry) && failing.groups.back().plan.story_clients == 0) {
    const ProgramAids aids{
        other_failures(failing, registry, wanted, search), &loss.decisive_call,
        [&](const Value& tree, const shrinking::Trial& trial) {
          return stage.count_steps(tree, trial);
        },
        [&](shrinking::Search& same) { list_waiting_faults(failing, registry, wanted, same); }};
    out.minimal = run_schedule(Schedule::programs, search, aids);
    stepped = remove_steps_of_programs(stage, search);
  } else if (failing.story) {
    stepped = shrink_story(wanted, stage, search, out);
  } else if (is_late_storm(failing, registry, search)) {
    out.minimal = run_schedule(Schedule::protocol, search);
  } else {
    stepped = shrink_native({failing, registry, wanted, options, search}, stage, search, out);
  }
  ShrinkOutcome of_entries = out;
  const uint64_t fewest_steps = stepped ? stepped->trial.size.steps : UINT64_MAX;
  stepped = keep_smaller(std::move(stepped), stage, search, out);
  // The passes remove no single step. For programs, the word refers to faults and operations.
  const bool may_be_minimal = wanted.of_programs || fewest_steps <= out.shrunk.steps;
  of_entries.minimal &= wanted.of_programs;
  add_counts(search, out);
  out.steps_replayed = stage.work();
  out.by_steps = stepped.has_value();
  const auto finish = [&](shrinking::Search& last) {
    soften_best(registry, wanted, last, loss, out);
    out.minimal &= may_be_minimal;
    describe_best(failing, registry, loss, last, out);
  };
  if (!stepped) return finish(search);
  if (failing.story && known_origin(failing, "original") == nullptr) {
    keep_smaller(std::nullopt, stage, search, of_entries);
    describe_best(failing, registry, loss, search, of_entries);
    out.shrunk_story = std::move(of_entries.scenario);
  }
  shrinking::Search last(judge_of(registry, wanted), std::move(stepped->tree),
                         std::move(stepped->trial), options);
  if (wanted.is_goal && !wanted.of_programs && !failing.story) {
    out.minimal &= run_schedule(Schedule::after_steps, last);
    out.shrunk = last.trial().size;
    out.shrunk.steps = stage.count_steps(last.best());
  }
  finish(last);
}

void set_default_budget(shrinking::Search& search, const Value& first, const Wanted& wanted,
                        const ShrinkOptions& options) {
  if (options.max_replays) return;
  if (wanted.of_programs) {
    search.limit_work(kProgramWork,
                      kClusterReplays + (has_stalls(first) ? kReplaysForStalls : 0) +
                          (may_have_decisive_call(search) ? kReplaysForDecisiveFault : 0));
  } else if (options.time == kNoShrinkTimeLimit) {
    search.share_work(kProtocolWork);
  }
}

ShrinkOutcome shrink_drawn(const Scenario& failing, const Registry& registry,
                           const ShrinkOptions& options) {
  ShrinkOutcome out;
  if (failing.repro() != nullptr && is_lost(read_repro(failing))) {
    out.found = "this run crashes or hangs the simulator process";
    return out;
  }
  const RunSpec spec = prepare_run(failing, registry).spec;
  const RunResult found = with_undecided_label(
      run(spec, failing.seed, {.record_history = has_programs(failing, registry)}));
  const Violation* violation = violation_of(failing, found, out);
  if (violation == nullptr) return out;
  if (violation->property == kNoHang) {  // each candidate would take seconds
    out.violation = *violation;
    out.found = "a handler of this run hangs";
    return out;
  }
  // In a smaller run, correct code may miss a bound, and broken code may keep it.
  if (is_bound(violation->property, failing.nodes)) {
    out.violation = *violation;
    out.found = "the violation of " + violation->property + " concerns the whole run";
    return out;
  }
  const auto shrink_instead = [&](Value tree) {
    Scenario other = read_scenario(std::move(tree), failing.source, registry);
    other.seed = failing.seed;
    return shrink_drawn(other, registry, options);
  };
  if (has_bounds(failing)) return shrink_instead(without_bounds(failing.tree));
  const Wanted wanted = wanted_from(failing, registry, found, *violation);
  const Timing timing = timing_of(spec, !found.core.empty());
  ExplicitRun start =
      explicit_run(failing, registry, wanted, found, timing == Timing::deadline || wanted.is_late);
  // Candidates have no "expect", so a violation that the run has continued past would end them.
  const Violation& first_violated = start.trial.violation;
  if (start.trial.ending == Ending::other && !failing.expect.violates.empty() &&
      first_violated.property != violation->property &&
      is_listed(first_violated.property, failing.groups[first_violated.group].properties)) {
    Value tree = failing.tree;
    exclude_properties(tree, {first_violated.property});
    return shrink_instead(std::move(tree));
  }
  if (start.trial.ending != Ending::same) {
    out.found = "the run differs when it is saved as a scenario of this engine version";
    return out;
  }
  out.recurs = true;
  out.original_digest = found.digest;
  out.original = size_of(found, static_cast<uint32_t>(failing.nodes.servers().size()));
  StepStage stage(failing, registry, wanted, options);
  const Value first = start.tree;
  ShrinkOptions of_passes = options;  // they leave time for the steps
  if (stage.applies() && !wanted.of_programs) of_passes.time = options.time / 2;
  shrinking::Search search(guarded_judge(failing, first, registry, wanted, timing),
                           std::move(start.tree), std::move(start.trial), of_passes, start.replays);
  set_default_budget(search, first, wanted, options);
  const OriginalLoss loss{missing_update(*violation, found)};
  try {
    if (has_program_clients(failing, registry)) {
      minimise_cluster(failing, registry, wanted, timing, search, loss, out);
    } else {
      minimise(failing, registry, wanted, options, stage, search, loss, out);
    }
  } catch (const Interrupted&) {
    if (search.improvements() == 0) throw;
    keep_best_so_far(failing, registry, search, out);
  }
  return out;
}

// Most outputs of the shrunk run came from the step cache, so cold processes must confirm them.
ShrinkOutcome shrink_and_verify(const Scenario& failing, const Registry& registry,
                                const ShrinkOptions& options) {
  ShrinkOutcome out = shrink_drawn(failing, registry, options);
  if (out.steps.empty()) return out;
  const Scenario shrunk = read_scenario(out.scenario, failing.source, registry);
  try {
    const std::optional<Divergence> found = verify(prepare_run(shrunk, registry).spec, shrunk.seed);
    if (found) throw NondeterminismError(found->what);
  } catch (const Interrupted&) {
    out.in_budget = false;
  }
  return out;
}

ShrinkOutcome shrink_prepared(const Scenario& failing, const Registry& registry,
                              const ShrinkOptions& options) {
  const Scenario drawn = with_kept_faults_listed(failing);
  if (!has_programs(failing, registry)) {
    if (failing.repro() != nullptr && is_lost(read_repro(failing).property))
      platform::expect_handler_crashes();
    const platform::RunAheadScope scope;
    ShrinkOptions own = options;
    own.stop = [&] { return platform::asks_to_stop(options.stop); };
    return shrink_drawn(drawn, registry, own);
  }
  ShrinkOptions limits = options;
  limits.jobs = 1;  // the candidates of several jobs would fork from threads
  const RepeatedRuns repeated;
  try {
    return shrink_and_verify(drawn, registry, limits);
  } catch (const NondeterminismError&) {
    if (!RepeatedRuns::abandon_cache()) throw;
  }
  // The program is not deterministic, or a copy of it was inexact.
  if (const std::optional<Divergence> found =
          verify(prepare_run(drawn, registry).spec, drawn.seed)) {
    throw NondeterminismError(found->what);
  }
  return shrink_and_verify(drawn, registry, limits);
}

}  // namespace

ShrinkOutcome shrink(const Scenario& failing, const Registry& registry,
                     const ShrinkOptions& options) {
  const Scenario prepared = prepare_run(failing, registry).scenario;
  ShrinkOutcome out = shrink_prepared(prepared, registry, options);
  shrinking::keep_first_run(prepared, out);
  return out;
}

}  // namespace ordain
