// The differences between two states or messages in words, rated by their values.
#pragma once

#include <string>
#include <vector>

#include "sim/base/value_tree.h"
#include "sim/explore/counterexample/state_changes.h"

namespace ordain {

inline constexpr size_t kShortValue = 24;  // bytes

struct ShownChange {
  FieldChange whole, brief;         // with readable and with abbreviated digits
  std::vector<std::string> places;  // the parts of `brief.path`: "log", "[3rd]", ".term"
  std::string field;                // the path up to the first list or map
  std::string entry;  // "ballots loses t2" if an entry comes or goes, and is too long to show
  int score = 0;
  bool is_hash = false;
  bool is_new = false;  // there was no value before

  // Returns whether it changes a number, a nested field or a long value.
  bool is_bookkeeping() const { return score < 0; }
  bool overlaps(const ShownChange& other) const;  // one is at or inside the other's place
};

// A value is cut after `limit` bytes.
std::vector<ShownChange> shown_changes(ValueRef before, ValueRef after, size_t limit);
std::vector<FieldChange> whole_changes(const std::vector<ShownChange>& changes);

// Rates a value that is printed in `bytes`, and lies `depth` levels inside a field. The best is 0.
int score_of_value(ValueRef value, size_t bytes, size_t depth);

}  // namespace ordain
