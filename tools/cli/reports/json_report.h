// A command's report as one line of JSON. It names the engine, on which its seeds and digests
// depend.
#pragma once

#include <string>

#include "sim/base/json_writer.h"
#include "sim/run/engine_version.h"

namespace ordain::cli {

template <class Write>
std::string report_line(const Write& write) {
  return json_line([&](JsonWriter& out) {
    write(out);
    out.field("engine", kEngineVersion);
  });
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
