// A state pattern whose names are resolved (state_pattern.h), and its evaluation on a node's JSON.
#pragma once

#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "sim/base/int128.h"
#include "sim/fault/fault_spec.h"

namespace ordain {

// One value, written with JsonUse::data and with JsonUse::text.
struct StateJson {
  std::string_view data = "null", text = "null";
};

struct StateMatcher {
  enum class Kind : uint8_t {
    all,       // of the parts match the value
    any,       // of them does
    none,      // of them does
    equals,    // its data is `text`
    prints,    // its text is `text`
    compares,  // with the number in `text`
    contains,  // an element that parts[0] matches
    // The others select a value for parts[0], which is null if it is absent.
    field,           // named `text`
    column,          // that field of each element
    element,         // at `index`
    size,            // of a list or map
    entry,           // the mapped value whose key parts[1] matches; `text` names it
    entry_by_value,  // the mapped value that parts[1] matches
  };

  Kind kind = Kind::all;
  std::string text{};
  std::vector<StateMatcher> parts{};
  Comparison comparison = Comparison::equal;
  size_t index = 0;
  bool shows_whole = false;  // actual() prints the value, and not what the parts select

  bool reads_text() const;  // otherwise matches() accepts the data in place of the text
  bool matches(const StateJson& value) const;
  // Returns "role = follower, log.size = 3". Values that do not match come first.
  std::string actual(const StateJson& value) const;
};

std::optional<int128> parse_state_number(std::string_view digits);

}  // namespace ordain
