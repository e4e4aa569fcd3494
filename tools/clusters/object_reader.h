// Reads the JSON values of a cluster file. Each function reports a problem and goes on.
#pragma once

#include <functional>
#include <map>
#include <string>
#include <string_view>
#include <vector>

#include "sim/scenario/reading.h"
#include "tools/clusters/cluster_file.h"

namespace ordain::clusters {

using ReadValue = std::function<void(const At&)>;

// An object with fixed keys.
class ObjectReader {
 public:
  ObjectReader(const At& at, Reading& reading);
  void optional(const std::string& key, const ReadValue& read);
  void required(const std::string& key, const std::string& allowed, const ReadValue& read);
  void refuse_other_keys() const;

 private:
  const At& at_;
  Reading& reading_;
  std::vector<std::string> known_;
};

void for_each_element(const At& at, Reading& reading, const ReadValue& read);
void for_each_member(const At& at, Reading& reading,
                     const std::function<void(const std::string&, const At&)>& read);

std::string read_text(const At& at, Reading& reading);
std::string read_one_of(const At& at, const std::vector<std::string>& names, Reading& reading);
uint32_t read_number(const At& at, uint32_t most, Reading& reading);  // from 1
void read_duration(const At& at, Duration least, Duration& out, Reading& reading);
Template read_template(const At& at, Reading& reading);  // a string, number or boolean
CommandTemplate read_command(const At& at, Reading& reading);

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
