#include <ordain/compare.h>

#include <algorithm>
#include <array>
#include <set>

#include "sim/explore/campaign/wire.h"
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
  OtherProtocol other = with_protocol(sampled, variant.protocol, variant.config, registry);
  other.scenario.requested = sampled.requested;
  column.left_out = other.left_out;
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

// Visits the numbers that Measurements::add() sums up.
template <class Visit, class Sum>
void visit_sums(Sum& of, Visit visit) {
  [&](auto&... number) { (visit(number), ...); }(
      of.runs, of.expected, of.undecided, of.invoked, of.ok, of.failed, of.indeterminate, of.sent,
      of.delivered, of.dropped, of.duplicated, of.virtual_time_ns, of.active_ns);
}

// Visits the numbers that RunMeasures::add() pools.
template <class Visit, class Measures>
void visit_pooled(Measures& of, Visit visit) {
  [&](auto&... number) { (visit(number), ...); }(
      of.bytes_sent, of.longest_silence.ns, of.unavailable.ns, of.outages, of.elections,
      of.leader_changes, of.doubts, of.longest_doubt.ns, of.in_doubt.ns);
}

constexpr std::array kMeasuredLists{&RunMeasures::latencies_ns, &RunMeasures::message_delays,
                                    &RunMeasures::finished_ns};

}  // namespace

std::string encode_measurements(const Measurements& part) {
  WireWriter out;
  const auto write = [&](auto number) { out.number(static_cast<uint64_t>(number)); };
  write(part.first_digest.high);
  write(part.first_digest.low);
  visit_sums(part, write);
  visit_pooled(part.measures, write);
  for (const auto list : kMeasuredLists) out.list(part.measures.*list, write);
  out.list(part.left_out, [&](const std::string& key) { out.text(key); });
  return out.take();
}

void add_encoded_measurements(const std::string& bytes, Measurements& sum) {
  WireReader in(bytes);
  const auto add = [&]<class T>(T& number) { number += static_cast<T>(in.number()); };
  Digest128 digest;
  digest.high = in.number();
  digest.low = in.number();
  if (sum.runs == 0) sum.first_digest = digest;
  visit_sums(sum, add);
  RunMeasures part;
  visit_pooled(part, add);
  for (const auto list : kMeasuredLists) in.list([&] { add((part.*list).emplace_back()); });
  sum.measures.add(part);
  in.list([&] {
    std::vector<std::string>& known = sum.left_out;
    const std::string key = in.text();
    if (std::find(known.begin(), known.end(), key) == known.end()) known.push_back(key);
  });
}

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
  return compare_in({}, registry, scenario, options);
}

PreparedRun prepare_compared(const Registry& registry, const Scenario& scenario,
                             const Variant& variant, uint64_t seed) {
  require_one_group(scenario, "a comparison");
  Measurements unused;
  return prepare_variant(registry, prepare(registry, scenario, seed).scenario, variant, unused);
}

CompareOutcome compare_in(const RunPlace& place, const Registry& registry, const Scenario& scenario,
                          const CompareOptions& options, std::vector<Conclusion>* of_variants) {
  require_one_group(scenario, "a comparison");
  CompareOutcome out{{}, empty_columns(options.variants)};
  const size_t columns = out.variants.size();
  RunSeries series{
      .count = count_runs(options.seeds, columns), .stop = options.control.stop, .place = place};
  std::optional<Scenario> sampled;
  const auto prepare_nth = [&](uint64_t i, Measurements& column) {
    const uint64_t seed = options.seeds.first + i / columns;
    if (!sampled || sampled->seed != seed) sampled = prepare(registry, scenario, seed).scenario;
    return prepare_variant(registry, *sampled, options.variants[i % columns], column);
  };
  std::vector<Tally> tallies;
  tallies.reserve(columns);
  for (size_t i = 0; i < columns; ++i)
    tallies.emplace_back(prepare_nth(i, out.variants[i]).scenario, Tally::Kind::seeds);
  series.make = [&](uint64_t i) {
    Measurements one;
    JudgedRun judged = execute_measured(prepare_nth(i, one), options.outage, options.control, one);
    return SeriesRun{std::move(judged.summary), encode_measurements(one)};
  };
  series.on_run = [&](uint64_t i, const SeriesRun& made) {
    Measurements& column = out.variants[i % columns];
    add_encoded_measurements(made.attachment, column);
    options.control.report({"runs", i + 1, series.count, column.heading});
  };
  try {
    repeat(series, tallies);
  } catch (const Interrupted&) {  // the unfinished run does not count
  }
  for (Measurements& column : out.variants) column.sort();
  CampaignOutcome all;
  for (size_t i = 0; i < columns; ++i) {
    all.scenarios.emplace_back(tallies[i].finish()).name = out.variants[i].heading;
    if (of_variants != nullptr) of_variants->push_back(conclude(all.scenarios.back()));
  }
  all.interrupted = options.control.stopped();
  set_conclusion(out, conclude(all));
  return out;
}

}  // namespace ordain::api
