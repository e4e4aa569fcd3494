#include "tools/api/seeds.h"

#include <utility>

#include "sim/explore/campaign/wire.h"
#include "sim/run/export/event_text.h"
#include "sim/run/verify.h"
#include "sim/scenario/in_vain.h"
#include "tools/api/run_steps.h"
#include "tools/api/series_warnings.h"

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

std::string encode_divergence(const Divergence& found) {
  WireWriter out;
  out.number(found.event);
  out.number(found.node.value);
  out.number(static_cast<uint64_t>(found.time.ns));
  out.text(found.what);
  return out.take();
}

std::optional<Divergence> decode_divergence(const std::string& bytes) {
  if (bytes.empty()) return std::nullopt;
  WireReader in(bytes);
  return Divergence{in.number(), NodeId(static_cast<uint32_t>(in.number())),
                    Time{static_cast<int64_t>(in.number())}, in.text()};
}

// Returns the encoded divergence, if there is one.
std::string verify_summarized(const RunSpec& spec, RunSummary& summary) {
  const std::optional<Divergence> divergence = verify(spec, summary.seed());
  summary.verified = !divergence;
  if (divergence) summary.divergence = divergence->text();
  return divergence ? encode_divergence(*divergence) : "";
}

// The attachment has the divergence and the observations.
SeriesRun make_planned_run(const PreparedRun& prepared, const SeedsOptions& options,
                           const SeedPlan& plan, RunResult& result) {
  std::string observations;
  JudgedRun judged =
      plan.execution ? plan.execution(prepared, observations)
                     : execute(prepared.scenario, prepared.spec, {.stop = options.control.stop});
  result = std::move(judged.result);
  WireWriter attachment;
  attachment.text(options.verify ? verify_summarized(prepared.spec, judged.summary) : "");
  attachment.text(observations);
  return {std::move(judged.summary), attachment.take()};
}

void conclude_seeds(const ScenarioOutcome& sum, SeedsOutcome& out) {
  out.verified = sum.verified;
  out.events = sum.events;
  out.probes = sum.probes;
  out.warnings = unhandled_in_runs(sum.evidence);
  set_conclusion(out, conclude(sum, out.interrupted));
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
  return run_planned_seeds(registry, scenario, seeds, options, {});
}

uint64_t count_runs(Seeds seeds, uint64_t runs_per_seed) {
  if (seeds.first > seeds.last) {
    throw InputError("seeds", Problem{"", "the first seed is above the last", "", ""});
  }
  const uint64_t further = seeds.last - seeds.first;
  if (runs_per_seed > 0 && further >= UINT64_MAX / runs_per_seed) return UINT64_MAX;
  return (further + 1) * runs_per_seed;
}

SeedsOutcome run_planned_seeds(const Registry& registry, const Scenario& scenario, Seeds seeds,
                               const SeedsOptions& options, const SeedPlan& plan) {
  return std::move(
      run_planned_seeds(registry, std::vector{&scenario}, seeds, options, plan).front());
}

std::vector<SeedsOutcome> run_planned_seeds(const Registry& registry,
                                            const std::vector<const Scenario*>& scenarios,
                                            Seeds seeds, const SeedsOptions& options,
                                            const SeedPlan& plan) {
  const Control& control = options.control;
  const uint64_t each = count_runs(seeds);
  std::vector<SeedsOutcome> outcomes;
  std::vector<Tally> tallies;
  tallies.reserve(scenarios.size());
  for (const Scenario* scenario : scenarios) {
    if (each > 1) warn_of_fixed_timing(*scenario, control.warn);
    outcomes.emplace_back().seeds = {seeds.first, seeds.first};
    tallies.emplace_back(*scenario, Tally::Kind::seeds);
  }
  const auto prepare_nth = [&](uint64_t i) {
    return prepare(registry, *scenarios[i / each], seeds.first + i % each);
  };
  RunSeries series{.count = count_runs(seeds, scenarios.size()), .place = plan.place};
  series.is_closing = [&] { return plan.time.has_ended(TimeLimit::Work::new_runs); };
  series.stop = [&] {
    return control.stopped() || plan.time.has_ended(TimeLimit::Work::begun_runs);
  };
  series.awaits_calls = [&] { return !control.stopped(); };
  series.on_abandoned = [&](uint64_t i) {
    if (plan.on_abandoned && !control.stopped()) plan.on_abandoned(seeds.first + i % each);
  };
  RunResult latest;
  series.make = [&](uint64_t i) { return make_planned_run(prepare_nth(i), options, plan, latest); };
  bool has_found = false;
  size_t current = 0;
  series.on_run = [&](uint64_t i, const SeriesRun& made) {
    current = i / each;
    SeedsOutcome& out = outcomes[current];
    WireReader attachment(made.attachment);
    const std::string divergence = attachment.text();
    const RunSummary& summary = made.summary;
    if (plan.on_run) plan.on_run(current, summary.seed(), attachment.text());
    out.seeds.last = summary.seed();
    const bool is_unexpected = tallies[current].is_failure(summary),
               differs = !summary.divergence.empty();
    if (is_unexpected || differs) {
      has_found = differs || ends_search(summary);
      keep_failure({plan.place ? result_of(summary) : std::move(latest),
                    Names(make_cast(prepare_nth(i).spec)), decode_divergence(divergence)},
                   is_unexpected, options, out);
    }
    control.report({"runs", ++out.runs, seeds.last == UINT64_MAX ? 0 : series.count,
                    std::to_string(out.unexpected) + " failed"});
  };
  series.is_done = [&] {
    return options.until_failure && (has_found || ends_search(tallies[current].outcome()));
  };
  try {
    repeat(series, [&](uint64_t i) -> Tally& { return tallies[i / each]; });
  } catch (const Interrupted&) {  // the unfinished run does not count
  }
  for (size_t i = 0; i < outcomes.size(); ++i) {
    outcomes[i].interrupted = i >= current && control.stopped();
    conclude_seeds(tallies[i].finish(), outcomes[i]);
  }
  return outcomes;
}

}  // namespace ordain::api
