#include <ordain/replay.h>

#include <set>

#include "sim/check/conclusion/rules.h"
#include "sim/explore/campaign/lost_run.h"
#include "sim/run/engine_version.h"
#include "sim/scenario/unreached_stall.h"
#include "tools/api/drive.h"
#include "tools/api/run_steps.h"
#include "tools/files/program_files.h"
#include "tools/files/warnings.h"

namespace ordain::api {
namespace {

bool has_same_verdict(const Repro& repro, const RunResult& result) {
  return repro.fingerprint ? recurrence(repro, result) != nullptr : result.violations.empty();
}

RunOutcome replay_in_worker(const Registry& registry, const PreparedRun& prepared,
                            const Repro& repro, const Control& control) {
  RunOutcome out{prepared.scenario, {}, Names(make_cast(prepared.spec))};
  out.result.seed = prepared.scenario.seed;
  const auto stopped = [&] { return control.stopped(); };
  if (auto again = replay_lost(prepared.scenario, registry, repro, stopped)) {
    out.result.verdict = Verdict::violation;
    out.result.violations = {*again};
  }
  if (control.stopped()) throw Interrupted{};
  set_conclusion(out, conclude(out.scenario, out.result));
  return out;
}

// An older repro's run stops at its first violation, as it did when it was saved, unless the first
// violation is now another one.
RunOptions replay_options(const ReplayOptions& options, const PreparedRun& prepared,
                          const Repro& repro, bool lenient) {
  RunOptions out = options.run;
  out.verify = false;
  out.stop_at_violation = !lenient;
  if (lenient && options.mode == ReplayMode::automatic) {
    DriveOptions trial;
    trial.stop = out.control.stop;
    out.stop_at_violation =
        has_same_verdict(repro, drive(prepared.spec, prepared.scenario.seed, trial));
  }
  return out;
}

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

// A run without its stall may pass although the race remains.
void warn_of_missed_stall(const RunOutcome& run) {
  std::set<uint32_t> injected;
  for (const StruckFault& fault : run.result.struck) injected.insert(fault.id.rule);
  for (uint32_t i = 0; i < run.scenario.faults.size() && run.violation() == nullptr; ++i) {
    const FaultRule& rule = run.scenario.faults[i];
    const faults::Stall* stall = rule.action.stall();
    if (stall == nullptr || stall->site.empty() ||
        injected.contains(rule.id == kByPlace ? i : rule.id))
      continue;
    return report_warning("a stall did not occur: " + unreached_stall_text(stall->site));
  }
}

ReplayOutcome judge_fix(const Registry& registry, PreparedRun prepared, const Repro& saved,
                        RunOptions options) {
  prepared.scenario.expect = {};
  options.verify = false;
  options.stop_at_violation = true;
  ReplayOutcome out{{}, {prepared.scenario, {}, Names(Groups(), {})}, saved};
  if (is_lost(saved)) out.run = replay_in_worker(registry, prepared, saved, options.control);
  out.in_worker = out.run.violation() != nullptr;
  if (!out.in_worker) out.run = run(registry, prepared, options);
  out.same_verdict = has_same_verdict(saved, out.run.result);
  excuse_shrunk_run(out.run);
  warn_of_missed_stall(out.run);
  set_conclusion(out, out.run.conclusion);
  return out;
}

void warn_of_processor(const std::string& saved, ReplayMode mode) {
  report_warning("this run was saved on " + saved + ", and this machine is " + own_processor() +
                 ". The program makes other system calls here, so expect another digest. A "
                 "failure that depends on threads, random numbers or exact timing may not recur; " +
                 (mode == ReplayMode::expect_pass
                      ? "check that the program fails here without the fix"
                      : "then replay it on " + saved + ", or search again here"));
}

}  // namespace

bool needs_worker(const Scenario& repro) { return is_lost(read_repro(repro)); }

ReplayOutcome replay(const Registry& registry, const Scenario& repro,
                     const ReplayOptions& options) {
  const PreparedRun prepared = prepare(registry, repro);
  const Repro saved = read_repro(prepared.scenario);
  const std::string processor = other_processor(registry, prepared.scenario);
  if (!processor.empty()) warn_of_processor(processor, options.mode);
  const bool has_other_digest = saved.engine != kEngineVersion || !processor.empty();
  if (options.mode == ReplayMode::expect_pass)
    return judge_fix(registry, prepared, saved, options.run);
  const bool lenient = options.mode == ReplayMode::automatic ? has_other_digest
                                                             : options.mode == ReplayMode::lenient;
  const bool in_worker = is_lost(saved);
  ReplayOutcome out{
      {},
      in_worker ? replay_in_worker(registry, prepared, saved, options.run.control)
                : run(registry, prepared, replay_options(options, prepared, saved, lenient)),
      saved,
      lenient,
      false,
      in_worker};
  out.same_verdict = has_same_verdict(saved, out.run.result);
  if (lenient || in_worker ? out.same_verdict : saved.digest == out.run.digest()) return out;
  warn_of_missed_stall(out.run);
  // Distinguishes a digest that changes by itself from one that a change of the code has moved.
  if (!in_worker) set_divergence(out.run, verify(prepared.spec, prepared.scenario.seed));
  add_reason(out, {VerdictRule::replay, "the saved run does not recur"});
  if (out.run.divergence) add_reason(out, out.run.conclusion.reasons.front());
  return out;
}

}  // namespace ordain::api
