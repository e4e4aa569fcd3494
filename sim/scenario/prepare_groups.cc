#include "sim/scenario/prepare_groups.h"

#include "sim/scenario/reading.h"

namespace ordain {
namespace {

// "/groups/shard" for the group "shard2", "" for a scenario of one group.
std::string pointer_of_group(const Value& tree, std::string name) {
  const Value* groups = tree.find("groups");
  while (groups != nullptr && !name.empty() && groups->find(name) == nullptr) name.pop_back();
  return name.empty() ? "" : "/groups" + pointer_step(name);
}

}  // namespace

void prepare_groups(const Scenario& scenario, const Registry& registry) {
  for (const ScenarioGroup& group : scenario.groups) {
    const Protocol* protocol = registry.find(group.protocol);
    if (protocol == nullptr || !protocol->prepare) continue;
    Reading reading;
    for (const Problem& problem : protocol->prepare(group.plan)) {
      const std::string pointer =
          problem.place.starts_with("/events")
              ? problem.place
              : pointer_of_group(scenario.tree, group.name) + "/config" + problem.place;
      const Value* value = scenario.tree.at_pointer(pointer);
      reading.problem(value != nullptr ? value->place : Place{}, pointer, problem.message,
                      problem.allowed, problem.suggestion);
    }
    if (!reading.clean()) throw InputError(scenario.source, reading.problems());
  }
}

}  // namespace ordain
