// Helpers for the members of a report's JSON object.
#pragma once

#include <functional>
#include <string>

#include "sim/base/json_writer.h"
#include "sim/scenario/value.h"

namespace ordain::cli {

using Members = std::function<void(JsonWriter&)>;

// Returns their text, without the braces of an object.
inline std::string json_members(const Members& write) {
  std::string text;
  JsonWriter out(text);
  if (write) write(out);
  return text;
}

inline Members members_of(Value object) {
  return [object = std::move(object)](JsonWriter& out) {
    for (size_t i = 0; i < object.keys.size(); ++i) {
      out.key(object.keys[i].name);
      out.number(write_value_inline(object.items[i]));  // writes any JSON value as it is spelled
    }
  };
}

inline void write_text_or_null(JsonWriter& out, std::string_view key, const std::string& text) {
  out.key(key);
  text.empty() ? out.null() : out.string(text);
}

// Writes an array with an object for each item. `write` gives its members.
template <class Items, class Write>
void write_objects(JsonWriter& out, std::string_view key, const Items& items, const Write& write) {
  out.key(key);
  out.begin_array();
  for (const auto& item : items) {
    out.begin_object();
    write(item);
    out.end_object();
  }
  out.end_array();
}

}  // namespace ordain::cli
