#include "sim/explore/shrink/trial.h"

#include <algorithm>

#include "sim/base/error.h"
#include "sim/check/sanitizer_violation.h"
#include "sim/disk/disk_effect.h"
#include "sim/explore/shrink/after_healing.h"
#include "sim/explore/shrink/budget.h"
#include "sim/run/signature.h"
#include "sim/run/undecided_label.h"
#include "sim/scenario/has_mutants.h"
#include "sim/scenario/prepared_run.h"
#include "sim/scenario/site_name.h"
#include "sim/scenario/without_mutants.h"

namespace ordain::shrinking {

namespace {

constexpr std::string_view kLostWrite = "lost_write";  // what another fault has led to

}  // namespace

bool has_programs(const Scenario& scenario, const Registry& registry) {
  return std::any_of(scenario.groups.begin(), scenario.groups.end(), [&](const auto& group) {
    return registry.find(group.protocol)->runs_programs;
  });
}

StorySize size_of(const RunResult& result, uint32_t servers) {
  StorySize out;
  out.events = result.events;
  out.faults = out.message_faults = result.messages.lost + result.messages.duplicated;
  for (const auto& [kind, times] : result.faults) {
    if (kind != kLostWrite && !is_disk_effect(kind)) out.faults += times;
  }
  out.operations = result.operations.invoked;
  out.nodes = servers;
  return out;
}

uint64_t length_of_run(const Trial& trial) {
  constexpr uint64_t kEventsOfOperation = 5;
  const bool waits = trial.violation.kind == ViolationKind::liveness;
  return trial.size.events - (waits ? trial.events_after_healing : 0) +
         kEventsOfOperation * trial.size.operations;
}

uint64_t work_of_inputs(const Value& tree) {
  const Value* inputs = tree.find("inputs");
  if (inputs == nullptr) return 0;
  uint64_t bytes = 0;
  for (const Value& input : inputs->items) {
    if (!input.files) continue;
    for (const InputFile& file : *input.files) bytes += file.contents.size();
  }
  return bytes / kInputBytesPerWork;
}

RunSpec candidate_spec(const Scenario& scenario, const Registry& registry, const Wanted& wanted) {
  RunSpec spec = prepare_run(scenario, registry).spec;
  if (wanted.short_wait) {
    spec.liveness.bound = wanted.short_wait->bound;
    spec.liveness.grace = wanted.short_wait->grace;
  }
  return spec;
}

RunResult with_undecided_label(RunResult result) {
  if (std::optional<Violation> label = shrinkable_label(result)) result.violations = {*label};
  return result;
}

RunResult run_correct(const Scenario& scenario, const Registry& registry, uint64_t max_events) {
  RunSpec spec = prepare_run(without_mutants(scenario), registry).spec;
  spec.limits.events = std::min(spec.limits.events, max_events);
  return run(spec, scenario.seed);
}

namespace {

// Returns the signature of each item in the list that Property::pending() gave: one for each node
// or key that the property waits for.
std::vector<std::string> pending_conditions(std::string_view list) {
  std::vector<std::string> out;
  for (size_t at = 0; at < list.size();) {
    const size_t end = std::min(list.find_first_of(",;()", at), list.size());
    std::string clause = failure_signature(list.substr(at, end - at));
    for (const std::string_view value : {" nothing", " none"}) {  // these stand for a number
      if (clause.ends_with(value)) clause.resize(clause.size() - value.size());
    }
    if (!clause.empty()) out.push_back(std::move(clause));
    at = end + 1;
  }
  return out;
}

bool has_signature(const Violation& violation) {
  Report plain;
  plain.violated(violation.property, "", 0, Time{}, kNoNode);
  return plain.violations().front().fingerprint != violation.fingerprint;
}

// Whether the goal is still missed when the run gets much more time. `events`: of the usual run.
bool is_still_missed(const Scenario& scenario, const Registry& registry, const std::string& goal,
                     uint64_t events) {
  constexpr int64_t kLonger = 10;
  constexpr uint64_t kMoreEvents = 100, kFewestEvents = 10'000;
  const bool was_continued = scenario.liveness.grace >= kDefaultGrace;
  if (was_continued || (scenario.nodes.is_cluster_file() && goal == "recovers")) return true;
  RunSpec spec = prepare_run(scenario, registry).spec;
  spec.liveness.bound = std::max(spec.liveness.bound, spec.duration) * kLonger;
  spec.liveness.grace = {};
  spec.limits.events = std::max(events, kFewestEvents) * kMoreEvents;
  RunOptions options;
  options.stop_at_violation = false;
  const std::vector<Violation> violations = run(spec, scenario.seed, options).violations;
  return std::any_of(violations.begin(), violations.end(),
                     [&](const Violation& violation) { return violation.property == goal; });
}

// Null where it is not there. A run ends with its first violation, but several may come at once.
const Violation* find_wanted(const Wanted& wanted, const RunResult& result) {
  for (const Violation& violation : result.violations) {
    if (is_wanted(wanted, violation)) return &violation;
  }
  return nullptr;
}

std::set<std::string> kinds_of(const RunResult& result) {
  std::set<std::string> out;
  std::set<Function> functions;
  for (const OpRecord& record : result.history) functions.insert(record.op.function);
  for (const Function function : functions) out.insert(std::string(enum_name(function)));
  for (const auto& [kind, times] : result.faults) {
    if (kind != kLostWrite && !is_disk_effect(kind)) out.insert(kind);
  }
  return out;
}

uint64_t count_json_values(const Value& tree) {
  uint64_t out = 1;
  for (const Value& item : tree.items) out += count_json_values(item);
  return out;
}

uint64_t work_of_programs(RunResult& result, uint64_t servers) {
  // A program that reaches a limit of the runner has computed for seconds.
  const bool is_unfinished = result.undecided_cause.kind >= UndecidedKind::size_limit;
  return kWorkOfProgramStart * servers + (is_unfinished ? kWorkOfUnfinishedRun : 0) +
         kWorkOfProgramRestart * (result.faults["crash"] + result.faults["kill"]);
}

Trial try_out(const Value& tree, const Registry& registry, const Wanted& wanted,
              const Envelope* envelope, uint64_t max_events) {
  Trial out;
  if (!wanted.of_programs) out.work = kWorkOfCandidate + kWorkOfJsonValue * count_json_values(tree);
  out.allowed = has_kept_faults(tree, wanted.kept_faults);
  if (!out.allowed) return out;
  RunResult result;
  Scenario scenario;
  try {
    scenario = read_scenario(tree, "candidate", registry);
    out.allowed = envelope == nullptr || envelope->allows(scenario);
    if (!out.allowed) return out;
    RunSpec spec = candidate_spec(scenario, registry, wanted);
    spec.limits.events = std::min(spec.limits.events, max_events);
    if (wanted.skips_grace) spec.liveness.grace = wanted.skipped_grace;
    RunOptions options;
    options.record_history = true;
    WatchedRun watched = run_watching_healing(spec, scenario.seed, options);
    result = std::move(watched.result);
    if (wanted.is_undecided) result = with_undecided_label(std::move(result));
    out.allowed = watched.faults_after_healing <= wanted.faults_after_healing;
    out.size = size_of(result, static_cast<uint32_t>(scenario.nodes.servers().size()));
    out.events_after_healing = result.events - watched.events_before_healing;
    out.nodes = scenario.nodes;
    out.struck = result.struck.size();
    out.kinds = kinds_of(result);
  } catch (const InputError&) {
    return out;
  }
  const uint64_t extra_work =
      wanted.of_programs ? work_of_programs(result, out.size.nodes) : work_of_inputs(tree);
  out.work += result.events + extra_work;
  out.in_liveness = !result.core.empty();
  if (out.in_liveness) out.waited = result.virtual_time - Time{scenario.duration.ns};
  if (!wanted.of_programs && !scenario.story && out.waited.ns > 0 &&
      result.liveness.waited > out.waited) {
    // A copy has run the grace period, presumably at the same rate.
    out.work += out.events_after_healing *
                static_cast<uint64_t>(result.liveness.waited.ns / out.waited.ns - 1);
  }
  out.digest = result.digest;
  out.ending = Ending::none;
  if (result.violations.empty()) return out;
  const Violation* found = find_wanted(wanted, result);
  out.violation = found != nullptr ? *found : result.violations.front();
  out.ending = found != nullptr ? Ending::same : Ending::other;
  if (found == nullptr || !out.allowed) return out;
  for (const StruckFault& fault : result.struck) {
    if (fault.call && fault.time <= found->time) out.crash_points.push_back(fault.call->point);
  }
  out.allowed = envelope == nullptr || envelope->allows(scenario, result);
  if (!wanted.by_planted_bug) return out;
  RunResult correct = run_correct(scenario, registry, max_events);
  if (wanted.is_undecided) correct = with_undecided_label(std::move(correct));
  if (!wanted.of_programs) out.work += correct.events + extra_work;
  if (correct.violations.empty()) return out;
  out.ending = Ending::other;
  out.violation = correct.violations.front();
  return out;
}

}  // namespace

// Within one program the shrinker can compare more than the fingerprint holds: the place of a
// failed assertion, and the text of a goal that has no signature. That goal may wait for less than
// the original did, but for nothing else.
bool is_wanted(const Wanted& wanted, const Violation& violation) {
  if (violation.property != wanted.property || violation.fingerprint != wanted.fingerprint) {
    return false;
  }
  if (violation.kind == ViolationKind::assertion && !is_sanitizer_report(violation)) {
    return wanted.reason.empty() || violation.reason == wanted.reason;
  }
  if (wanted.pending.empty() || has_signature(violation)) return true;
  const std::vector<std::string> before = pending_conditions(wanted.pending);
  const std::vector<std::string> now = pending_conditions(violation.pending);
  return std::all_of(now.begin(), now.end(), [&](const std::string& clause) {
    return std::find(before.begin(), before.end(), clause) != before.end();
  });
}

Wanted wanted_from(const Scenario& scenario, const Registry& registry, const RunResult& result,
                   const Violation& violation) {
  Wanted out{violation.property, violation.fingerprint};
  out.reason = violation.reason;
  out.pending = violation.pending;
  out.kept_faults = kept_faults_of(scenario.tree);
  out.of_programs = has_programs(scenario, registry);
  out.is_undecided = is_undecided_label(violation);
  if (has_mutants(scenario)) {
    RunResult correct = run_correct(scenario, registry, ~uint64_t{0});
    if (out.is_undecided) correct = with_undecided_label(std::move(correct));
    out.by_planted_bug = correct.violations.empty();
  }
  const Protocol& protocol = *registry.find(scenario.groups[violation.group].protocol);
  for (const PropertyEntry& property : protocol.properties) {
    if (property.name == out.property) out.is_goal = property.kind == PropertyKind::eventually;
  }
  const bool has_idle_grace =
      out.is_goal && !out.of_programs && !scenario.story && scenario.liveness.grace > Duration{} &&
      result.virtual_time == Time{} + scenario.duration + scenario.liveness.bound;
  if (has_idle_grace || (!result.core.empty() && !scenario.overrides.empty())) {
    RunSpec spec = prepare_run(scenario, registry).spec;
    if (has_idle_grace) spec.liveness.grace = {};
    const WatchedRun watched = run_watching_healing(spec, scenario.seed);
    out.faults_after_healing = watched.faults_after_healing;
    if (has_idle_grace && watched.result.liveness.waited > spec.liveness.bound)
      out.skipped_grace = nanoseconds(1);
  }
  out.is_late = out.is_goal && !is_still_missed(scenario, registry, out.property, result.events);
  return out;
}

Judge judge_of(const Registry& registry, Wanted wanted) {
  return judge_of(registry, std::move(wanted), nullptr);
}

Judge judge_of(const Registry& registry, Wanted wanted,
               const std::shared_ptr<const Envelope>& envelope) {
  Judge out;
  if (wanted.is_goal) {
    out.confirms = [&registry, goal = wanted.property](const Value& tree, const Trial& trial) {
      return is_still_missed(read_scenario(tree, "candidate", registry), registry, goal,
                             trial.size.events);
    };
  }
  out.run = [&registry, wanted](const Value& tree, const RunOptions& options) {
    const Scenario scenario = read_scenario(tree, "candidate", registry);
    return run(candidate_spec(scenario, registry, wanted), scenario.seed, options);
  };
  out.try_out = [&registry, wanted = std::move(wanted), envelope](const Value& tree,
                                                                  uint64_t max_events) {
    return try_out(tree, registry, wanted, envelope.get(), max_events);
  };
  out.overrides_with = [&registry](const Value& tree, Overrides more) {
    Scenario scenario = read_scenario(tree, "candidate", registry);
    more.merge(scenario.overrides);
    return write_overrides(more, SiteNames(make_cast(prepare_run(scenario, registry).spec)));
  };
  out.allows = [&registry, envelope](const Value& tree) {
    try {
      return !envelope || envelope->allows(read_scenario(tree, "candidate", registry));
    } catch (const InputError&) {
      return true;  // the candidate may become valid together with other changes
    }
  };
  return out;
}

}  // namespace ordain::shrinking
