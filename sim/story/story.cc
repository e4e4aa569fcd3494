#include "sim/story/story.h"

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

// Returns the values without names from this position on, which are the elements of a list.
std::vector<int64_t> elements_from(const ActionResult& result, size_t position) {
  std::vector<int64_t> out;
  for (; position < result.named.size() && result.named[position].name.empty(); ++position)
    out.push_back(result.named[position].value.value_or(0));
  return out;
}

std::vector<int64_t> list_named(const ActionResult& result, const std::string& name) {
  for (size_t i = 0; i < result.named.size(); ++i) {
    if (result.named[i].name != name) continue;
    return result.named[i].value ? std::vector<int64_t>{} : elements_from(result, i + 1);
  }
  return {};
}

// Returns the names of an object's members, without the elements of its lists.
std::vector<std::string> member_names(const ActionResult& result) {
  std::vector<std::string> out;
  for (size_t i = 0; i < result.named.size(); ++i) {
    out.push_back(result.named[i].name);
    if (!result.named[i].value) i += elements_from(result, i + 1).size();
  }
  return out;
}

bool is_result(const StoryEntry& entry, const ActionResult& expected, const ActionResult& result) {
  if (expected.status == kAnyResponse) return result.status != kNoResponse;
  if (expected.status != result.status) return false;
  if (!entry.expects_data) return true;
  const auto is_met = [&](const std::string& name) {
    return value_named(expected, name) == value_named(result, name) &&
           list_named(expected, name) == list_named(result, name);
  };
  if (entry.returns == ActionReturns::values && result.values.empty())
    return expected.values.empty() && expected.named == result.named;
  const std::vector<std::string> names = member_names(expected);
  return std::all_of(names.begin(), names.end(), is_met) &&
         std::is_permutation(expected.values.begin(), expected.values.end(), result.values.begin(),
                             result.values.end());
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

size_t count_actions(const std::vector<StoryEntry>& entries, const std::string& name) {
  return std::count_if(entries.begin(), entries.end(),
                       [&](const StoryEntry& entry) { return entry.call.name == name; });
}

bool meets_expectation(const StoryEntry& entry, const ActionResult& result) {
  const auto is_met = [&](const ActionResult& one) { return is_result(entry, one, result); };
  return is_met(entry.expected.value()) ||
         std::any_of(entry.alternatives.begin(), entry.alternatives.end(), is_met);
}

std::string mismatch_text(const StorySpec& story, const StoryEntry& entry,
                          const ActionResult& result, const std::string& got) {
  const ActionResult& wanted = entry.expected.value();
  std::string out = entry.expects_data ? result_text(story, entry, wanted) : wanted.status;
  for (const ActionResult& other : entry.alternatives)
    out += " or " + result_text(story, entry, other);
  const bool is_one_of_list =
      entry.alternatives.empty() && wanted.values.size() > 1 && result.values.size() == 1 &&
      std::count(wanted.values.begin(), wanted.values.end(), result.values.front()) > 0;
  return "expected " + out + ", but got " + got +
         (is_one_of_list ? R"(; a list requires all of its values, and {"any": [...]} one of them)"
                         : "");
}

std::string result_text(const StorySpec& story, const StoryEntry& entry,
                        const ActionResult& result) {
  constexpr size_t kMostNamed = 8;
  if (result.status != entry.success) return result.status;
  const auto text = [&](std::optional<int64_t> value) {
    return value ? std::string(story.words.translate(std::to_string(*value))) : "null";
  };
  const auto list_text = [&](const std::vector<int64_t>& list) {
    std::vector<std::string> items(list.size());
    std::transform(list.begin(), list.end(), items.begin(), text);
    return list.empty() ? "null" : "[" + join(items, ", ") + "]";
  };
  if (entry.returns == ActionReturns::values) {
    if (result.values.size() == 1) return text(result.values.front());
    if (!result.values.empty() || result.named.empty()) return list_text(result.values);
    const std::string& other = result.named.front().name;  // a program's value that has no number
    return other.empty() ? list_text(elements_from(result, 0)) : other;
  }
  std::vector<std::string> parts;
  for (const std::string& name :
       member_names(entry.expects_data ? entry.expected.value() : result)) {
    if (parts.size() == kMostNamed && !entry.expects_data) {
      parts.emplace_back("...");
      break;
    }
    const std::optional<int64_t> value = value_named(result, name);
    parts.push_back(name + " = " + (value ? text(value) : list_text(list_named(result, name))));
  }
  return result.status + (parts.empty() ? "" : " with " + join(parts, ", "));
}

std::string premises_of(const StorySpec& story, uint32_t index) {
  if (story.entries[index].expects_any_response()) return story.entries[index].call.name + "\n";
  const std::set<uint64_t>& keys = story.entries[index].keys;
  const auto is_used = [&](uint64_t key) { return keys.contains(key); };
  std::string out;
  const StoryEntry& own = story.entries[index];
  bool may_overlap = !own.blocks;
  for (uint32_t i = 0; i < (own.is_required ? story.written() : index + 1); ++i) {
    const StoryEntry& entry = story.entries[i];
    may_overlap |= i > index && !entry.follows;
    if (i > index && !may_overlap) continue;
    const bool is_related = keys.empty() || entry.keys.empty() ||
                            std::any_of(entry.keys.begin(), entry.keys.end(), is_used);
    if (is_related) out += entry.text + "\n";
  }
  return out;
}

}  // namespace ordain
