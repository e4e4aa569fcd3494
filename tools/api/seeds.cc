#include <ordain/run.h>

#include <algorithm>

#include "sim/base/text.h"
#include "sim/scenario/in_vain.h"
#include "tools/api/drive.h"
#include "tools/api/run_steps.h"

namespace ordain::api {
namespace {

constexpr size_t kMostKeptFailures = 1000;

// Adds the run to the totals. Returns whether it was deterministic and ended as expected.
bool add_seed(const PreparedRun& prepared, RunResult result, const SeedsOptions& options,
              SeedsOutcome& out, UnhandledMessages& unhandled) {
  const uint64_t seed = prepared.scenario.seed;
  ++out.runs;
  out.seeds.last = seed;
  out.events += result.events;
  for (const auto& [names, times] : result.unhandled) unhandled[names] += times;
  for (const auto& [name, times] : result.probes) out.probes[name] += times > 0 ? 1 : 0;
  const bool expected = prepared.scenario.expect.met(result.verdict, result.violations);
  const auto divergence = options.verify ? verify(prepared.spec, seed) : std::nullopt;
  if (divergence) out.nondeterministic.push_back(seed);
  out.verified += options.verify && !divergence ? 1 : 0;
  if (expected && !divergence) return true;
  out.unexpected += expected ? 0 : 1;
  out.undecided += !expected && result.verdict == Verdict::undecided ? 1 : 0;
  result.outputs.clear();
  FailedSeed failure{std::move(result), Names(make_cast(prepared.spec)), divergence};
  if (options.on_failure) options.on_failure(failure);
  if (!expected && out.failures.size() < kMostKeptFailures) {
    out.failures.push_back(std::move(failure));
  }
  return false;
}

}  // namespace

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
  UnhandledMessages unhandled;
  out.seeds = {seeds.first, seeds.first};
  for_each_seed(registry, scenario, seeds, options.control, [&](const PreparedRun& prepared) {
    const bool passed = add_seed(prepared, simulate(prepared), options, out, unhandled);
    options.control.report({"runs", out.runs, seeds.last - seeds.first + 1,
                            std::to_string(out.unexpected) + " failed"});
    return passed || !options.until_failure;
  });
  out.warnings = unhandled_warnings(unhandled);
  out.interrupted = options.control.stopped();
  out.status =
      out.interrupted ? Status::interrupted : status_of_runs(out.unexpected, out.undecided);
  if (!out.nondeterministic.empty()) out.status = Status::nondeterministic;
  return out;
}

}  // namespace ordain::api
