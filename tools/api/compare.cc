#include <ordain/compare.h>

#include <algorithm>
#include <set>

#include "sim/explore/campaign/tally.h"
#include "sim/scenario/json_reader.h"
#include "sim/scenario/other_protocol.h"
#include "tools/api/drive.h"
#include "tools/api/run_steps.h"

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

void run_variant(const Registry& registry, const Scenario& sampled, const Variant& variant,
                 const CompareOptions& options, Measurements& column, std::optional<Tally>& tally) {
  const OtherProtocol other = with_protocol(sampled, variant.protocol, variant.config, registry);
  for (const std::string& key : other.left_out) {
    std::vector<std::string>& known = column.left_out;
    if (std::find(known.begin(), known.end(), key) == known.end()) known.push_back(key);
  }
  const RunResult result =
      column.run(prepare(registry, other.scenario, sampled.seed).spec, other.scenario.expect,
                 sampled.seed, options.outage, options.control);
  if (!tally) tally.emplace(other.scenario, Tally::Kind::seeds);
  tally->add(summarize(other.scenario, result));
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
  MeasureOptions measuring{spec.group().servers, outage, {}, spec.group().blocked};
  for (const GroupSpec& group : spec.groups) measuring.leaders.push_back(group.leader);
  Meter meter(measuring);
  Time last_response;
  FreshOperationFilter filter;
  DriveOptions options;
  options.stop = control.stop;
  options.see = [&](const TraceEvent& event) {
    if (filter.removes(event)) return;
    meter.take(event);
    const bool responds = event.op.phase == OpPhase::ok || event.op.phase == OpPhase::failed;
    if (event.kind == EventKind::operation && responds) last_response = event.time;
  };
  RunResult result = drive(spec, seed, options);
  filter.correct_counts(result);
  add(result, expect, meter.finish());
  active_ns += last_response.ns;
  return result;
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
  const uint64_t total = (options.seeds.last - options.seeds.first + 1) * out.variants.size();
  uint64_t done = 0;
  std::vector<std::optional<Tally>> tallies(out.variants.size());
  // The swarm samples first, so that all variants get the same samples and their own settings win.
  for_each_seed(registry, scenario, options.seeds, options.control, [&](const PreparedRun& run) {
    for (size_t i = 0; i < out.variants.size(); ++i) {
      run_variant(registry, run.scenario, options.variants[i], options, out.variants[i],
                  tallies[i]);
      options.control.report({"runs", ++done, total, out.variants[i].heading});
    }
    return true;
  });
  for (Measurements& column : out.variants) column.sort();
  CampaignOutcome all;
  for (std::optional<Tally>& tally : tallies) {
    if (tally) all.scenarios.push_back(tally->finish());
  }
  all.interrupted = options.control.stopped();
  set_conclusion(out, conclude(all));
  return out;
}

}  // namespace ordain::api
