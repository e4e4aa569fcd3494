#include "sim/explore/strategy/aimed_faults.h"

#include <algorithm>
#include <memory>
#include <utility>

#include "sim/base/text.h"
#include "sim/scenario/additions.h"
#include "sim/scenario/fault_writer.h"
#include "sim/world/driver_node.h"

namespace ordain {
namespace {

constexpr uint32_t kFirstAimId = 5000;

uint32_t id_of_rule(const FaultRule& rule, uint32_t place) {
  return rule.id == kByPlace ? place : rule.id;
}

}  // namespace

class AimedFaults::Listener final : public PropertyOf<Listener> {
 public:
  explicit Listener(AimedFaults* aims) : aims_(aims) {}
  std::string_view name() const override { return "aimed_faults"; }
  std::vector<const FactType*> facts() const override { return aims_->plan_.kinds; }
  void on_fact(const FactEvent& event, Report& /*report*/) override { aims_->hear(event); }

 private:
  AimedFaults* aims_;
};

std::vector<const FactType*> fact_kinds(const Scenario& scenario, const Registry& registry) {
  std::vector<const Protocol*> protocols;
  std::vector<const FactType*> out;
  for (const ScenarioGroup& group : scenario.groups) {
    const Protocol* protocol = registry.find(group.protocol);
    if (std::find(protocols.begin(), protocols.end(), protocol) != protocols.end()) continue;
    protocols.push_back(protocol);
    // Of equal names, a rule means the last.
    for (const FactType* kind : all_facts(*protocol, group.plan)) {
      std::erase_if(out, [&](const FactType* other) { return other->tag == kind->tag; });
      out.push_back(kind);
    }
  }
  return out;
}

AimedFaults::AimedFaults(const Scenario& scenario, AimPlan plan)
    : scenario_(scenario),
      plan_(std::move(plan)),
      reports_(plan_.kinds.size()),
      waiting_(plan_.kinds.size()),
      firings_(plan_.sources.size()) {
  for (size_t aim = 0; aim < plan_.aims.size(); ++aim) add_id();
  plan_.aims.resize(ids_.size());
  const std::vector<Aim>& aims = plan_.aims;
  for (size_t aim = 0; aim < aims.size(); ++aim) waiting_[aims[aim].kind].push_back(aim);
  for (std::vector<size_t>& waiting : waiting_) {
    std::sort(waiting.begin(), waiting.end(), [&](size_t a, size_t b) {
      return std::pair(aims[a].nth, a) > std::pair(aims[b].nth, b);
    });
  }
  for (size_t source = 0; source < plan_.sources.size(); ++source) {
    const bool aimed =
        std::count(plan_.step_sources.begin(), plan_.step_sources.end(), source) > 0 ||
        std::any_of(aims.begin(), aims.end(), [&](const Aim& aim) { return aim.source == source; });
    if (aimed && plan_.sources[source].is_limited()) replaced_.push_back(plan_.sources[source]);
  }
}

bool AimedFaults::add_id() {
  const std::vector<FaultRule>& own = scenario_.faults;
  for (uint32_t id = ids_.empty() ? kFirstAimId : ids_.back() + 1; id < kFirstSwarmRule; ++id) {
    const auto has_id = [&](const FaultRule& rule) { return rule.id == id; };
    if (id < own.size() || std::any_of(own.begin(), own.end(), has_id)) continue;
    ids_.push_back(id);
    return true;
  }
  return false;
}

FaultRule AimedFaults::rule_of(size_t aim) const {
  const Aim& planned = plan_.aims[aim];
  FaultRule out{ids_[aim], "", {}, planned.action, planned.lasts, planned.lasts};
  out.trigger.kind = TriggerKind::fact;
  if (planned.step.empty()) out.trigger.fact.type = plan_.kinds[planned.kind];
  out.trigger.step = planned.step;
  out.trigger.after_writes = planned.after_writes;
  out.trigger.nth = planned.nth;
  out.trigger.after_low = out.trigger.after_high = planned.after;
  return out;
}

bool AimedFaults::is_replaced(uint32_t place) const {
  return std::any_of(replaced_.begin(), replaced_.end(), [&](const FaultSource& source) {
    return !source.of_swarm && source.place == place;
  });
}

LivenessSpec AimedFaults::liveness() const {
  return {scenario_.liveness.on, scenario_.liveness.bound + scenario_.duration - plan_.duration,
          scenario_.liveness.grace};
}

Overrides AimedFaults::switched_off() const {
  Overrides out;
  for (const FaultSource& source : replaced_) {
    if (source.of_swarm) out[source.switch_site()] = 0;
  }
  return out;
}

void AimedFaults::change(RunSpec& spec) const {
  spec.faults.clear();
  spec.faults.reserve(scenario_.faults.size() + plan_.aims.size());
  for (uint32_t place = 0; place < scenario_.faults.size(); ++place) {
    if (is_replaced(place)) continue;
    FaultRule& rule = spec.faults.emplace_back(scenario_.faults[place]);
    rule.id = id_of_rule(rule, place);
  }
  for (size_t aim = 0; aim < plan_.aims.size(); ++aim) spec.faults.push_back(rule_of(aim));
  spec.duration = plan_.duration;
  spec.liveness = liveness();
  spec.overrides = with_own_overrides(switched_off());
}

std::shared_ptr<const Overrides> AimedFaults::with_own_overrides(Overrides more) const {
  more.insert(scenario_.overrides.begin(), scenario_.overrides.end());
  return more.empty() ? nullptr : std::make_shared<const Overrides>(std::move(more));
}

std::vector<std::string> AimedFaults::settings() const {
  const WriteContext context{scenario_.nodes, scenario_.network, scenario_.disk};
  Value faults = Value::array();
  for (uint32_t place = 0; place < scenario_.faults.size(); ++place) {
    if (is_replaced(place)) continue;
    const FaultRule& rule = scenario_.faults[place];
    const Value* written = scenario_.tree.at_pointer("/faults/" + std::to_string(place));
    faults.items.push_back(written != nullptr ? *written : write_fault(rule, context));
    if (faults.items.size() == place + 1) continue;
    faults.items.back().set("id", Value::number(int64_t{id_of_rule(rule, place)}));
  }
  const bool same = plan_.aims.empty() && faults.items.size() == scenario_.faults.size();
  for (size_t aim = 0; aim < plan_.aims.size(); ++aim) {
    faults.items.push_back(write_fault(rule_of(aim), context));
  }
  std::vector<std::string> out;
  if (!same) out.push_back("/faults=" + write_value_inline(faults));
  if (const Value* listed = scenario_.tree.find("keep_faults"); listed != nullptr && !same) {
    Value kept = *listed;
    for (uint32_t place = 0; place < scenario_.faults.size(); ++place) {
      const std::string id = std::to_string(id_of_rule(scenario_.faults[place], place));
      if (is_replaced(place))
        std::erase_if(kept.items, [&](const Value& one) { return one.text == id; });
    }
    if (kept.items.size() < listed->items.size())
      out.push_back("/keep_faults=" + write_value_inline(kept));
  }
  if (plan_.duration == scenario_.duration) return out;
  out.push_back("/duration=" + format_duration(plan_.duration));
  if (scenario_.liveness.on) {
    out.push_back(R"(/liveness={"bound": ")" + format_duration(liveness().bound) +
                  R"(", "grace": ")" + format_duration(liveness().grace) + "\"}");
  }
  return out;
}

void AimedFaults::listen(RunSpec& spec) {
  for (GroupSpec& group : spec.groups) {
    group.properties.emplace_back([this] { return std::make_unique<Listener>(this); });
  }
}

void AimedFaults::hear(const FactEvent& event) {
  const auto found = std::find(plan_.kinds.begin(), plan_.kinds.end(), event.fact.type);
  const auto kind = static_cast<size_t>(found - plan_.kinds.begin());
  const uint64_t nth = ++reports_[kind];
  for (std::vector<size_t>& waiting = waiting_[kind];
       !waiting.empty() && plan_.aims[waiting.back()].nth == nth; waiting.pop_back()) {
    due_.push_back({waiting.back(), targeted_reporter(scenario_.nodes, event),
                    event.time + plan_.aims[waiting.back()].after});
  }
}

bool AimedFaults::admit(const Due& due, const Groups& nodes) {
  const Aim& aim = plan_.aims[due.aim];
  const FaultSource& source = plan_.sources[aim.source];
  if (aim.at_reporter && !due.reporter.valid()) return false;
  if (aim.at_reporter && !may_choose(source.rule->action, due.reporter, nodes)) return false;
  std::vector<Time> firings = firings_[aim.source];
  firings.insert(std::upper_bound(firings.begin(), firings.end(), due.time), due.time);
  if (!source.spacing.allows(firings)) return false;
  firings_[aim.source] = std::move(firings);
  return true;
}

StepKinds::Listener AimedFaults::step_listener() {
  if (!plan_.aim_at_steps) return {};
  return [this](World& world, const HandlerStep& step, const CountedKind& kind,
                const StepKinds& all) { plan_.aim_at_steps(*this, world, step, kind, all); };
}

bool AimedFaults::aim_at_step(World& world, NodeId node, Aim aim) {
  if (!add_id()) return false;
  bool hits = true;
  if (aim.after_writes && !aim.at_reporter) {
    const Action sampled = world.drawn(aim.action, {ids_.back(), 0}, node);
    hits = std::count(sampled.target()->nodes.begin(), sampled.target()->nodes.end(), node) > 0;
  }
  const Due due{plan_.aims.size(), node, world.now() + aim.after};
  plan_.aims.push_back(std::move(aim));
  if (!hits || !admit(due, world.groups())) {
    plan_.aims.pop_back();
    ids_.pop_back();
    return false;
  }
  FaultRule rule = rule_of(due.aim);
  rule.trigger.nth = 1;  // it has not seen the earlier matches
  world.add_step_rule(std::move(rule));
  if (on_new_aim_) on_new_aim_();
  return true;
}

// Overrides slow every choice down, so the world has them only until the skipped aims have passed.
void AimedFaults::check_due(World& world, const Note& note) {
  const size_t before = skipped_.size();
  for (const Due& due : due_) {
    if (admit(due, world.groups())) continue;
    const Site skip{Stream::fault, static_cast<uint8_t>(FaultAspect::skip), ids_[due.aim], 0, 0};
    skipped_[skip] = 1;
    skipped_until_ = std::max(skipped_until_, due.time);
    if (note) note(skip, 1);
  }
  due_.clear();
  if (skipped_.size() > before) {
    world.choices().set_overrides(with_own_overrides(skipped_));
  } else if (world.now() > skipped_until_) {
    skipped_.clear();
    world.choices().set_overrides(with_own_overrides({}));
  }
}

void AimedFaults::keep_fired(const RunResult& result) {
  // An aim that does not fire may still take a step, and the limits of a run count steps.
  if (result.undecided_cause.gave_up()) return;
  size_t kept = 0;
  for (size_t aim = 0; aim < ids_.size(); ++aim) {
    const auto is_aim = [&](const StruckFault& fault) { return fault.id.rule == ids_[aim]; };
    // An interrupted write is delayed even if max_down spares its node.
    if (!plan_.aims[aim].after_writes &&
        std::none_of(result.struck.begin(), result.struck.end(), is_aim))
      continue;
    plan_.aims[kept] = plan_.aims[aim];
    ids_[kept++] = ids_[aim];
  }
  plan_.aims.resize(kept);
  ids_.resize(kept);
}

}  // namespace ordain
