#include "sim/scenario/faults/fault_vocabulary.h"

#include <set>

#include "sim/scenario/additions.h"
#include "sim/scenario/scenario.h"

namespace ordain {

FaultVocabulary::FaultVocabulary(const Scenario& scenario, const Registry& registry)
    : messages_(scenario, registry) {
  std::set<std::string> seen;
  std::vector<const FactType*> declared;
  for (const ScenarioGroup& group : scenario.groups) {
    const Protocol* protocol = registry.find(group.protocol);
    if (protocol == nullptr) continue;
    for (const FactType* fact : additions_to(*protocol, group.plan).facts) declared.push_back(fact);
    if (!seen.insert(protocol->name).second) continue;
    has_leader_ = has_leader_ || protocol->has_leader();
    runs_programs_ = runs_programs_ || protocol->runs_programs;
    facts_.insert(facts_.end(), protocol->facts.begin(), protocol->facts.end());
    if (scenario.groups.size() == 1) maintenance_ = protocol->maintenance.get();
  }
  facts_.insert(facts_.end(), declared.begin(), declared.end());
}

FaultContext FaultVocabulary::context() {
  const Scenario& scenario = messages_.scenario();
  return {facts_,      scenario.network, scenario.disk, scenario.rules(),
          has_leader_, runs_programs_,   maintenance_,  &messages_};
}

}  // namespace ordain
