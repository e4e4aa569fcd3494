#include "sim/scenario/swarm/drawn_reader.h"

#include <algorithm>

#include "sim/base/assert.h"
#include "sim/fault/message_fault.h"
#include "sim/scenario/swarm/sampled_overrides.h"
#include "sim/scenario/swarm_ranges.h"

namespace ordain {
namespace {

// Whether a setting can change the rules themselves, or what their words mean.
bool affects_rules(std::string_view pointer) {
  const std::string_view top = pointer.substr(0, pointer.find('/', 1));
  if (top == "/groups")
    return !pointer.ends_with("/nodes") && pointer.find("/config/") == pointer.npos;
  if (top == "/swarm") return pointer != "/swarm/chance";
  return top == "/protocol" || top == "/regions" || top == "/fault_semantics";
}

bool ranges_affect_rules(const Value& ranges) {
  for (size_t i = 0; i < ranges.keys.size(); ++i) {
    const std::vector<std::string> pointers = range_pointers(ranges.keys[i].name, ranges.items[i]);
    if (std::any_of(pointers.begin(), pointers.end(), affects_rules)) return true;
  }
  return false;
}

// Copies an object without the members that `is_left_out` names.
template <class Predicate>
Value object_without(const Value& object, const Predicate& is_left_out) {
  Value out = Value::object();
  out.place = object.place;
  out.keys = object.keys;
  out.items.resize(object.items.size());
  for (size_t i = 0; i < object.keys.size(); ++i) {
    if (!is_left_out(object.keys[i].name)) out.items[i] = object.items[i];
  }
  return out;
}

}  // namespace

DrawnReader::DrawnReader(const Scenario& scenario, const Registry& registry)
    : DrawnReader(scenario, registry,
                  !ranges_affect_rules(*scenario.tree.at_pointer("/swarm/config"))) {
  if (samples_before_overrides(rest_)) rest_.set("overrides", Value::object());
}

Scenario DrawnReader::read_again(const Scenario& drawn, const Registry& registry,
                                 const std::vector<std::string>& settings) {
  SIM_ASSERT(!has_ranges(drawn.tree));
  const auto affects = [](std::string_view setting) {
    return affects_rules(setting.substr(0, setting.find('=')));
  };
  if (drawn.swarm.rules.empty() || std::any_of(settings.begin(), settings.end(), affects))
    return read_scenario(drawn.tree, drawn.source, registry, settings);
  return DrawnReader(drawn, registry, true).read(settings);
}

DrawnReader::DrawnReader(const Scenario& scenario, const Registry& registry, bool may_keep_rules)
    : scenario_(scenario),
      registry_(registry),
      rest_(object_without(scenario.tree, [](const std::string& key) { return key == "swarm"; })) {
  const Value& written = *scenario.tree.find("swarm");
  Value& swarm = *rest_.find("swarm") = object_without(
      written, [](const std::string& key) { return key == "config" || key == "faults"; });
  swarm.erase("config");
  const Value* rules = written.find("faults");
  if (rules == nullptr) return;
  const bool keeps = may_keep_rules && !scenario.rules().are_old() &&
                     rules->items.size() == scenario.swarm.rules.size();
  Value& rest = *swarm.find("faults") = Value::array();
  for (size_t i = 0; i < rules->items.size(); ++i) {
    kept_.push_back(keeps && can_keep(scenario.swarm.rules[i]));
    if (!kept_.back()) rest.items.push_back(rules->items[i]);
  }
  if (!keeps) kept_.clear();
}

// Only the first servers of a single group have numbers that no setting changes.
bool DrawnReader::can_keep(NodeId node) {
  const uint32_t servers = scenario_.group().plan.servers;
  if (scenario_.groups.size() > 1 || !scenario_.nodes.regions().empty()) return false;
  if (!scenario_.nodes.kind_names().empty()) return false;  // it may be written as its kind
  if (servers == 1 || node.value >= servers) return false;  // it may be written as "servers"
  servers_needed_ = std::max(servers_needed_, node.value + 1);
  return true;
}

bool DrawnReader::can_keep(const FaultRule& rule) {
  const auto* crash = rule.action.as<faults::Crash>();
  if (crash != nullptr && crash->unsent_to && !crash->unsent_to->nodes.empty()) return false;
  if (rule.trigger.message || message_fault(rule.action) != nullptr) return false;
  const FactPattern& fact = rule.trigger.fact;
  if (!fact.where.empty() || (fact.node.valid() && !can_keep(fact.node))) return false;
  for (const Target* end : {rule.action.target(), rule.action.other()}) {
    if (end == nullptr) continue;
    if (!end->region.empty()) return false;
    if (end->kind != TargetKind::nodes) continue;
    if (end->nodes.size() != 1 || !can_keep(end->nodes.front())) return false;
  }
  if (const auto* partition = rule.action.as<faults::Partition>()) return partition->groups.empty();
  if (const auto* link = rule.action.as<faults::Link>()) {  // "bursts" extends the network's own
    return (link->settings & setting_bit<LinkConfig>("bursts")) == 0;
  }
  return rule.action.as<faults::Disk>() == nullptr;
}

Scenario DrawnReader::read(const std::vector<std::string>& settings) const {
  Scenario out = read_scenario(rest_, scenario_.source, registry_, settings);
  if (kept_.empty()) return out;
  *out.tree.find("swarm")->find("faults") = *scenario_.tree.at_pointer("/swarm/faults");
  if (out.group().plan.servers < servers_needed_) {  // this reports the missing server
    return read_scenario(std::move(out.tree), scenario_.source, registry_);
  }
  std::vector<FaultRule> rules;
  rules.reserve(kept_.size());
  for (size_t i = 0, reread = 0; i < kept_.size(); ++i) {
    rules.push_back(kept_[i] ? scenario_.swarm.rules[i] : out.swarm.rules[reread++]);
    if (auto* link = rules.back().action.as<faults::Link>()) {
      copy_settings(out.network.all, ~link->settings, link->config);
    }
  }
  out.swarm.rules = std::move(rules);
  return out;
}

}  // namespace ordain
