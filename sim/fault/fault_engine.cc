#include "sim/fault/fault_engine.h"

#include <algorithm>

#include "sim/base/assert.h"
#include "sim/fault/comparison.h"

namespace ordain {

bool matches(const FactPattern& pattern, const FactEvent& event, NodeId reporter) {
  if (pattern.type != event.fact.type) return false;
  if (pattern.node.valid() && pattern.node != reporter) return false;
  if (pattern.group != kAnyGroup && pattern.group != event.group) return false;
  return std::all_of(pattern.where.begin(), pattern.where.end(), [&](const FactCondition& c) {
    return c.test ? c.test(event) : holds(event.fact.words[c.field], c.comparison, c.value);
  });
}

void FaultEngine::reset(std::vector<FaultRule> rules) {
  rules_ = std::move(rules);
  places_.clear();
  fact_rules_.clear();
  for (uint32_t place = 0; place < rules_.size(); ++place) {
    if (rules_[place].id == kByPlace) rules_[place].id = place;
    places_.emplace_back(rules_[place].id, place);
    const Trigger& trigger = rules_[place].trigger;
    if (trigger.kind != TriggerKind::fact) continue;
    // A row without a type keeps watches_facts() true. The others are the rules that can fire now.
    if (fact_rules_.empty()) fact_rules_.emplace_back(nullptr, 0);
    if (trigger.fact.type != nullptr && !trigger.needs_arming)
      fact_rules_.emplace_back(trigger.fact.type, place);
  }
  note_awaited_facts();
  std::sort(places_.begin(), places_.end());
  states_.assign(rules_.size(), State{});
  stopped_ = false;
  has_crash_points_ = std::any_of(rules_.begin(), rules_.end(), [](const FaultRule& rule) {
    return rule.crash_point.has_value();
  });
}

void FaultEngine::add(FaultRule rule) {
  const std::pair entry(rule.id, static_cast<uint32_t>(rules_.size()));
  places_.insert(std::upper_bound(places_.begin(), places_.end(), entry), entry);
  rules_.push_back(std::move(rule));
  states_.emplace_back();
}

void FaultEngine::set_fault(uint32_t id, const FaultRule& like) {
  FaultRule& changed = rules_[place_of(id)];
  changed.action = like.action;
  changed.crash_point = like.crash_point;
}

bool FaultEngine::has(uint32_t id) const {
  const auto found = std::lower_bound(places_.begin(), places_.end(), std::pair(id, 0u));
  return found != places_.end() && found->first == id;
}

uint32_t FaultEngine::place_of(uint32_t id) const {
  const auto found = std::lower_bound(places_.begin(), places_.end(), std::pair(id, 0u));
  SIM_ASSERT(found != places_.end() && found->first == id);
  return found->second;
}

bool FaultEngine::exhausted(uint32_t place) const {
  const uint32_t times = rules_[place].trigger.times;
  return stopped_ || rules_[place].trigger.needs_arming ||
         (times != 0 && states_[place].strikes >= times);
}

// The rule's next strike, counted from `from`: an interval (of a recurring rule) and a delay later.
Strike FaultEngine::schedule(uint32_t place, Time from, const Choices& choices) {
  const Trigger& trigger = rules_[place].trigger;
  const StrikeId id{rules_[place].id, states_[place].strikes++};
  Time at = from;
  if (trigger.kind == TriggerKind::every) {
    at = at + Duration{choose_between(FaultAspect::interval, trigger.every_low.ns,
                                      trigger.every_high.ns, id, choices)};
  }
  if (trigger.after_high.ns > 0) {
    at = at + Duration{choose_between(FaultAspect::after, trigger.after_low.ns,
                                      trigger.after_high.ns, id, choices)};
  }
  return {id, at, kNoNode};
}

std::vector<Strike> FaultEngine::initial(const Choices& choices) {
  std::vector<Strike> out;
  for (uint32_t i = 0; i < rules_.size(); ++i) {
    if (rules_[i].trigger.kind == TriggerKind::fact || rules_[i].trigger.needs_arming) continue;
    out.push_back(schedule(i, rules_[i].trigger.at, choices));
  }
  return out;
}

std::optional<Strike> FaultEngine::arm(uint32_t id, Time now, const Choices& choices) {
  const uint32_t place = place_of(id);
  Trigger& trigger = rules_[place].trigger;
  const bool was_off = std::exchange(trigger.needs_arming, false);
  if (was_off && trigger.kind == TriggerKind::fact && trigger.fact.type != nullptr) {
    const auto is_earlier = [&](const auto& row) { return row.second <= place; };
    fact_rules_.emplace(std::partition_point(fact_rules_.begin(), fact_rules_.end(), is_earlier),
                        trigger.fact.type, place);
    note_awaited_facts();
  }
  if (!was_off || trigger.kind == TriggerKind::fact) return std::nullopt;
  return schedule(place, now, choices);
}

void FaultEngine::on_fact(const FactEvent& event, NodeId reporter, const Choices& choices,
                          std::vector<Strike>& out) {
  on_fact(event, reporter, choices, out, nullptr);
}

void FaultEngine::on_fact(const FactEvent& event, NodeId reporter, const Choices& choices,
                          std::vector<Strike>& out,
                          const std::function<bool(const FaultRule&)>& admits) {
  for (const auto& [type, i] : fact_rules_) {
    if (type != event.fact.type || !matches(rules_[i].trigger.fact, event, reporter)) continue;
    if (admits && !admits(rules_[i])) continue;
    if (const auto strike = on_match(i, event.time, reporter, choices)) out.push_back(*strike);
  }
  if (out.empty()) return;
  std::erase_if(fact_rules_,
                [&](const auto& row) { return row.first != nullptr && is_spent(row.second); });
  note_awaited_facts();
}

void FaultEngine::note_awaited_facts() {
  awaited_bits_ = 0;
  for (const auto& [type, place] : fact_rules_) {
    if (type != nullptr) awaited_bits_ |= uint64_t{1} << (type->tag % 64);
  }
}

std::optional<Strike> FaultEngine::on_match(uint32_t place, Time now, NodeId reporter,
                                            const Choices& choices) {
  if (exhausted(place) || ++states_[place].matches < rules_[place].trigger.nth) return std::nullopt;
  Strike out = schedule(place, now, choices);
  out.reporter = reporter;
  return out;
}

bool FaultEngine::next(StrikeId struck, Time now, const Choices& choices, Strike& out) {
  const uint32_t place = place_of(struck.rule);
  if (rules_[place].trigger.kind != TriggerKind::every || exhausted(place)) return false;
  out = schedule(place, now, choices);
  return true;
}

Duration FaultEngine::lasts(StrikeId id, const Choices& choices) const {
  const FaultRule& rule = this->rule(id);
  if (rule.for_high.ns <= 0) return {};
  return {choose_between(FaultAspect::duration, rule.for_low.ns, rule.for_high.ns, id, choices)};
}

uint32_t FaultEngine::loss_seed(StrikeId id, const Choices& choices) const {
  constexpr int64_t kLossSeeds = 60'000;
  if (rule(id).loss_seed != 0 || !has_crash_points_) return rule(id).loss_seed;
  return static_cast<uint32_t>(choose_between(FaultAspect::amount, 1, kLossSeeds, id, choices));
}

}  // namespace ordain
