#include "sim/explore/campaign/run_one.h"

#include "sim/explore/campaign/activity.h"
#include "sim/explore/campaign/lost_run.h"
#include "sim/explore/campaign/watched_run.h"
#include "sim/explore/strategy/aimed_faults.h"
#include "sim/explore/strategy/guide.h"
#include "sim/run/verify.h"
#include "sim/scenario/additions.h"
#include "sim/scenario/prepared_run.h"
#include "sim/scenario/repro.h"
#include "sim/scenario/settings.h"
#include "sim/scenario/site_name.h"

namespace ordain {
namespace {

// Whether a property demands progress or speed while faults are injected. Such a demand is met
// under random timing, but not against an adversary.
struct TimingDemands {
  explicit TimingDemands(const RunSpec& spec) {
    for (const GroupSpec& group : spec.groups) {
      for (const auto& make : group.properties) {
        const std::unique_ptr<Property> property = make();
        progress |= property->asks_for_progress();
        speed |= property->measures_time();
      }
    }
  }
  bool progress = false;
  bool speed = false;
};

// A scenario as a seed and a strategy make it.
class GuidedRun {
 public:
  explicit GuidedRun(const RunOrder& order)
      : order_(order), start_{order.index, order.seed, &setting_, &order.scenario} {
    order.strategy.begin(start_);
    PreparedRun prepared = prepare_run(order.scenario, order.registry, start_.seed);
    scenario_ = std::move(prepared.scenario);
    spec_ = std::move(prepared.spec);
    const TimingDemands demands(spec_);
    leaves_picks_ = demands.progress;
    activity_.watch(spec_);
    if (!demands.progress && !demands.speed) aims_ = order.strategy.aim(scenario_, order.registry);
    if (aims_ != nullptr) {
      aims_->change(spec_);
      aims_->listen(spec_);
    }
    setting_ = {spec_.group().servers, spec_.network};
    if (aims_ == nullptr && order.strategy.answers_after_start()) draw_network();
    if (!order.strategy.wants_coverage()) return;
    const Protocol* protocol = order.registry.find(order.scenario.protocol);
    spec_.group().properties.push_back(
        [facts = all_facts(*protocol, order.scenario.groups.back().plan),
         servers = spec_.group().servers,
         log = &log_] { return make_coverage(facts, servers, log); });
  }
  GuidedRun(const GuidedRun&) = delete;

  uint64_t seed() const { return start_.seed; }
  const Scenario& scenario() const { return scenario_; }
  const RunSpec& spec() const { return spec_; }
  const CoverageLog& log() const { return log_; }
  const Activity& activity() const { return activity_; }
  AimedFaults* aims() const { return aims_; }  // null: the strategy adds no faults

  // `note` is told of the strategy's answers, and `note_skip` of the aims that must not fire.
  RunResult run(const Guide::Note& note, const Guide::Note& note_skip = {},
                const RunWatch& watch = {}) {
    Guide guide(order_.strategy, spec_.overrides, log_);
    guide.set_note(note);
    if (leaves_picks_) guide.leave_picks();
    if (aims_ != nullptr && note) {
      for (const auto& [site, value] : aims_->switched_off()) note(site, value);
    }
    RunOptions options;
    options.strategy = &guide;
    options.record_trace = order_.strategy.wants_deliveries() || watch.on_event;
    options.record_history = watch.keep_history;
    Run run(spec_, start_.seed, options);
    World& world = run.world();
    setting_.started_network = &world.network();
    if (options.record_trace) guide.follow(world.trace());
    if (!order_.strategy.answers_after_start()) world.choices().set_strategy(nullptr);
    if (aims_ != nullptr) world.choices().set_overrides(nullptr);  // the swarm has been drawn
    const auto show_events = [&] {
      if (!watch.on_event) return;
      for (const TraceEvent& event : world.trace().events()) watch.on_event(event, scenario_);
    };
    do {
      show_events();
      guide.forget();
      if (aims_ != nullptr) aims_->before_step(world, note_skip);
    } while (run.step());
    show_events();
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
  Activity activity_;
  bool leaves_picks_ = false;
  AimedFaults* aims_ = nullptr;
};

std::shared_ptr<const Overrides> merged(const std::shared_ptr<const Overrides>& fixed,
                                        const Overrides& answered) {
  auto out = std::make_shared<Overrides>(answered);
  if (fixed) out->insert(fixed->begin(), fixed->end());
  return out;
}

RunSummary summary_of(const RunOrder& order, const GuidedRun& guided, const RunResult& result) {
  RunSummary out = summarize(guided.scenario(), result, guided.aims() != nullptr);
  out.learned = {order.index, guided.seed(), result.messages.sent, order.strategy.plan(),
                 guided.log().covered};
  out.evidence.add(guided.activity().evidence());
  out.swarm = guided.scenario().drawn;
  out.swarm.insert(out.swarm.end(), result.swarm.on.begin(), result.swarm.on.end());
  return out;
}

// The same run without the strategy: same digest, or where the two come apart.
void verify_run(const GuidedRun& guided, const RunOrder& order, RunSummary& summary) {
  RunSpec spec = prepare_run(order.scenario, order.registry, guided.seed()).spec;
  if (guided.aims() != nullptr) guided.aims()->change(spec);
  if (!summary.answered.empty()) spec.overrides = merged(spec.overrides, summary.answered);
  // Copies of one started program agree even if two starts of it do not.
  const bool has_programs = spec.group().runs_programs();
  // Real time decides how much a program logs before it reaches a limit of the runner.
  const bool may_differ = has_programs && summary.verdict == Verdict::undecided;
  const bool compares_starts = has_programs && (!may_differ || order.always_verifies);
  const bool same = may_differ || (has_programs && order.always_verifies) ||
                    run(spec, summary.seed()).digest == summary.digest;
  const std::optional<Divergence> divergence =
      same && !compares_starts ? std::nullopt : verify(spec, summary.seed());
  summary.verified = same && !divergence;
  if (summary.verified) return;
  summary.divergence = divergence ? divergence->text() : "a second run had a different digest";
}

}  // namespace

RunSummary run_one(const RunOrder& order) {
  std::vector<std::pair<Site, uint64_t>> answered;
  const Guide::Note note = [&](const Site& site, uint64_t value) {
    answered.emplace_back(site, value);
  };
  GuidedRun guided(order);
  // A strategy that answers for each message repeats the few runs whose answers are needed. One
  // that aims gives few answers, and a second beginning would replace its aims.
  const bool repeats = order.strategy.answers_after_start() && guided.aims() == nullptr;
  const RunResult result = guided.run(repeats ? Guide::Note{} : note);
  RunSummary summary = summary_of(order, guided, result);
  const bool failed = summary.verdict != Verdict::pass;
  if (!failed && !order.always_verifies && order.index % kVerifyEach != kVerifyEach - 1)
    return summary;
  if (repeats) GuidedRun(order).run(note);  // the same beginning gives the same answers
  for (const auto& [site, value] : answered) summary.answered[site] = value;
  if (AimedFaults* aims = guided.aims()) {
    aims->keep_fired(result);
    if (failed) summary.settings = aims->settings();
  }
  if (order.always_verifies || order.verifies_violation || summary.violations.empty())
    verify_run(guided, order, summary);
  if (!failed) summary.answered.clear();
  return summary;
}

WatchedRun run_watched(const RunOrder& order, const RunWatch& watch) {
  Overrides answered;
  GuidedRun guided(order);
  RunResult result =
      guided.run([&](const Site& site, uint64_t value) { answered[site] = value; }, {}, watch);
  RunSummary summary = summary_of(order, guided, result);
  summary.answered = std::move(answered);
  if (AimedFaults* aims = guided.aims()) {
    aims->keep_fired(result);
    summary.settings = aims->settings();
  }
  return {guided.scenario(), std::move(result), std::move(summary)};
}

uint64_t seed_of_run(const RunOrder& order) { return GuidedRun(order).seed(); }

std::vector<std::string> settings_of_run(const RunOrder& order) {
  const GuidedRun guided(order);
  return guided.aims() != nullptr ? guided.aims()->settings() : std::vector<std::string>{};
}

void note_answers(const RunOrder& order, const std::function<void(const Site&, uint64_t)>& note) {
  GuidedRun(order).run(note, note);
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
  apply_settings(tree, summary.settings);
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
