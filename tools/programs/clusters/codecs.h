// The types of a cluster file's fields, for its field tables. Each reader reports a problem and
// goes on.
#pragma once

#include <functional>
#include <map>
#include <string>
#include <string_view>
#include <vector>

#include "sim/scenario/field_table.h"
#include "tools/programs/clusters/cluster_file.h"

namespace ordain {

template <>
struct Codec<clusters::Template> : Codec<std::string> {
  static void read(const At& at, clusters::Template& out, const Limits& limits, Reading& reading);
  static Value write(const clusters::Template& value) { return Value::string(value.text); }
};

template <>
struct Codec<clusters::CommandTemplate> : Codec<std::vector<std::string>> {
  static void read(const At& at, clusters::CommandTemplate& out, const Limits& limits,
                   Reading& reading);
  static Value write(const clusters::CommandTemplate& value);
};

}  // namespace ordain

namespace ordain::clusters {

// These five do nothing with an absent field.
void for_each_element(const Raw& field, Reading& reading,
                      const std::function<void(const At&)>& read);
void for_each_member(const Raw& field, Reading& reading,
                     const std::function<void(const std::string&, const At&)>& read);
std::string read_one_of(const Raw& field, const std::vector<std::string>& names, Reading& reading);
std::vector<uint32_t> read_exit_statuses(const Raw& field, Reading& reading);
int read_signal(const Raw& field, const std::vector<int>& allowed, Reading& reading);  // 0: none

inline Raw raw(const At& at) { return {&at.value, at.pointer()}; }

Template read_template(const At& at, Reading& reading);  // a string, number or boolean
Environment read_environment(const Raw& field, Reading& reading);
// Reads a command, or an object with "command" and "env".
Invocation read_invocation(const At& at, Reading& reading);

// Returns whether the text is not empty and has only lower-case letters, digits and `others`, which
// may not come first.
bool is_word(std::string_view text, std::string_view others);

template <class T>
std::vector<std::string> keys_of(const std::map<std::string, T>& map) {
  std::vector<std::string> out;
  out.reserve(map.size());
  for (const auto& entry : map) out.push_back(entry.first);
  return out;
}

}  // namespace ordain::clusters
