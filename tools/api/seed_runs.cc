#include "tools/api/seed_runs.h"

#include <algorithm>
#include <chrono>

#include "sim/base/error.h"

namespace ordain::api {
namespace {

constexpr uint64_t kSeedsPerWorker = 1024;  // in one batch, whose results are all in memory

std::string encode_seed_run(const SeedRun& run) {
  WireWriter out;
  out.text(encode_summary(run.summary));
  out.number(run.failure ? 1 : 0);
  if (run.failure && run.failure->divergence) {
    const Divergence& found = *run.failure->divergence;
    out.number(found.event);
    out.number(found.node.value);
    out.number(static_cast<uint64_t>(found.time.ns));
    out.text(found.what);
  }
  return out.take();
}

SeedRun decode_seed_run(const std::string& bytes, const Registry& registry,
                        const Scenario& scenario) {
  WireReader in(bytes);
  SeedRun out{decode_summary(in.text())};
  if (in.number() == 0) return out;
  FailedSeed failure{{}, Names(make_cast(prepare(registry, scenario, out.summary.seed()).spec))};
  failure.result.seed = out.summary.seed();
  failure.result.verdict = out.summary.verdict;
  failure.result.undecided = out.summary.undecided;
  failure.result.violations = out.summary.violations;
  failure.result.digest = out.summary.digest;
  if (!in.at_end()) {
    Divergence& found = failure.divergence.emplace();
    found.event = in.number();
    found.node.value = static_cast<uint32_t>(in.number());
    found.time.ns = static_cast<int64_t>(in.number());
    found.what = in.text();
  }
  out.failure = std::move(failure);
  return out;
}

}  // namespace

SeedsOutcome run_seeds_within(const Registry& registry, const Scenario& scenario, Seeds seeds,
                              const SeedsOptions& options, const SeedBudget& budget) {
  const auto start = std::chrono::steady_clock::now();
  SeedRuns runs(scenario, seeds, options);
  uint64_t next = seeds.first;
  bool goes_on = true;
  const auto add = [&](SeedRun run) {
    const std::chrono::nanoseconds spent = std::chrono::steady_clock::now() - start;
    goes_on = runs.add(std::move(run)) && next++ != seeds.last &&
              (budget.time.ns == 0 || spent.count() < budget.time.ns);
    return goes_on;
  };
  while (goes_on && !options.control.stopped()) {
    const uint64_t first = next;
    PoolTasks tasks;
    tasks.count =
        static_cast<uint32_t>(std::min(seeds.last - first, kSeedsPerWorker * budget.jobs) + 1);
    tasks.stop = options.control.stop;
    tasks.work = [&](uint32_t number) {
      try {
        PreparedRun prepared = prepare(registry, scenario, first + number);
        return encode_seed_run(runs.run(prepared));
      } catch (...) {
        return std::string();
      }
    };
    tasks.is_last = [&](const WorkResult& result) {
      return !goes_on || first + result.number != next || result.answer.empty() ||
             result.end != WorkResult::End::answered ||
             !add(decode_seed_run(result.answer, registry, scenario));
    };
    if (budget.jobs > 1) {  // a single process has no limits on time and memory either
      for (const WorkResult& result : run_forked(tasks, {budget.jobs, seconds(86'400), UINT64_MAX}))
        tasks.is_last(result);
    }
    // A run that threw or crashed in a worker does so again here, as it would with one job.
    if (goes_on && next - first < tasks.count &&
        for_each_seed(registry, scenario, {next, next}, options.control,
                      [&](PreparedRun& prepared) { return add(runs.run(prepared)); }) == 0) {
      break;
    }
  }
  return runs.finish();
}

}  // namespace ordain::api
