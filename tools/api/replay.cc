#include <ordain/replay.h>

#include <algorithm>

#include "sim/check/conclusion/rules.h"
#include "sim/explore/campaign/execute.h"
#include "sim/explore/campaign/lost_run.h"
#include "sim/platform/run_ahead.h"
#include "sim/run/engine_version.h"
#include "sim/run/verify.h"
#include "tools/api/replay_steps.h"
#include "tools/api/run_steps.h"
#include "tools/files/program_files.h"

namespace ordain::api {
namespace {

// An older repro's run stops at its first violation, as it did when it was saved, unless the first
// violation is now another one.
RunOptions replay_options(const ReplayOptions& options, const PreparedRun& prepared,
                          const Repro& repro, bool lenient) {
  RunOptions out = options.run;
  out.verify = false;
  out.stop_at_violation = !lenient;
  if (lenient && options.mode == ReplayMode::automatic) {
    out.stop_at_violation = has_same_verdict(
        repro, drive(prepared.scenario, prepared.spec, {.stop = out.control.stop}));
  }
  return out;
}

// A digest covers the events, but not the verdict on them.
bool recurs_exactly(const Repro& repro, const RunOutcome& run) {
  const std::vector<Violation>& found = run.result.violations;
  const auto is_saved = [&](const Violation& one) { return one.property == repro.property; };
  return repro.digest == run.digest() &&
         (!repro.fingerprint || std::any_of(found.begin(), found.end(), is_saved));
}

void warn_of_processor(const std::string& saved, const Warn& warn) {
  warn({"this run was saved on " + saved + ", and this machine is " + own_processor() +
        ". The program makes other system calls here, so expect another digest. A "
        "failure that depends on threads, random numbers or exact timing may not recur; "
        "then replay it on " +
        saved + ", or search again here"});
}

void warn_of_missed_faults(const RunOutcome& run, const Warn& warn) {
  for (const auto& [position, reason] : faults_not_injected(run)) {
    warn({"a fault was not injected as saved: " + reason + "\n" +
          write_value_inline(run.scenario.tree.find("faults")->items[position])});
  }
}

}  // namespace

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

bool needs_worker(const Scenario& repro) { return is_lost(read_repro(repro)); }

ReplayOutcome replay(const Registry& registry, const Scenario& repro,
                     const ReplayOptions& options) {
  PreparedRun prepared = prepare(registry, repro);
  const Repro saved = read_repro(prepared.scenario);
  // Engine 0.14 allowed a call 75 s instead of 5, and a slow one must not hide the saved failure.
  constexpr int64_t kOlderPatience = 15;
  Duration& handler_time = prepared.spec.limits.handler_time;
  if (saved.engine != kEngineVersion && !is_lost(saved) && repro.limits.handler_time.ns == 0)
    handler_time = handler_time * kOlderPatience;
  if (saved.property == kNoHang && !is_lost(saved)) platform::expect_handler_crashes();
  const std::string processor = other_processor(registry, prepared.scenario);
  ProgramLauncher* launcher = launcher_of(registry, prepared.scenario.protocol);
  const Warn& warn = options.run.control.warn;
  if (launcher != nullptr) warn_of_other_selection(prepared.scenario, *launcher, warn);
  const bool has_other_digest = saved.engine != kEngineVersion || !processor.empty();
  if (options.mode == ReplayMode::expect_pass) return judge_fix(registry, prepared, saved, options);
  if (!processor.empty()) warn_of_processor(processor, warn);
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
  if (lenient || in_worker ? out.same_verdict : recurs_exactly(saved, out.run)) return out;
  if (options.mode == ReplayMode::automatic && out.same_verdict && launcher != nullptr &&
      only_system_files_changed(prepared.scenario, *launcher)) {
    out.lenient = true;
    return out;
  }
  warn_of_missed_faults(out.run, warn);
  // Distinguishes a digest that changes by itself from one that a change of the code has moved.
  if (!in_worker) set_divergence(out.run, verify(prepared.spec, prepared.scenario.seed));
  add_reason(out, {VerdictRule::replay, "the saved run does not recur"});
  if (out.run.divergence) add_reason(out, out.run.conclusion.reasons.front());
  return out;
}

}  // namespace ordain::api
