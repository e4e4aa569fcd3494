#include "tools/cli/reports/configuration_rows.h"

#include <ordain/run.h>

#include <algorithm>

#include "sim/base/text.h"
#include "sim/run/export/event_text.h"
#include "sim/scenario/faults/common_tolerance.h"
#include "sim/scenario/has_mutants.h"
#include "sim/scenario/systems.h"
#include "tools/api/slow_network.h"

namespace ordain::cli {
namespace {

std::string slow_network_text(const api::SlowNetwork& slow) {
  std::vector<std::string> names;
  names.reserve(slow.timeouts.size());
  for (const auto& [name, low, high] : slow.timeouts) {
    names.push_back(name + " (" + approximate_duration(low) +
                    (high == low ? "" : " to " + approximate_duration(high)) + ")");
  }
  const std::string last = names.back();
  names.pop_back();
  const std::string out =
      "A round trip takes " + approximate_duration(slow.round_trip) +
      " even without faults, which " +
      (slow.timeouts.front().low <= slow.round_trip ? "reaches " : "leaves little time within ") +
      (names.empty() ? "" : join(names, ", ") + " and ") + last + ". ";
  using enum api::SlowNetwork::Remedy;
  if (slow.remedy == none)
    return out + "No tried change made the run pass, so there may be another cause.";
  return out + "With " + (slow.remedy == longer_timeouts ? "longer timeouts" : "a shorter delay") +
         ", this command passes:";
}

// A run's summary lacks the kind of a violation, but its property declares one.
bool is_of_liveness(const Violation& violation, const Scenario& scenario,
                    const Registry& registry) {
  for (const ScenarioGroup& group : scenario.groups) {
    for (const PropertyEntry& entry : registry.find(group.protocol)->properties) {
      if (entry.name == violation.property) return entry.kind == PropertyKind::eventually;
    }
  }
  return false;
}

Blocks intolerance_row(const Job& job, const Scenario& sampled) {
  if (sampled.network.all.loss.num == 0 || has_mutants(sampled)) return {};
  default_swarm::CommonTolerance common;
  common.restrict_to(sampled, job.registry);
  if (common.kinds.loss) return {};
  return row("network", "This network loses messages, which " +
                            usual_name(*job.registry.find(sampled.protocol)) +
                            " does not claim to tolerate here, so the result need not be a bug.");
}

Blocks rows_of_seed(const Job& job, const ScenarioOptions& source, const Scenario& loaded,
                    const FailedSeed& run, bool has_stalled, api::FailedRun failed) {
  const uint64_t seed = run.seed;
  if (loaded.expect.verdict != Verdict::pass || loaded.repro() != nullptr ||
      loaded.nodes.subject() != TestSubject::protocol || !job.output.is_full_text() ||
      !Job::may_repeat_failure())
    return {};
  try {
    const Scenario sampled = api::prepare(job.registry, loaded, seed).scenario;
    Blocks out = run.has_lost_message ? intolerance_row(job, sampled) : Blocks();
    if (!has_stalled) return out;
    ScenarioOptions again = source.repeatable(loaded);
    const auto slow = api::find_slow_network(
        job.registry, {again.path, again.request, again.inputs}, sampled, failed, run.violations);
    if (!slow) return out;
    out += row("timeouts", slow_network_text(*slow));
    if (slow->remedy == api::SlowNetwork::Remedy::none) return out;
    again.request = slow->passing;
    const CommandLine passing =
        job.suggest("run", again, loaded, {{"--seed", std::to_string(seed)}});
    return out + command_row("passes", passing.text());
  } catch (const InputError&) {
    return {};  // a piped scenario could not be saved, of which the command's own row warns
  }
}

}  // namespace

Blocks configuration_rows(const Job& job, const ScenarioOptions& source, const Scenario& loaded,
                          const RunResult& run) {
  const auto is_liveness = [](const Violation& one) { return one.kind == ViolationKind::liveness; };
  return rows_of_seed(job, source, loaded, {run.seed, run.violations, run.messages.lost > 0},
                      std::ranges::all_of(run.violations, is_liveness), api::FailedRun::single);
}

Blocks configuration_rows(const Job& job, const ScenarioOptions& source, const Scenario& loaded,
                          const FailedSeed& run) {
  const auto is_liveness = [&](const Violation& one) {
    return is_of_liveness(one, loaded, job.registry);
  };
  return rows_of_seed(job, source, loaded, run, std::ranges::all_of(run.violations, is_liveness),
                      api::FailedRun::of_series);
}

}  // namespace ordain::cli
