#include <ordain/run.h>

#include "sim/explore/campaign/activity.h"
#include "sim/run/export/event_text.h"
#include "sim/scenario/in_vain.h"
#include "tools/api/drive.h"
#include "tools/api/run_steps.h"
#include "tools/api/seed_runs.h"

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
  return run_seeds_with(registry, scenario, seeds, options, {});
}

SeedsOutcome run_seeds_with(const Registry& registry, const Scenario& scenario, Seeds seeds,
                            const SeedsOptions& options,
                            const std::function<RunResult(const PreparedRun&)>& simulate) {
  SeedRuns runs(scenario, seeds, options);
  for_each_seed(registry, scenario, seeds, options.control,
                [&](PreparedRun& prepared) { return runs.add(runs.run(prepared, simulate)); });
  return runs.finish();
}

SeedRuns::SeedRuns(const Scenario& scenario, Seeds seeds, const SeedsOptions& options)
    : options_(options),
      total_(seeds.last == UINT64_MAX ? 0 : seeds.last - seeds.first + 1),
      tally_(scenario, Tally::Kind::seeds) {
  if (seeds.first > seeds.last) {
    throw InputError("seeds", Problem{"", "the first seed is above the last", "", ""});
  }
  out_.seeds = {seeds.first, seeds.first};
}

SeedRun SeedRuns::run(PreparedRun& prepared,
                      const std::function<RunResult(const PreparedRun&)>& simulate) const {
  Activity activity;
  activity.watch(prepared.spec);
  DriveOptions driving;
  driving.stop = options_.control.stop;
  RunResult result =
      simulate ? simulate(prepared) : drive(prepared.spec, prepared.scenario.seed, driving);
  RunSummary summary = summarize(prepared.scenario, result);
  summary.evidence.add(activity.evidence());
  const auto divergence = options_.verify ? verify(prepared.spec, summary.seed()) : std::nullopt;
  summary.verified = options_.verify && !divergence;
  if (divergence) summary.divergence = divergence->text();
  if (!tally_.is_failure(summary) && !divergence) return {std::move(summary)};
  return {std::move(summary),
          FailedSeed{std::move(result), Names(make_cast(prepared.spec)), divergence}};
}

bool SeedRuns::add(SeedRun run) {
  const bool is_unexpected = tally_.is_failure(run.summary);
  out_.seeds.last = run.summary.seed();
  tally_.add(std::move(run.summary));
  if (run.failure) keep_failure(std::move(*run.failure), is_unexpected, options_, out_);
  options_.control.report(
      {"runs", ++out_.runs, total_, std::to_string(out_.unexpected) + " failed"});
  return !run.failure || !options_.until_failure;
}

SeedsOutcome SeedRuns::finish() {
  const ScenarioOutcome sum = tally_.finish();
  out_.verified = sum.verified;
  out_.events = sum.events;
  out_.probes = sum.probes;
  out_.warnings = unhandled_in_runs(sum.evidence);
  out_.interrupted = options_.control.stopped();
  set_conclusion(out_, conclude(sum, out_.interrupted));
  return std::move(out_);
}

}  // namespace ordain::api
