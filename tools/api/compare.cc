#include <ordain/compare.h>

#include <algorithm>
#include <set>

#include "sim/scenario/json_reader.h"
#include "sim/scenario/other_protocol.h"
#include "tools/api/run_steps.h"
#include "tools/api/seeds.h"

namespace ordain::api {
namespace {

std::vector<Measurements> empty_columns(const std::vector<Variant>& variants) {
  std::map<std::string, size_t> given, seen;
  for (const Variant& variant : variants) ++given[variant.protocol];
  std::vector<Measurements> out;
  for (const Variant& variant : variants) {
    Measurements& column = out.emplace_back();
    column.heading = column.protocol = variant.protocol;
    if (given[variant.protocol] > 1)
      column.heading += "#" + std::to_string(++seen[variant.protocol]);
    if (variant.config.is(Value::Kind::object)) column.config = write_value_inline(variant.config);
  }
  return out;
}

// The swarm samples first, so that all variants get the same samples and their own settings win.
PreparedRun prepare_variant(const Registry& registry, const Scenario& sampled,
                            const Variant& variant, Measurements& column) {
  const OtherProtocol other = with_protocol(sampled, variant.protocol, variant.config, registry);
  for (const std::string& key : other.left_out) {
    std::vector<std::string>& known = column.left_out;
    if (std::find(known.begin(), known.end(), key) == known.end()) known.push_back(key);
  }
  return prepare(registry, other.scenario, sampled.seed);
}

// Keeps the liveness check's fresh operations out of measurements: they may come long after the
// workload, and meet stopped servers.
class FreshOperationFilter {
 public:
  bool removes(const TraceEvent& event) {
    if (event.kind != EventKind::operation) return false;
    const std::pair id{event.node, event.op.number};
    if (event.op.fresh) fresh_.insert(id);
    if (fresh_.contains(id)) return true;
    kept_.count(event.op);
    return false;
  }
  void correct_counts(RunResult& result) const {
    result.liveness.ok_operations -= result.operations.ok - kept_.operations.ok;
    auto& counts = result.operations = kept_.operations;
    counts.indeterminate = counts.invoked - counts.ok - counts.failed;
  }

 private:
  std::set<std::pair<NodeId, uint64_t>> fresh_;
  RunResult kept_;
};

MeasureOptions measure_options(const RunSpec& spec, Duration outage) {
  MeasureOptions out{spec.group().servers, outage, {}, spec.group().blocked};
  for (const GroupSpec& group : spec.groups) out.leaders.push_back(group.leader);
  return out;
}

// Observes one run for Measurements.
class MeasuredRun {
 public:
  MeasuredRun(const RunSpec& spec, Duration outage) : meter_(measure_options(spec, outage)) {}

  RunWatch watch(const Control& control) {
    return {.on_event = [this](const TraceEvent& event, const Scenario&) { take(event); },
            .stop = control.stop};
  }
  void add_to(Measurements& sum, RunResult& result, const Expectation& expect) {
    filter_.correct_counts(result);
    sum.add(result, expect, meter_.finish());
    sum.active_ns += last_response_.ns;
  }

 private:
  void take(const TraceEvent& event) {
    if (filter_.removes(event)) return;
    meter_.take(event);
    const bool responds = event.op.phase == OpPhase::ok || event.op.phase == OpPhase::failed;
    if (event.kind == EventKind::operation && responds) last_response_ = event.time;
  }

  Meter meter_;
  FreshOperationFilter filter_;
  Time last_response_;
};

}  // namespace

void Measurements::add(const RunResult& result, const Expectation& expect,
                       const RunMeasures& measured) {
  if (runs++ == 0) first_digest = result.digest;
  const bool met = expect.met(result.verdict, result.violations);
  expected += met ? 1 : 0;
  undecided += !met && result.verdict == Verdict::undecided ? 1 : 0;
  invoked += result.operations.invoked;
  ok += result.operations.ok;
  failed += result.operations.failed;
  indeterminate += result.operations.indeterminate;
  sent += result.messages.sent;
  delivered += result.messages.delivered;
  dropped += result.messages.dropped;
  duplicated += result.messages.duplicated;
  virtual_time_ns += result.virtual_time.ns;
  measures.add(measured);
}

RunResult Measurements::run(const RunSpec& spec, const Expectation& expect, uint64_t seed,
                            Duration outage, const Control& control) {
  MeasuredRun measured(spec, outage);
  Scenario seeded;
  seeded.seed = seed;
  RunResult result = drive(seeded, spec, measured.watch(control));
  measured.add_to(*this, result, expect);
  return result;
}

JudgedRun execute_measured(const PreparedRun& prepared, Duration outage, const Control& control,
                           Measurements& sum) {
  MeasuredRun measured(prepared.spec, outage);
  JudgedRun out = execute(prepared.scenario, prepared.spec, measured.watch(control));
  measured.add_to(sum, out.result, prepared.scenario.expect);
  return out;
}

void Measurements::sort() {
  std::sort(measures.latencies_ns.begin(), measures.latencies_ns.end());
  std::sort(measures.message_delays.begin(), measures.message_delays.end());
  std::sort(measures.finished_ns.begin(), measures.finished_ns.end());
}

CompareOutcome compare(const Registry& registry, const Scenario& scenario,
                       const CompareOptions& options) {
  require_one_group(scenario, "a comparison");
  CompareOutcome out{{}, empty_columns(options.variants)};
  const size_t columns = out.variants.size();
  RunSeries series{.count = count_runs(options.seeds, columns), .stop = options.control.stop};
  Scenario sampled;
  const auto prepare_nth = [&](uint64_t i) {
    const size_t column = i % columns;
    if (column == 0)
      sampled = prepare(registry, scenario, options.seeds.first + i / columns).scenario;
    return prepare_variant(registry, sampled, options.variants[column], out.variants[column]);
  };
  std::vector<Tally> tallies;
  tallies.reserve(columns);
  for (size_t i = 0; i < columns; ++i)
    tallies.emplace_back(prepare_nth(i).scenario, Tally::Kind::seeds);
  series.make = [&](uint64_t i) {
    Measurements& column = out.variants[i % columns];
    JudgedRun judged = execute_measured(prepare_nth(i), options.outage, options.control, column);
    options.control.report({"runs", i + 1, series.count, column.heading});
    return SeriesRun{std::move(judged.summary)};
  };
  try {
    repeat(series, tallies);
  } catch (const Interrupted&) {  // the unfinished run does not count
  }
  for (Measurements& column : out.variants) column.sort();
  CampaignOutcome all;
  for (Tally& tally : tallies) all.scenarios.push_back(tally.finish());
  all.interrupted = options.control.stopped();
  set_conclusion(out, conclude(all));
  return out;
}

}  // namespace ordain::api
