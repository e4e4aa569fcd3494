#include "sim/scenario/faults/byzantine_properties.h"

#include <set>

#include "sim/base/strings.h"
#include "sim/scenario/faults/byzantine_text.h"
#include "sim/story/story.h"

namespace ordain {
namespace {

// Receives the same input as the safety properties that stay on.
class HonestInput final : public PropertyOf<HonestInput> {
 public:
  void watch(Property& property) {
    for (const FactType* type : property.facts()) {
      if (!is_listed(type, facts_)) facts_.push_back(type);
    }
    wants_operations_ |= property.wants_operations();
    has_input_ |= property.as_state_invariant() != nullptr;
  }

  std::string_view name() const override { return "nothing_to_check"; }
  std::vector<const FactType*> facts() const override { return facts_; }
  bool wants_operations() const override { return wants_operations_; }
  bool encode(Encoder&) const override { return true; }  // a model has no Byzantine server
  void on_fact(const FactEvent&, Report&) override { has_input_ = true; }
  void on_operation(const OpRecord&, Report&) override { has_input_ = true; }
  void on_byzantine(NodeId /*server*/) override { has_faulty_server_ = true; }
  void finish(Report& report) override {
    if (!has_faulty_server_ || has_input_) return;
    report.undecided(name(),
                     "each selected property needs all servers to be honest, or received no input "
                     "from an honest node");
  }

 private:
  std::vector<const FactType*> facts_;
  bool wants_operations_ = false;
  bool has_input_ = false;
  bool has_faulty_server_ = false;
};

void add_trusting_names(const ScenarioGroup& group, const Registry& registry,
                        std::vector<std::string>& out) {
  const Protocol* protocol = registry.find(group.protocol);
  if (protocol == nullptr) return;
  for (const PropertyEntry& entry : protocol->properties) {
    if (entry.needs_honest_servers && entry.kind != PropertyKind::sometimes &&
        is_listed(entry.name, group.properties) && !is_listed(entry.name, out))
      out.push_back(entry.name);
  }
}

void require_honest_input(const ScenarioGroup& group, const Registry& registry, bool heals,
                          GroupSpec& spec) {
  std::vector<std::string> lost;
  add_trusting_names(group, registry, lost);
  if (lost.empty()) return;
  HonestInput input;
  for (const PropertyEntry& entry : registry.find(group.protocol)->properties) {
    if (entry.needs_honest_servers || !is_listed(entry.name, group.properties)) continue;
    if (entry.kind == PropertyKind::eventually && heals) return;
    if (entry.kind == PropertyKind::always) input.watch(*entry.make(group.plan));
  }
  spec.properties.emplace_back([input] { return input.clone(); });
}

}  // namespace

void declare_trusting_properties(const Scenario& scenario, const Registry& registry,
                                 RunSpec& spec) {
  const bool has_fault = !find_byzantine_fault(scenario.tree).empty();
  if (!has_fault && !scenario.story) return;  // a story may grow
  const bool is_continued = scenario.story && scenario.story->first_added;
  const bool heals = scenario.liveness.on && !is_continued;
  for (size_t i = 0; i < spec.groups.size(); ++i) {
    GroupSpec& group = spec.groups[i];
    for (const PropertyEntry& entry : registry.find(group.protocol)->properties) {
      if (!entry.needs_honest_servers) continue;
      group.need_honest_servers.push_back(entry.name);
      if (entry.advises_healing) group.need_honest_servers.emplace_back("healing_adviser");
    }
    if (has_fault && !(scenario.story && scenario.story->has_checks()))
      require_honest_input(scenario.groups[i], registry, heals, group);
  }
}

std::vector<std::string> switched_off_properties(const Scenario& scenario, const Registry& registry,
                                                 const std::vector<StruckFault>& struck) {
  std::set<size_t> affected;
  for (const StruckFault& fault : struck) {
    if (fault.action.as<faults::Byzantine>() == nullptr) continue;
    for (const NodeId server : fault.nodes) affected.insert(scenario.nodes.of(server));
  }
  if (!affected.empty() && scenario.groups.back().of_groups)
    affected.insert(scenario.groups.size() - 1);
  std::vector<std::string> out;
  for (const size_t group : affected) add_trusting_names(scenario.groups[group], registry, out);
  return out;
}

std::vector<std::string> switched_off_properties(const Scenario& scenario,
                                                 const Registry& registry) {
  std::vector<std::string> out;
  if (find_byzantine_fault(scenario.tree).empty()) return out;
  for (const ScenarioGroup& group : scenario.groups) add_trusting_names(group, registry, out);
  return out;
}

}  // namespace ordain
