#include "sim/explore/counterexample/state_changes.h"

#include "sim/base/value_tree.h"

namespace ordain {

std::string FieldChange::text() const {
  const std::string name = path.empty() ? "state" : path;
  if (before.empty()) return name + " gains " + after;
  if (after.empty()) return name + " loses " + before;
  if (before == after) return name + " changes";  // in a part that was cut
  return name + ": " + before + " -> " + after;
}

std::vector<JsonField> json_fields(std::string_view json) {
  const ValueTree tree = ValueTree::parse(json);
  std::vector<JsonField> out;
  for (const ValueRef member : tree.root().items()) {
    if (!member.key()) continue;
    out.push_back({json.substr(member.key().offset() + 1, member.name().size()),
                   json.substr(member.offset(), member.json().size())});
  }
  return out;
}

std::string ordinal_of(size_t index) {
  constexpr const char* kSuffixes[] = {"th", "st", "nd", "rd"};
  const size_t n = index + 1;
  return std::to_string(n) + kSuffixes[n % 10 > 3 || n % 100 / 10 == 1 ? 0 : n % 10];
}

}  // namespace ordain
