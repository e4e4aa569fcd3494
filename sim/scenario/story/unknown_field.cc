// Errors for a condition on a field that does not exist.
#include "sim/base/text.h"
#include "sim/fault/comparison.h"
#include "sim/scenario/key_advice.h"
#include "sim/scenario/story/matcher_reader.h"

namespace ordain {

void refuse_field(const At& object, size_t index, const StateType& type,
                  const std::vector<std::string>& known, const std::string& owner,
                  Reading& reading) {
  constexpr size_t kMostHints = 10;
  const Key& key = object.value.keys[index];
  const std::string quoted = to_json(shortened(key.name, 40));
  std::string hint;
  if (key.name == "same") hint = R"({"state": {FIELD: {"same": true}}} to compare servers)";
  if (key.name == "same" && !object.value.items[index].flag)
    hint = R"(an entry for each "node" with its own value, because "same" takes only true)";
  if (owner.empty()) {
    return reading.problem(
        key.place, object.pointer(), "unknown comparison " + quoted,
        "one of: " + join({kComparisonSigns.begin(), kComparisonSigns.end()}, ", "),
        hint.empty() ? "" : "write " + hint);
  }
  if (key.name.find('.') != std::string::npos)
    hint = R"(a nested field as {"outer": {"inner": 1}})";
  if (hint.empty() && reading.count() < kMostHints) hint = nested_spelling(type, key.name);
  const std::string text = owner + " has no field " + quoted;
  const std::string allowed = known.empty() ? "it has no fields" : "one of: " + join(known, ", ");
  if (!hint.empty())
    return reading.problem(key.place, object.pointer(), text, allowed, "write " + hint);
  refuse_key(object, key, known, text, allowed, reading);
}

std::string nested_spelling(const StateType& type, const std::string& name, uint32_t depth) {
  using Shape = StateShape::Kind;
  std::string out;
  if (depth == 0 || type.may_be(Shape::payload)) return out;
  for (const std::string& field : type.names(Shape::record)) {
    const std::string inner =
        field == name ? "..." : nested_spelling(type.field(field), name, depth - 1);
    const std::string whole = "{" + to_json(field) + ": " + inner + "}";
    if (!inner.empty() && (out.empty() || whole.size() < out.size())) out = whole;
  }
  return out;
}

}  // namespace ordain
