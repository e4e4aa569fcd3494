#include "sim/explore/campaign/run_one.h"

#include <optional>

#include "sim/base/quirks/stories.h"
#include "sim/base/rng.h"
#include "sim/check/lin/deferred_check.h"
#include "sim/explore/campaign/execute.h"
#include "sim/explore/campaign/guided_run.h"
#include "sim/explore/campaign/lost_run.h"
#include "sim/explore/campaign/seed_token.h"
#include "sim/run/verify.h"
#include "sim/scenario/repro.h"
#include "sim/scenario/swarm/story_swarm.h"

namespace ordain {
namespace {

constexpr const char* kOtherDigest = "a second run had a different digest";

// Stands for the digest of a run that has none: its length, its history and its violations.
uint64_t outline_of(const RunResult& result) {
  uint64_t out = mix64(mix64(result.history_hash + result.events) +
                       static_cast<uint64_t>(result.virtual_time.ns));
  for (const Violation& violation : result.violations) out = mix64(out + violation.fingerprint);
  return out;
}

// Returns whether the run of `spec` equals the first one. If that has no digest, it gets the digest
// of a repetition, which must then repeat too.
bool is_repeated(const RunSpec& spec, const RunResult& first, RunSummary& summary) {
  if (summary.digest == Digest128{}) {
    const RunResult second = run(spec, summary.seed());
    summary.digest = second.digest;
    if (outline_of(second) != outline_of(first)) return false;
  }
  return run(spec, summary.seed()).digest == summary.digest;
}

// The same run without the strategy: same digest, or where the two come apart.
void verify_run(const GuidedRun& guided, const RunOrder& order, const RunResult& first,
                RunSummary& summary) {
  // The strategy may have changed the drawn scenario's clients, but never those of a story.
  const Scenario& scenario = order.scenario.story ? order.scenario : guided.scenario();
  RunSpec spec = prepare_run(scenario, order.registry, guided.seed()).spec;
  if (guided.aims() != nullptr) guided.aims()->change(spec);
  spec.overrides = overrides_with(spec, summary.answered);
  // Copies of one started program agree even if two starts of it do not.
  const bool has_programs = spec.group().runs_programs();
  // Real time decides how much a program logs before it reaches a limit of the runner.
  const bool may_differ = has_programs && summary.verdict == Verdict::undecided;
  const bool compares_starts = has_programs && (!may_differ || order.always_verifies);
  const bool same =
      may_differ || (has_programs && order.always_verifies) || is_repeated(spec, first, summary);
  const std::optional<Divergence> divergence =
      same && !compares_starts ? std::nullopt : verify(spec, summary.seed());
  summary.verified = same && !divergence;
  if (summary.verified) return;
  summary.divergence = divergence ? divergence->text() : kOtherDigest;
}

SeedToken token_of(const RunOrder& order, const GuidedRun& guided) {
  return {order.seed, scenario_mark(order.scenario), order.entry, guided.tape()};
}

// A program's run costs much more than its check, and an observer must see only one run.
bool may_defer_check(const RunOrder& order) {
  return check::lin::DeferredCheck::is_allowed && order.watch == nullptr &&
         !order.registry.find(order.scenario.protocol)->runs_programs;
}

bool is_due_for_verifying(const RunOrder& order) {
  return order.always_verifies || order.index % kVerifyEach == kVerifyEach - 1;
}

bool needs_choices(const RunOrder& order, const RunSummary& summary) {
  return summary.verdict != Verdict::pass || is_due_for_verifying(order);
}

// Returns the summary of a trial run (echoes.h) that passed, and need not be repeated.
std::optional<RunSummary> passed_trial(GuidedRun& trial, const RunOrder& order) {
  if (order.watch != nullptr) return std::nullopt;
  std::optional<check::lin::DeferredCheck> deferred;
  if (may_defer_check(order)) deferred.emplace();
  trial.omit_digest();
  RunSummary out = trial.run({}).summary;
  if (needs_choices(order, out) || (deferred && !deferred->is_confirmed())) return std::nullopt;
  return out;
}

struct Attempt {
  uint64_t outline = 0;
  // Is verified if it has to be. It is missing if the check of the history was deferred and has not
  // passed, and the run must then be repeated.
  std::optional<RunSummary> summary{};
};

Attempt attempt_run(GuidedRun& guided, const RunOrder& order, bool defers_check) {
  std::vector<std::pair<Site, uint64_t>> answered;
  const Guide::Note note = [&](const Site& site, uint64_t value) {
    answered.emplace_back(site, value);
  };
  // A strategy that answers for each message repeats the few runs whose answers are needed. One
  // that aims gives few answers, and a second beginning would replace its aims.
  const bool repeats = order.strategy.answers_after_start() && guided.aims() == nullptr;
  const RunWatch watch = order.watch != nullptr ? *order.watch : RunWatch{};
  std::optional<check::lin::DeferredCheck> deferred;
  if (defers_check) deferred.emplace();
  // Most runs pass, and then nobody reads their digests. The others get them from verify_run().
  if (defers_check && order.verifies_violation && !is_due_for_verifying(order))
    guided.omit_digest();
  JudgedRun judged = guided.run(repeats ? Guide::Note{} : note, {}, watch);
  const uint64_t outline = outline_of(judged.result);
  if (deferred && !deferred->is_confirmed()) return {outline};
  deferred.reset();
  RunSummary summary = std::move(judged.summary);
  if (!needs_choices(order, summary)) return {outline, std::move(summary)};
  const bool failed = summary.verdict != Verdict::pass;
  if (repeats) GuidedRun(order).run(note);  // the same beginning gives the same answers
  for (const auto& [site, value] : answered) summary.answered[site] = value;
  if (AimedFaults* aims = guided.aims()) aims->keep_fired(judged.result);
  summary.settings = guided.settings();
  if (order.always_verifies || order.verifies_violation || summary.violations.empty())
    verify_run(guided, order, judged.result, summary);
  // Under a plain seed, `run` would inject the named faults (story_swarm.h).
  const bool omits_faults =
      guided.scenario().leaves_out_swarm && !order.scenario.requested.rows.empty();
  if (order.entry != nullptr && (summary.has_choices() || order.needs_token || omits_faults) &&
      (failed || !summary.verified)) {
    summary.token = token_of(order, guided).text();
    if (!summary.divergence.empty()) summary.divergence += " (--seed " + summary.token + ")";
  }
  if (!failed) {
    summary.answered.clear();
    summary.settings.clear();
  }
  return {outline, std::move(summary)};
}

}  // namespace

RunSummary run_one(const RunOrder& order) {
  GuidedRun guided(order);
  if (guided.is_trial()) {
    if (std::optional<RunSummary> passed = passed_trial(guided, order)) return std::move(*passed);
    RunOrder verified = order;  // or a nondeterministic failure of the trial would be lost
    verified.always_verifies = true;
    GuidedRun repetition(verified, chosen_echoes(order, order.watch ? *order.watch : RunWatch{}));
    return attempt_run(repetition, verified, false).summary.value();
  }
  Attempt first = attempt_run(guided, order, may_defer_check(order));
  if (first.summary) return std::move(*first.summary);
  GuidedRun repetition(order);
  Attempt second = attempt_run(repetition, order, false);
  RunSummary out = std::move(second.summary).value();
  // Only a violation ends a run earlier. Otherwise a nondeterministic failure would be lost.
  if (out.violations.empty() && second.outline != first.outline && out.divergence.empty()) {
    out.verified = false;
    out.divergence = kOtherDigest;
  }
  return out;
}

std::string token_of_run(const RunOrder& order, const std::optional<WorkerLimits>& limits) {
  SeedToken token = token_of(order, GuidedRun(order));
  token.limits = limits;
  return token.text();
}

uint64_t seed_of_run(const RunOrder& order) { return GuidedRun(order).seed(); }

std::vector<std::string> settings_of_run(const RunOrder& order) {
  return GuidedRun(order).settings();
}

Value make_campaign_repro(const Scenario& original, const Registry& registry,
                          const RunSummary& summary, uint64_t fingerprint,
                          const WorkerLimits& limits) {
  Scenario as_run = original;
  if (EngineRules::of_engine(summary.engine).has(quirk::expectations_judge_swarms))
    make_workload(as_run, registry);  // so that every seed keeps the swarm
  const PreparedRun prepared = prepare_run(as_run, registry, summary.seed());
  const Scenario& scenario = prepared.scenario;
  Value tree = make_repro(scenario, result_of(summary), fingerprint);
  write_choices(tree, prepared, registry, summary);
  Value& repro = *tree.find("repro");
  if (!summary.engine.empty()) repro.set("engine", Value::string(summary.engine));
  if (!is_lost(summary)) return tree;
  repro.erase("digest");
  repro.set("limits", Value::object()
                          .with("time", Value::string(format_duration(limits.time)))
                          .with("memory_mb", Value::number(std::to_string(limits.memory >> 20))));
  tree.set("expect", Value::object().with("verdict", Value::string("violation")));
  return tree;
}

}  // namespace ordain
