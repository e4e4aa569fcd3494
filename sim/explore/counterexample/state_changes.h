// The difference between two states of a node, field by field, for people. These functions are for
// callers that have only text. Ordain's reports have typed values (shown_changes.h).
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

// Requires JSON as JsonWriter writes it. A value is cut after `limit` bytes.
std::vector<FieldChange> state_changes(std::string_view before, std::string_view after,
                                       size_t limit);

struct JsonField {
  std::string_view key, value;  // the value is JSON
};
// Returns the members of an object, and nothing for another value. They refer to `json`.
std::vector<JsonField> json_fields(std::string_view json);
size_t json_length(std::string_view list);

bool names_a_hash(std::string_view key);

// Returns "1st", "2nd", ... for index 0, 1, ...: protocols count from 0 or from 1.
std::string ordinal_of(size_t index);

// JSON gives times as plain nanoseconds. Returns the value with a unit if its key names a time and
// it is at least a millisecond, which a counter with such a name will not reach; otherwise "".
std::string time_with_unit(std::string_view key, int64_t value);

// Rewrites the numbers in the text of brief(): the ends of time become "never",
// and hashes lose all but their first digits.
std::string with_readable_numbers(std::string_view fields);

// Abbreviates numbers that no reader needs in full: a hash to "#2484", a key of the liveness check
// to "check4", and a duration to three decimals.
std::string with_short_numbers(std::string text);

}  // namespace ordain
