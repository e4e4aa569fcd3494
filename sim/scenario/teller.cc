#include "sim/scenario/teller.h"

#include <algorithm>

#include "sim/core/group_names.h"
#include "sim/run/export/value_text.h"
#include "sim/scenario/additions.h"

namespace ordain {
namespace {

Teller phrases_of(const Protocol& protocol, const ClusterPlan& plan) {
  if (protocol.tell_with_mutants == nullptr || !protocol.tell) return protocol.tell;
  return [usual = protocol.tell, corrected = protocol.tell_with_mutants,
          mutants = plan.mutants](const FactEvent& event) {
    const std::string phrase = corrected(event, mutants);
    return phrase.empty() ? usual(event) : phrase;
  };
}

Teller explanations_of(const Protocol& protocol, const ClusterPlan& /*plan*/) {
  return protocol.explain;
}

Teller sentences(const Scenario& scenario, const Registry& registry,
                 Teller (*of)(const Protocol&, const ClusterPlan&)) {
  std::vector<Teller> by_group;
  for (const ScenarioGroup& group : scenario.groups) {
    const Protocol* protocol = registry.find(group.protocol);
    by_group.push_back(protocol == nullptr ? nullptr : of(*protocol, group.plan));
  }
  return [by_group = std::move(by_group), nodes = scenario.nodes](const FactEvent& event) {
    const Teller& tell = by_group[event.group];
    return tell ? GroupNames(nodes, event.group).sentence(tell(event)) : "";
  };
}

}  // namespace

Teller teller(const Scenario& scenario, const Registry& registry) {
  Teller own = sentences(scenario, registry, phrases_of);
  const Protocol* protocol = registry.find(scenario.group().protocol);
  if (protocol == nullptr) return own;
  const std::vector<const FactType*> added = additions_to(*protocol, scenario.group().plan).facts;
  if (added.empty()) return own;
  // The protocol has no sentences for the facts that the scenario declares.
  return [own, added, nodes = scenario.nodes](const FactEvent& event) {
    if (std::find(added.begin(), added.end(), event.fact.type) == added.end()) return own(event);
    const GroupNames names(nodes, event.group);
    const std::string fields = print_fields(ValueTree::of(event.fact, &names).root());
    return "reports " + std::string(event.fact.type->name) + (fields.empty() ? "" : ": " + fields);
  };
}

Teller explainer(const Scenario& scenario, const Registry& registry) {
  return sentences(scenario, registry, explanations_of);
}

FactPhrases fact_phrases(const Scenario& scenario, const Registry& registry) {
  std::vector<std::vector<const FactType*>> by_group;
  bool programs = false, packets = false;
  for (const ScenarioGroup& group : scenario.groups) {
    const Protocol* protocol = registry.find(group.protocol);
    programs = programs || (protocol != nullptr && protocol->runs_programs);
    packets = packets || (protocol != nullptr && protocol->clients_are_programs);
    by_group.push_back(protocol == nullptr ? std::vector<const FactType*>() : protocol->turns);
  }
  return {teller(scenario, registry), explainer(scenario, registry),
          [by_group = std::move(by_group)](const FactEvent& event) {
            const std::vector<const FactType*>& types = by_group[event.group];
            return std::find(types.begin(), types.end(), event.fact.type) != types.end();
          },
          programs, packets};
}

}  // namespace ordain
