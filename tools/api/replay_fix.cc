#include <set>

#include "sim/check/conclusion/rules.h"
#include "sim/explore/campaign/lost_run.h"
#include "sim/scenario/unreached_stall.h"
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

}  // namespace

// A run without its stall may pass although the race remains.
void warn_of_missed_faults(const RunOutcome& run) {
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
  warn_of_missed_faults(out.run);
  set_conclusion(out, out.run.conclusion);
  return out;
}

}  // namespace ordain::api
