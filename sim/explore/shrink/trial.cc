#include "sim/explore/shrink/trial.h"

#include <algorithm>

#include "sim/base/error.h"
#include "sim/scenario/without_mutants.h"

namespace ordain::shrinking {

namespace {

constexpr std::string_view kLostWrite = "lost_write";  // what another fault has led to

}  // namespace

StorySize size_of(const RunResult& result, uint32_t servers) {
  StorySize out;
  out.events = result.events;
  out.faults = result.messages.lost + result.messages.duplicated;
  for (const auto& [kind, times] : result.faults) {
    if (kind != kLostWrite) out.faults += times;
  }
  out.operations = result.operations.invoked;
  out.nodes = servers;
  return out;
}

RunResult run_correct(const Scenario& scenario, const Registry& registry, uint64_t max_events) {
  RunSpec spec = make_run_spec(without_mutants(scenario), registry);
  spec.limits.events = std::min(spec.limits.events, max_events);
  return run(spec, scenario.seed);
}

namespace {

// Null where it is not there. A run ends with its first violation, but several may come at once.
const Violation* find_wanted(const Wanted& wanted, const RunResult& result) {
  for (const Violation& violation : result.violations) {
    if (violation.property == wanted.property && violation.fingerprint == wanted.fingerprint) {
      return &violation;
    }
  }
  return nullptr;
}

std::set<std::string> kinds_of(const RunResult& result) {
  std::set<std::string> out;
  std::set<Function> functions;
  for (const OpRecord& record : result.history) functions.insert(record.op.function);
  for (const Function function : functions) out.insert(std::string(enum_name(function)));
  for (const auto& [kind, times] : result.faults) {
    if (kind != kLostWrite) out.insert(kind);
  }
  return out;
}

Trial try_out(const Value& tree, const Registry& registry, const Wanted& wanted,
              uint64_t max_events) {
  Trial out;
  RunResult result;
  Scenario scenario;
  try {
    scenario = read_scenario(tree, "candidate", registry);
    RunSpec spec = make_run_spec(scenario, registry);
    spec.limits.events = std::min(spec.limits.events, max_events);
    RunOptions options;
    options.record_history = true;
    result = run(spec, scenario.seed, options);
    out.size = size_of(result, static_cast<uint32_t>(scenario.nodes.servers().size()));
    out.nodes = scenario.nodes;
    out.struck = result.struck.size();
    out.kinds = kinds_of(result);
  } catch (const InputError&) {
    return out;
  }
  out.in_liveness = !result.core.empty();
  out.digest = result.digest;
  out.ending = Ending::none;
  if (result.violations.empty()) return out;
  const Violation* found = find_wanted(wanted, result);
  out.violation = found != nullptr ? *found : result.violations.front();
  out.ending = found != nullptr ? Ending::same : Ending::other;
  if (found == nullptr || !wanted.by_planted_bug) return out;
  const RunResult correct = run_correct(scenario, registry, max_events);
  if (correct.violations.empty()) return out;
  out.ending = Ending::other;
  out.violation = correct.violations.front();
  return out;
}

RunResult run_tree(const Value& tree, const Registry& registry, const RunOptions& options) {
  const Scenario scenario = read_scenario(tree, "candidate", registry);
  return run(make_run_spec(scenario, registry), scenario.seed, options);
}

}  // namespace

Judge judge_of(const Registry& registry, Wanted wanted) {
  return {[&registry, wanted = std::move(wanted)](const Value& tree, uint64_t max_events) {
            return try_out(tree, registry, wanted, max_events);
          },
          [&registry](const Value& tree, const RunOptions& options) {
            return run_tree(tree, registry, options);
          }};
}

}  // namespace ordain::shrinking
