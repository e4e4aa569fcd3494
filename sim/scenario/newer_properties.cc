#include "sim/scenario/newer_properties.h"

#include <algorithm>
#include <map>

#include "sim/base/strings.h"

namespace ordain {
namespace {

constexpr uint32_t kFirstWithheldRelease = 13;

// Returns the properties whose violation the scenario or its mutants announce.
std::vector<std::string> announced_violations(const Scenario& scenario, const Registry& registry) {
  std::vector<std::string> out;
  if (const Value* expected = scenario.tree.at_pointer("/expect/violates"))
    out.push_back(expected->text);
  for (const ScenarioGroup& group : scenario.groups) {
    const Protocol* protocol = registry.find(group.protocol);
    if (protocol == nullptr || group.plan.mutants.empty()) continue;
    for (const MutantEntry& mutant : protocol->mutants) {
      if (!mutant.violates.empty() && is_listed(mutant.name, group.plan.mutants))
        out.push_back(mutant.violates);
    }
  }
  return out;
}

uint32_t release_of_property(const std::string& name, const Scenario& scenario,
                             const Registry& registry) {
  uint32_t out = 0;
  for (const ScenarioGroup& group : scenario.groups) {
    const Protocol* protocol = registry.find(group.protocol);
    if (protocol == nullptr) continue;
    for (const PropertyEntry& property : protocol->properties) {
      if (property.name == name) out = std::max(out, property.since);
    }
  }
  return out;
}

template <class Predicate>
void erase_recent_properties(Scenario& scenario, const Registry& registry,
                             const Predicate& is_erased) {
  for (ScenarioGroup& group : scenario.groups) {
    const Protocol* protocol = registry.find(group.protocol);
    if (protocol == nullptr) continue;
    for (const PropertyEntry& property : protocol->properties) {
      if (property.since >= kFirstWithheldRelease && is_erased(property, group))
        std::erase(group.properties, property.name);
    }
  }
}

}  // namespace

std::vector<std::string> newer_properties(const std::string& expected,
                                          const std::vector<const Protocol*>& protocols,
                                          const Value* list) {
  std::map<std::string, uint32_t> since;
  for (const Protocol* protocol : protocols) {
    for (const PropertyEntry& property : protocol->properties) {
      since[property.name] = std::max(since[property.name], property.since);
    }
  }
  const uint32_t known = since[expected];
  if (list != nullptr) {
    for (const Value& named : list->items) since.erase(named.text);
  }
  std::vector<std::string> out;
  for (const auto& [name, release] : since) {
    if (release > known) out.push_back(name);
  }
  return out;
}

bool is_withheld(const PropertyEntry& property, const Scenario& scenario, const Registry& registry,
                 EngineRules rules) {
  if (property.since < kFirstWithheldRelease) return false;
  const Value* list = scenario.tree.find("properties");
  const auto names_it = [&](const Value& item) { return item.text == property.name; };
  if (list != nullptr && std::any_of(list->items.begin(), list->items.end(), names_it))
    return false;
  const std::vector<std::string> announced = announced_violations(scenario, registry);
  if (is_listed(property.name, announced)) return false;
  if (rules.are_old() && is_earlier_engine(rules.name(), "0." + std::to_string(property.since)))
    return true;
  return std::any_of(announced.begin(), announced.end(), [&](const std::string& name) {
    return release_of_property(name, scenario, registry) < property.since;
  });
}

bool lacks_recent_property(const Scenario& scenario, const std::string& name,
                           const Registry& registry) {
  const auto has_it = [&](const ScenarioGroup& group) { return is_listed(name, group.properties); };
  return release_of_property(name, scenario, registry) >= kFirstWithheldRelease &&
         std::none_of(scenario.groups.begin(), scenario.groups.end(), has_it);
}

void withhold_newer_properties(Scenario& scenario, const Registry& registry, EngineRules rules) {
  erase_recent_properties(scenario, registry,
                          [&](const PropertyEntry& property, const ScenarioGroup& /*group*/) {
                            return is_withheld(property, scenario, registry, rules);
                          });
}

void withhold_from_live_run(Scenario& scenario, const Registry& registry) {
  withhold_newer_properties(scenario, registry, EngineRules::of_engine("0.12"));
}

void withhold_as_in(const Scenario& swarm, Scenario& drawn, const Registry& registry) {
  const auto is_left_out = [&](const PropertyEntry& property, const ScenarioGroup& group) {
    return std::any_of(swarm.groups.begin(), swarm.groups.end(), [&](const ScenarioGroup& own) {
      return own.protocol == group.protocol && !is_listed(property.name, own.properties);
    });
  };
  erase_recent_properties(drawn, registry, is_left_out);
}

}  // namespace ordain
