#include "sim/fault/story.h"

#include <algorithm>

#include "sim/base/text.h"

namespace ordain {
namespace {

std::optional<int64_t> value_named(const ActionResult& result, const std::string& name) {
  for (const NamedValue& each : result.named) {
    if (each.name == name) return each.value;
  }
  return std::nullopt;
}

}  // namespace

std::string StorySpec::pointer(size_t index) const {
  return index < written() ? "/events/" + std::to_string(index)
                           : "/continuation/events/" + std::to_string(index - written());
}

bool StorySpec::has_checks() const {
  return std::any_of(entries.begin(), entries.end(),
                     [](const StoryEntry& entry) { return entry.is_check(); });
}

bool StorySpec::only_waits() const {
  if (first_added == 0U) return false;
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
