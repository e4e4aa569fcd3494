#include "sim/scenario/actions.h"

#include <algorithm>

#include "sim/story/story.h"

namespace ordain {

void add_action(ActionList& list, ActionSpec action) {
  SIM_ASSERT(!action.statuses.empty());
  list.push_back(std::make_shared<const ActionSpec>(std::move(action)));
}

ActionList all_actions(const Protocol& protocol) {
  ActionList out;
  const auto add = [&](const ActionList& more) {
    for (const auto& action : more) {
      const auto is_same = [&](const auto& known) { return known->name == action->name; };
      if (std::none_of(out.begin(), out.end(), is_same)) out.push_back(action);
    }
  };
  for (const WorkloadEntry& workload : protocol.workloads) add(workload.actions);
  add(protocol.actions);
  return out;
}

bool is_playground(const ClusterPlan& plan) { return plan.story && plan.story->is_playground; }

std::vector<ActionCall> story_calls(const ClusterPlan& plan) {
  if (!is_playground(plan)) return entry_calls(plan);
  std::vector<ActionCall> out;
  for (const StoryEntry& entry : plan.story->offered) out.push_back(entry.call);
  return out;
}

std::vector<ActionCall> entry_calls(const ClusterPlan& plan) {
  std::vector<ActionCall> out;
  if (!plan.story) return out;
  for (const StoryEntry& entry : plan.story->entries) {
    if (entry.kind == StoryEntry::Kind::action) out.push_back(entry.call);
  }
  return out;
}

uint64_t story_key_count(const ClusterPlan& plan) {
  if (is_playground(plan)) return plan.story->offered_keys;
  uint64_t out = 0;
  if (!plan.story) return out;
  for (const StoryEntry& entry : plan.story->entries) {
    if (!entry.keys.empty()) out = std::max(out, *entry.keys.rbegin() + 1);
  }
  return out;
}

}  // namespace ordain
