#include "sim/fault/story.h"

#include <algorithm>

#include "sim/base/text.h"
#include "sim/fault/message_fault.h"

namespace ordain {
namespace {

std::optional<int64_t> value_named(const ActionResult& result, const std::string& name) {
  for (const NamedValue& each : result.named) {
    if (each.name == name) return each.value;
  }
  return std::nullopt;
}

}  // namespace

void NameUse::bind(Trigger& trigger, NodeId server, NodeId number) const {
  if (slot == Slot::node) {
    trigger.fact.node = server;
  } else if (slot == Slot::condition) {
    trigger.fact.where[condition].value = number.value;
    trigger.fact.where[condition].test = nullptr;
  } else {
    MessageTrigger message = *trigger.message;
    (slot == Slot::from ? message.from : message.to) = Target{TargetKind::nodes, {server}};
    trigger.message = std::make_shared<const MessageTrigger>(std::move(message));
  }
}

bool StorySpec::has_checks() const {
  return std::any_of(entries.begin(), entries.end(),
                     [](const StoryEntry& entry) { return entry.is_check(); });
}

bool StorySpec::only_waits() const {
  return std::all_of(entries.begin(), entries.end(),
                     [](const StoryEntry& entry) { return entry.kind == StoryEntry::Kind::wait; });
}

size_t count_actions(const std::vector<StoryEntry>& entries, const std::string& name) {
  return std::count_if(entries.begin(), entries.end(),
                       [&](const StoryEntry& entry) { return entry.call.name == name; });
}

bool meets_expectation(const StoryEntry& entry, const ActionResult& result) {
  const ActionResult& expected = entry.expected.value();
  if (expected.status != result.status) return false;
  if (!entry.expects_data) return true;
  const auto is_met = [&](const NamedValue& one) {
    return one.value == value_named(result, one.name);
  };
  return std::all_of(expected.named.begin(), expected.named.end(), is_met) &&
         std::is_permutation(expected.values.begin(), expected.values.end(), result.values.begin(),
                             result.values.end());
}

std::string result_text(const StorySpec& story, const StoryEntry& entry,
                        const ActionResult& result) {
  constexpr size_t kMostNamed = 8;
  if (result.status != entry.success) return result.status;
  const auto text = [&](std::optional<int64_t> value) {
    return value ? std::string(story.words.translate(std::to_string(*value))) : "null";
  };
  std::vector<std::string> parts;
  if (entry.returns == ActionReturns::values) {
    for (const int64_t value : result.values) parts.push_back(text(value));
    if (parts.empty()) return "null";
    return parts.size() == 1 ? parts.front() : "[" + join(parts, ", ") + "]";
  }
  for (const NamedValue& each : entry.expects_data ? entry.expected.value().named : result.named) {
    if (parts.size() == kMostNamed && !entry.expects_data) {
      parts.emplace_back("...");
      break;
    }
    parts.push_back(each.name + " = " + text(value_named(result, each.name)));
  }
  return result.status + (parts.empty() ? "" : " with " + join(parts, ", "));
}

std::string premises_of(const StorySpec& story, uint32_t index) {
  const std::set<uint64_t>& keys = story.entries[index].keys;
  const auto is_used = [&](uint64_t key) { return keys.contains(key); };
  std::string out;
  for (uint32_t i = 0; i <= index; ++i) {
    const StoryEntry& entry = story.entries[i];
    const bool is_related = keys.empty() || entry.keys.empty() ||
                            std::any_of(entry.keys.begin(), entry.keys.end(), is_used);
    if (is_related) out += entry.text + "\n";
  }
  return out;
}

}  // namespace ordain
