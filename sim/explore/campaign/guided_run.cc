#include "sim/explore/campaign/guided_run.h"

#include <algorithm>

#include "sim/base/text.h"
#include "sim/scenario/additions.h"
#include "sim/scenario/settings.h"
#include "sim/scenario/site_name.h"
#include "sim/scenario/swarm/disabled_timers.h"
#include "sim/scenario/swarm/drawn_reader.h"
#include "sim/scenario/swarm/variants.h"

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

bool sets(const std::vector<std::string>& settings, std::string_view start) {
  return std::any_of(settings.begin(), settings.end(),
                     [&](const std::string& setting) { return setting.starts_with(start); });
}

// Adds what the strategy has chosen to what the swarm's ranges have sampled, or replaces it.
void note_settings(const std::vector<std::string>& settings, Scenario& scenario) {
  const auto note = [&](const char* words) {
    scenario.sampled_ranges.push_back({scenario.drawn.emplace_back(words)});
  };
  const bool only_safety = sets(settings, "/liveness=false");
  if (sets(settings, "/clients=")) {
    std::erase_if(scenario.drawn, [](const auto& one) { return one.starts_with("clients"); });
    std::erase_if(scenario.sampled_ranges,
                  [](const auto& one) { return one.path.starts_with("clients"); });
    if (only_safety) return note("reading clients");
    const Value& clients = *scenario.tree.find("clients");
    scenario.drawn.push_back("clients " + write_value_inline(clients));
    scenario.sampled_ranges.push_back({"clients", clients});
  }
  if (only_safety) note("safety only");
  if (sets(settings, default_swarm::kSwarmOff)) note("a few intense faults");
}

PreparedRun with_settings(const Scenario& drawn, const std::vector<std::string>& settings,
                          const Registry& registry) {
  return prepare_run(DrawnReader::read_again(drawn, registry, settings), registry, drawn.seed);
}

}  // namespace

GuidedRun::GuidedRun(const RunOrder& order, std::optional<Overrides> echoes)
    : order_(order), start_{order.index, order.seed, &setting_, &order.scenario} {
  *start_.tape = order.tape;
  order.strategy.begin(start_);
  PreparedRun prepared = prepare_run(order.scenario, order.registry, start_.seed);
  scenario_ = std::move(prepared.scenario);
  spec_ = std::move(prepared.spec);
  const TimingDemands demands(spec_);
  leaves_picks_ = demands.progress;
  if (!demands.progress && !demands.speed) {
    change_workload();
    aims_ = order.strategy.aim(scenario_, order.registry);
  }
  if (echoes) {
    echoes_ = std::move(*echoes);
  } else {
    trial_ = order.strategy.echoes();
  }
  if (aims_ != nullptr) aims_->change(spec_);
  setting_ = {spec_.group().servers, spec_.network};
  if (aims_ == nullptr && order.strategy.answers_after_start()) draw_network();
}

void GuidedRun::change_workload() {
  workload_ = order_.strategy.workload(scenario_, order_.registry);
  if (workload_.empty()) return;
  PreparedRun changed = with_settings(scenario_, workload_, order_.registry);
  changed.scenario.drawn = std::move(scenario_.drawn);
  changed.scenario.sampled_ranges = std::move(scenario_.sampled_ranges);
  note_settings(workload_, changed.scenario);
  scenario_ = std::move(changed.scenario);
  spec_ = std::move(changed.spec);
}

std::vector<std::string> GuidedRun::settings() const {
  std::vector<std::string> out = workload_;
  if (aims_ == nullptr) return out;
  for (std::string& setting : aims_->settings()) out.push_back(std::move(setting));
  return out;
}

void GuidedRun::add_listeners(RunSpec& spec) {
  if (aims_ != nullptr) aims_->listen(spec);
  if (!order_.strategy.wants_coverage()) return;
  const Protocol* protocol = order_.registry.find(order_.scenario.protocol);
  spec.group().properties.push_back(
      [facts = all_facts(*protocol, order_.scenario.groups.back().plan),
       servers = spec.group().servers, log = &log_] { return make_coverage(facts, servers, log); });
}

JudgedRun GuidedRun::run(const Guide::Note& note, const Guide::Note& note_skip,
                         const RunWatch& watch) {
  Guide guide(order_.strategy, spec_.overrides, log_);
  guide.set_note(note);
  if (leaves_picks_) guide.leave_picks();
  if (aims_ != nullptr && note) {
    for (const auto& [site, value] : aims_->switched_off()) note(site, value);
  }
  if (!echoes_.empty()) guide.set_answers(echoes_);
  Steering steering{&guide, order_.strategy.wants_deliveries() || is_trial(), aims_ != nullptr};
  steering.omits_digest = omits_digest_;
  steering.add_listeners = [this](RunSpec& spec) { add_listeners(spec); };
  steering.on_start = [&](World& world) {
    setting_.started_network = &world.network();
    if (is_trial())
      guide.set_observer([this, &world](const auto& event) { trial_->observe(event, world); });
    if (!order_.strategy.answers_after_start() && echoes_.empty())
      world.choices().set_strategy(nullptr);
    // The overrides of aims serve only to sample the swarm.
    if (aims_ != nullptr && scenario_.overrides.empty()) world.choices().set_overrides(nullptr);
  };
  Overrides skips;
  const Guide::Note on_skip =
      note_skip ? note_skip : [&](const Site& site, uint64_t value) { skips[site] = value; };
  if (aims_ != nullptr || is_trial()) {
    steering.before_step = [&](World& world) {
      if (aims_ != nullptr) aims_->before_step(world, on_skip);
      if (is_trial()) trial_->before_step(world, note);
    };
  }
  StepKinds kinds(aims_ != nullptr ? aims_->step_listener() : nullptr);
  Evidence occurred;
  const auto runs_programs = [](const GroupSpec& group) { return group.runs_programs(); };
  if (std::none_of(spec_.groups.begin(), spec_.groups.end(), runs_programs)) {
    steering.steps = &kinds;
    steering.after_steps = [&](World& world) {
      const ScenarioGroup& group = scenario_.groups.back();
      const Protocol& protocol = *order_.registry.find(group.protocol);
      occurred = kinds.evidence(world, disabled_client_timers(protocol, group.plan));
    };
  }
  JudgedRun out = execute(scenario_, std::move(spec_), watch, steering);
  auto& [result, summary] = out;
  if (note && result.undecided_cause.gave_up()) {  // keep_fired() then keeps the skipped aims
    for (const auto& [site, value] : skips) note(site, value);
  }
  StepKinds::move_evidence(occurred, summary.evidence);
  summary.learned = {order_.index, seed(), result.messages.sent, order_.strategy.plan(),
                     std::move(log_.covered)};
  summary.swarm = scenario_.drawn;
  summary.swarm.insert(summary.swarm.end(), result.swarm.on.begin(), result.swarm.on.end());
  return out;
}

// How the seed's swarm leaves the network: what the strategy has to keep to.
void GuidedRun::draw_network() {
  if (spec_.swarm.empty()) return;
  Choices choices(start_.seed);
  choices.set_overrides(spec_.overrides);
  DiskConfig disk = spec_.disk;
  ClockConfig clocks = spec_.clocks;
  std::vector<FaultRule> faults;
  draw_swarm(spec_.swarm, choices, setting_.network, disk, clocks, faults);
}

Overrides chosen_echoes(const RunOrder& order, const RunWatch& watch) {
  RunWatch blind;
  blind.stop = watch.stop;
  GuidedRun trial(order);
  trial.omit_digest();
  trial.run({}, {}, blind);
  return trial.echoes();
}

WatchedRun run_watched(const RunOrder& order, const RunWatch& watch) {
  std::optional<GuidedRun> guided(std::in_place, order);
  if (guided->is_trial()) guided.emplace(order, chosen_echoes(order, watch));
  Overrides answered;
  auto [result, summary] =
      guided->run([&](const Site& site, uint64_t value) { answered[site] = value; }, {}, watch);
  summary.answered = std::move(answered);
  if (AimedFaults* aims = guided->aims()) aims->keep_fired(result);
  summary.settings = guided->settings();
  return {guided->scenario(), std::move(result), std::move(summary)};
}

void write_choices(Value& tree, const PreparedRun& prepared, const Registry& registry,
                   const RunSummary& run) {
  apply_settings(tree, run.settings);
  Overrides overrides = run.answered;
  overrides.insert(prepared.scenario.overrides.begin(), prepared.scenario.overrides.end());
  if (overrides.empty()) return;
  const SiteNames names(
      sets(run.settings, "/clients=")
          ? make_cast(with_settings(prepared.scenario, run.settings, registry).spec)
          : make_cast(prepared.spec));
  tree.set("overrides", write_overrides(overrides, names));
}

Scenario with_choices(Scenario scenario, const Registry& registry, const RunSummary& run) {
  scenario.seed = run.seed();
  if (!run.has_choices()) return scenario;
  const PreparedRun prepared = prepare_run(scenario, registry, run.seed());
  Value tree = with_known_inputs(prepared.scenario.tree);
  tree.erase("reach");  // it describes a campaign, and this is one run
  tree.set("seed", Value::string("0x" + hex64(run.seed())));
  write_choices(tree, prepared, registry, run);
  Scenario out = read_scenario(std::move(tree), scenario.source, registry);
  out.has_chosen_faults = true;
  out.drawn = prepared.scenario.drawn;
  out.sampled_ranges = prepared.scenario.sampled_ranges;
  note_settings(run.settings, out);
  return out;
}

}  // namespace ordain
