#include "sim/scenario/actions.h"

#include <algorithm>

#include "sim/base/strings.h"
#include "sim/base/text.h"
#include "sim/story/story.h"

namespace ordain {
namespace {

// It has its whole pointer and no parent, so it may outlive the result of option().
At detached(const At& at) { return {at.value, nullptr, at.pointer()}; }

}  // namespace

std::vector<At> ActionReader::list(const At& at) {
  std::vector<At> out;
  if (!at.value.is(Value::Kind::array)) {
    expected(at, "a list");
    return out;
  }
  for (size_t i = 0; i < at.value.items.size(); ++i) out.push_back(detached(at.element(i)));
  return out;
}

std::vector<std::pair<uint64_t, At>> ActionReader::members(const At& at) {
  if (!at.value.is(Value::Kind::object)) expected(at, "an object");
  std::vector<std::pair<uint64_t, At>> out;
  out.reserve(at.value.keys.size());
  for (size_t i = 0; i < at.value.keys.size(); ++i)
    out.emplace_back(member_key(at, i), detached(at.key(i)));
  return out;
}

void ActionReader::check_fields(const At& at, const std::vector<std::string>& names) {
  if (!at.value.is(Value::Kind::object)) expected(at, "an object");
  for (const Key& given : at.value.keys) {
    if (is_listed(given.name, names)) continue;
    reading().problem(given.place, at.pointer(),
                      "unknown key " + to_json(shortened(given.name, 40)),
                      "one of: " + join(names, ", "), reading().suggest(given.name, names));
  }
}

std::optional<At> ActionReader::field(const At& at, std::string_view name) {
  const Value* found = at.value.find(name);
  if (found == nullptr) return std::nullopt;
  return detached({*found, &at, pointer_step(name)});
}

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
