#include "sim/scenario/independent_groups.h"

#include <algorithm>
#include <array>

namespace ordain {
namespace {

// Matches "site", "sites", "site2" and "east_site".
bool is_named_like_a_site(std::string_view group) {
  constexpr std::array<std::string_view, 3> kWords{"site", "participant", "coordinator"};
  return std::any_of(kWords.begin(), kWords.end(), [&](std::string_view word) {
    return group.starts_with(word) || group.find("_" + std::string(word)) != group.npos;
  });
}

}  // namespace

void warn_of_independent_groups(const Scenario& scenario, Reading& reading) {
  const Value* groups = scenario.tree.find("groups");
  if (groups == nullptr || scenario.groups.back().of_groups) return;
  const bool partitions_data =
      std::any_of(scenario.groups.begin(), scenario.groups.end(), [&](const ScenarioGroup& group) {
        return group.protocol == scenario.protocol && group.partitions_data;
      });
  const At all{*groups, nullptr, "/groups"};
  for (size_t i = 0; i < groups->items.size(); ++i) {
    if (groups->items[i].find("protocol") != nullptr) continue;
    const std::string& name = groups->keys[i].name;
    if (!is_named_like_a_site(name) && !partitions_data) continue;
    reading.problem(all.key(i),
                    "these groups are independent clusters, not replicated sites: " +
                        scenario.protocol + " has no role \"" + name + "\"",
                    "for sites that Raft replicates, two_phase_commit with \"site\" or "
                    "sharded_store with \"controller\" and \"shard\"; for independent clusters, "
                    "\"protocol\" in the group");
  }
}

}  // namespace ordain
