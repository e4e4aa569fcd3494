// Reads the one language of "where" and "state", and checks it against the type of each value.
#pragma once

#include "sim/core/story_words.h"
#include "sim/scenario/story/field_bound.h"
#include "sim/scenario/story/state_type.h"

namespace ordain {

// The place in a fact, message or state to which a condition applies.
struct MatchedPlace {
  StateType type;
  std::optional<TypedField> field{};  // its format reads single values more strictly than `type`
};

struct MatcherContext {
  const PatternRules& rules;
  const Groups& nodes;
  const StoryWords& words;
};

// Reads a condition on one field. In a "where", an empty object requires nothing.
Matcher read_matcher(const At& at, const MatchedPlace& place, const MatcherContext& context,
                     Reading& reading);

// Reports that the object's key at `index` is none of the `known` fields of `owner`. A value
// without an owner's name takes only comparisons.
void refuse_field(const At& object, size_t index, const StateType& type,
                  const std::vector<std::string>& known, const std::string& owner,
                  Reading& reading);
// Returns the shortest spelling of a field of an inner struct, {"machine": {"values": ...}}, or "".
std::string nested_spelling(const StateType& type, const std::string& name, uint32_t depth = 4);

template <class T>
StateType type_of_value() {
  return StateType(NodeShape{&state_shape<T>()});
}
inline StateType unknown_type() { return type_of_value<void*>(); }

}  // namespace ordain
