// A changed field of a node's state, as text for people. shown_changes.h finds the changes.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

namespace ordain {

// Values are abbreviated as in brief.h. `before` is empty for something that was added to a list or
// a map, and `after` for something that was removed.
struct FieldChange {
  std::string path;  // "progress.n2.match_index", "log[3rd].term"
  std::string before;
  std::string after;

  std::string text() const;  // "role: follower -> candidate", "log gains {term=1}"
};

struct JsonField {
  std::string_view key, value;  // the value is JSON
};
// Returns the members of an object, and nothing for another value. They refer to `json`.
std::vector<JsonField> json_fields(std::string_view json);

// Returns "1st", "2nd", ... for index 0, 1, ...: protocols count from 0 or from 1.
std::string ordinal_of(size_t index);

}  // namespace ordain
