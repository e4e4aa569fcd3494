// A condition on a fact, message or state, and its evaluation on their values (matcher_reader.h).
#pragma once

#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "sim/base/int128.h"
#include "sim/base/value_tree.h"
#include "sim/core/group.h"
#include "sim/fault/fault_spec.h"

namespace ordain {

class Binding;

// One value, written with JsonUse::data and with JsonUse::text.
struct MatchedValue {
  ValueRef data{}, text{};          // an absent one counts as null
  const uint64_t* words = nullptr;  // of a fact, or the word of its field
  bool is_absent = false;
};

struct Matcher {
  enum class Kind : uint8_t {
    all,       // of the parts match the value
    any,       // of them does
    none,      // of them does
    equals,    // its data is `text`
    prints,    // its text is `text`
    compares,  // with the number in `text`
    word,      // a fact's word compares with `number`
    stores,    // its data compares with `text`; a duration in either counts as its nanoseconds
    shows,     // its data or its text equals `text` in that way
    late,      // bind() replaces it with `for_server` of the placeholder in `number`
    same,      // any value; shared() collects it
    contains,  // an element that parts[0] matches
    list,      // each part matches the element in its place, and there are no others
    set,       // each part matches some element, and each element some part
    // The others select a value for parts[0], which is null if it is absent.
    field,           // named `text`
    fact_field,      // likewise, and its word is at `number`
    member,          // of an unknown type: a field, or a list's "size", "contains" or column
    column,          // that field of each element
    size,            // of a list or map
    entry,           // the mapped value whose key parts[1] matches; `text` names it
    entry_by_value,  // the mapped value that parts[1] matches
  };
  // The tree that matches() needs. The data may stand in for a text that it does not need.
  enum class Reads : uint8_t { words, data, text };
  using ForServer = Matcher (*)(NodeId, Comparison, const Groups&);

  Kind kind = Kind::all;
  std::string text{};
  std::vector<Matcher> parts{};
  Comparison comparison = Comparison::equal;
  uint64_t number = 0;
  ForServer for_server = nullptr;
  bool needs_presence = false;  // an absent value matches nothing
  bool allows_repeats = false;  // otherwise a set has as many elements as parts
  bool shows_whole = false;     // reports print the value, and not what the parts select
  bool is_impossible = false;   // its parts contradict each other, or the type of the value

  bool cannot_match() const;    // because it requires an impossible part
  bool has(Kind wanted) const;  // itself, or at any depth
  Reads reads() const;
  bool matches(const MatchedValue& value) const;  // requires that no part is late
  // Returns the values under its parts of the kind `same`, as one text.
  std::string shared(const MatchedValue& value) const;
  // Returns the values that do not match, such as "role = follower" and "log.size = 3".
  std::vector<std::string> unmet(const MatchedValue& value) const;
  // Returns those and then the others, in bounded length.
  std::string actual(const MatchedValue& value) const;

  void bind(Binding& binding);
  // Returns a text that does not depend on the order, nesting or repetition of the conditions.
  std::string normal_form() const;
};

Matcher negation_of(Matcher matcher);
// Compares with a node's name. Nodes are ordered by their numbers.
Matcher server_matcher(NodeId node, Comparison comparison, const Groups& nodes);

std::optional<int128> parse_whole_number(std::string_view digits);
// Also returns the nanoseconds of a JSON string that holds a duration.
std::optional<int128> parse_quantity(std::string_view json);

}  // namespace ordain
