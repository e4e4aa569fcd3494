// The differences between two values: a state before and after a step, or a lie and the truth.
#pragma once

#include <vector>

#include "sim/base/value_tree.h"

namespace ordain {

struct ValueStep {
  enum class Into : uint8_t { member, entry, element };  // of a record, a map or a list
  Into into = Into::member;
  ValueRef key{}, value{};  // of a member or an entry
  size_t index = 0;         // of an element
};

struct ValueDifference {
  std::vector<ValueStep> path;
  ValueRef before{}, after{};  // one is absent if that side lacks the place
  // If this is not empty, the list `before` loses these elements, or the list `after` gains them.
  std::vector<ValueRef> elements{};
};

enum class DiffGrain : uint8_t {
  // Lists are compared by position, apart from their equal ends.
  leaves,
  // Maps are compared by key, lists gain and lose elements, and a small value changes as a whole.
  edits,
};

// The result refers to both trees.
std::vector<ValueDifference> diff_values(ValueRef before, ValueRef after, DiffGrain grain);

}  // namespace ordain
