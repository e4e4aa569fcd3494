#include <ordain/run.h>

#include "sim/explore/campaign/activity.h"
#include "sim/explore/campaign/tally.h"
#include "sim/run/export/event_text.h"
#include "sim/scenario/in_vain.h"
#include "tools/api/drive.h"
#include "tools/api/run_steps.h"

namespace ordain::api {
namespace {

constexpr size_t kMostKeptFailures = 1000;

void keep_failure(FailedSeed failure, bool is_unexpected, const SeedsOptions& options,
                  SeedsOutcome& out) {
  failure.result.outputs.clear();
  if (failure.divergence) out.nondeterministic.push_back(failure.result.seed);
  if (options.on_failure) options.on_failure(failure);
  if (!is_unexpected) return;
  ++out.unexpected;
  out.undecided += failure.result.verdict == Verdict::undecided ? 1 : 0;
  if (out.failures.size() < kMostKeptFailures) out.failures.push_back(std::move(failure));
}

}  // namespace

std::vector<Problem> unhandled_in_runs(const Evidence& evidence) {
  std::vector<Problem> out;
  for (const auto& [names, runs] : evidence.unhandled) {
    out.push_back(unhandled_warnings({{names, 1}}).front());
    out.back().message = names.first + " received " + names.second +
                         " messages that no handler took, in " + count(runs, "run");
  }
  return out;
}

uint64_t for_each_seed(const Registry& registry, const Scenario& scenario, Seeds seeds,
                       const Control& control, const std::function<bool(PreparedRun&)>& visit) {
  uint64_t done = 0;
  try {
    for (uint64_t seed = seeds.first; seeds.first <= seeds.last && !control.stopped(); ++seed) {
      PreparedRun prepared = prepare(registry, scenario, seed);
      const bool go_on = visit(prepared);
      ++done;
      if (!go_on || seed == seeds.last) break;
    }
  } catch (const Interrupted&) {  // the unfinished run does not count
  }
  return done;
}

SeedsOutcome run_seeds(const Registry& registry, const Scenario& scenario, Seeds seeds,
                       const SeedsOptions& options) {
  DriveOptions driving;
  driving.stop = options.control.stop;
  return run_seeds_with(registry, scenario, seeds, options, [&](const PreparedRun& prepared) {
    return drive(prepared.spec, prepared.scenario.seed, driving);
  });
}

SeedsOutcome run_seeds_with(const Registry& registry, const Scenario& scenario, Seeds seeds,
                            const SeedsOptions& options,
                            const std::function<RunResult(const PreparedRun&)>& simulate) {
  if (seeds.first > seeds.last) {
    throw InputError("seeds", Problem{"", "the first seed is above the last", "", ""});
  }
  SeedsOutcome out;
  Tally tally(scenario, Tally::Kind::seeds);
  out.seeds = {seeds.first, seeds.first};
  for_each_seed(registry, scenario, seeds, options.control, [&](PreparedRun& prepared) {
    Activity activity;
    activity.watch(prepared.spec);
    RunResult result = simulate(prepared);
    RunSummary run = summarize(prepared.scenario, result);
    run.evidence.add(activity.evidence());
    const auto divergence = options.verify ? verify(prepared.spec, run.seed()) : std::nullopt;
    run.verified = options.verify && !divergence;
    if (divergence) run.divergence = divergence->text();
    const bool is_unexpected = tally.is_failure(run), has_passed = !is_unexpected && !divergence;
    out.seeds.last = run.seed();
    tally.add(std::move(run));
    if (!has_passed)
      keep_failure({std::move(result), Names(make_cast(prepared.spec)), divergence}, is_unexpected,
                   options, out);
    options.control.report({"runs", ++out.runs, seeds.last - seeds.first + 1,
                            std::to_string(out.unexpected) + " failed"});
    return has_passed || !options.until_failure;
  });
  const ScenarioOutcome sum = tally.finish();
  out.verified = sum.verified;
  out.events = sum.events;
  out.probes = sum.probes;
  out.warnings = unhandled_in_runs(sum.evidence);
  out.interrupted = options.control.stopped();
  set_conclusion(out, conclude(sum, out.interrupted));
  return out;
}

}  // namespace ordain::api
