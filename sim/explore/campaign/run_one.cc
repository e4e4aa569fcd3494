#include "sim/explore/campaign/run_one.h"

#include "sim/explore/campaign/lost_run.h"
#include "sim/explore/strategy/guide.h"
#include "sim/run/verify.h"
#include "sim/scenario/prepared_run.h"
#include "sim/scenario/repro.h"
#include "sim/scenario/site_name.h"

namespace ordain {
namespace {

bool asks_for_progress(const RunSpec& spec) {
  for (const GroupSpec& group : spec.groups) {
    for (const auto& make : group.properties) {
      if (make()->asks_for_progress()) return true;
    }
  }
  return false;
}

// A scenario as a seed and a strategy make it.
class GuidedRun {
 public:
  explicit GuidedRun(const RunOrder& order)
      : order_(order), start_{order.index, order.seed, &setting_} {
    order.strategy.begin(start_);
    PreparedRun prepared = prepare_run(order.scenario, order.registry, start_.seed);
    scenario_ = std::move(prepared.scenario);
    spec_ = std::move(prepared.spec);
    setting_ = {spec_.group().servers, spec_.network};
    draw_network();
    if (!order.strategy.wants_coverage()) return;
    const Protocol* protocol = order.registry.find(order.scenario.protocol);
    spec_.group().properties.push_back(
        [facts = protocol->facts, servers = spec_.group().servers, log = &log_] {
          return make_coverage(facts, servers, log);
        });
  }
  GuidedRun(const GuidedRun&) = delete;

  uint64_t seed() const { return start_.seed; }
  const Scenario& scenario() const { return scenario_; }
  const RunSpec& spec() const { return spec_; }
  const CoverageLog& log() const { return log_; }

  RunResult run(const Guide::Note& note) {
    log_ = {};
    Guide guide(order_.strategy, spec_.overrides, log_);
    guide.set_note(note);
    if (asks_for_progress(spec_)) guide.leave_picks();
    RunOptions options;
    options.strategy = &guide;
    options.record_trace = order_.strategy.wants_deliveries();
    Run run(spec_, start_.seed, options);
    if (options.record_trace) guide.follow(run.world().trace());
    do {
      guide.forget();
    } while (run.step());
    return run.finish();
  }

 private:
  // How the seed's swarm leaves the network: what the strategy has to keep to.
  void draw_network() {
    if (spec_.swarm.empty()) return;
    Choices choices(start_.seed);
    choices.set_overrides(spec_.overrides);
    DiskConfig disk = spec_.disk;
    ClockConfig clocks = spec_.clocks;
    std::vector<FaultRule> faults;
    draw_swarm(spec_.swarm, choices, setting_.network, disk, clocks, faults);
  }

  const RunOrder& order_;
  RunSetting setting_;
  RunStart start_;
  Scenario scenario_;
  RunSpec spec_;
  CoverageLog log_;
};

std::shared_ptr<const Overrides> merged(const std::shared_ptr<const Overrides>& fixed,
                                        const Overrides& answered) {
  auto out = std::make_shared<Overrides>(answered);
  if (fixed) out->insert(fixed->begin(), fixed->end());
  return out;
}

RunSummary summary_of(const RunOrder& order, const GuidedRun& guided, const RunResult& result) {
  RunSummary out;
  out.learned = {order.index, guided.seed(), result.messages.sent, order.strategy.plan(),
                 guided.log().covered};
  out.verdict = result.verdict;
  out.undecided = result.undecided;
  out.violations = result.violations;
  out.digest = result.digest;
  out.counts = {result.events, result.struck.size(), result.operations.invoked,
                guided.spec().group().servers};
  out.probes = result.probes;
  for (const auto& [names, times] : result.unhandled) {
    out.probes[kUnhandledMark + names.first + kUnhandledMark + names.second] = times;
  }
  out.swarm = guided.scenario().drawn;
  out.swarm.insert(out.swarm.end(), result.swarm.on.begin(), result.swarm.on.end());
  return out;
}

// The same run without the strategy: same digest, or where the two come apart.
void verify_run(const Scenario& scenario, const Registry& registry, RunSummary& summary) {
  RunSpec spec = prepare_run(scenario, registry).spec;
  if (!summary.answered.empty()) spec.overrides = merged(spec.overrides, summary.answered);
  // Copies of one started program agree even if two starts of it do not.
  const bool compares_starts = spec.group().build_cold && summary.verdict != Verdict::undecided;
  const bool same = run(spec, summary.seed()).digest == summary.digest;
  const std::optional<Divergence> divergence =
      same && !compares_starts ? std::nullopt : verify(spec, summary.seed());
  summary.verified = same && !divergence;
  if (summary.verified) return;
  summary.divergence = divergence
                           ? "event " + std::to_string(divergence->event) + ": " + divergence->what
                           : "a second run had a different digest";
}

}  // namespace

RunSummary run_one(const RunOrder& order) {
  GuidedRun guided(order);
  RunSummary summary = summary_of(order, guided, guided.run({}));
  const bool failed = summary.verdict != Verdict::pass;
  if (!failed && order.index % kVerifyEach != kVerifyEach - 1) return summary;
  GuidedRun noted(order);  // the same beginning gives the same answers
  noted.run([&](const Site& site, uint64_t value) { summary.answered[site] = value; });
  verify_run(guided.scenario(), order.registry, summary);
  if (!failed) summary.answered.clear();
  return summary;
}

uint64_t seed_of_run(const RunOrder& order) { return GuidedRun(order).seed(); }

void note_answers(const RunOrder& order, const std::function<void(const Site&, uint64_t)>& note) {
  GuidedRun(order).run(note);
}

Value make_campaign_repro(const Scenario& original, const Registry& registry,
                          const RunSummary& summary, uint64_t fingerprint,
                          const WorkerLimits& limits) {
  const PreparedRun prepared = prepare_run(original, registry, summary.seed());
  const Scenario& scenario = prepared.scenario;
  RunResult result;
  result.seed = summary.seed();
  result.digest = summary.digest;
  result.verdict = summary.verdict;
  result.undecided = summary.undecided;
  result.violations = summary.violations;
  Value tree = make_repro(scenario, result, fingerprint);
  Overrides overrides = summary.answered;
  overrides.insert(scenario.overrides.begin(), scenario.overrides.end());
  if (!overrides.empty()) {
    const SiteNames names(make_cast(prepared.spec));
    tree.set("overrides", write_overrides(overrides, names));
  }
  Value& repro = *tree.find("repro");
  if (!summary.engine.empty()) repro.set("engine", Value::string(summary.engine));
  if (!is_lost(summary)) return tree;
  repro.erase("digest");
  repro.set("limits", Value::object()
                          .with("time", Value::string(format_duration(limits.time)))
                          .with("memory_mb", Value::number(std::to_string(limits.memory >> 20))));
  tree.set("expect", Value::object().with("verdict", Value::string("violation")));
  return tree;
}

}  // namespace ordain
