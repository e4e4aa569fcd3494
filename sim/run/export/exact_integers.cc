#include "sim/run/export/exact_integers.h"

#include <string_view>
#include <vector>

namespace ordain {
namespace {

// The member or element that a scan has reached in one object or array.
struct JsonLevel {
  bool array = false;
  size_t index = 0;
  std::string_view key{};  // still escaped as in JSON
};

bool is_rounded_by_doubles(std::string_view digits) {
  constexpr std::string_view kLargestSafe = "9007199254740991";
  return digits.size() == kLargestSafe.size() ? digits > kLargestSafe
                                              : digits.size() > kLargestSafe.size();
}

// Returns the JSON pointer (RFC 6901) of the current value.
std::string pointer_of_levels(const std::vector<JsonLevel>& levels) {
  std::string out;
  for (const JsonLevel& level : levels) {
    out += '/';
    if (level.array) out += std::to_string(level.index);
    for (const char c : level.key) out += c == '~' ? "~0" : c == '/' ? "~1" : std::string(1, c);
  }
  return out;
}

// Returns the members of "exact", each after a comma.
std::string exact_members(std::string_view json) {
  std::string out;
  std::vector<JsonLevel> levels;
  for (size_t i = 0; i < json.size(); ++i) {
    const size_t first = i;
    const char c = json[i];
    if (c == '"') {
      for (++i; json[i] != '"'; ++i) i += json[i] == '\\' ? 1 : 0;
      if (json[i + 1] == ':') levels.back().key = json.substr(first + 1, i - first - 1);
    } else if (c == '{' || c == '[') {
      levels.push_back({.array = c == '['});
    } else if (c == '}' || c == ']') {
      levels.pop_back();
    } else if (c == ',') {
      ++levels.back().index;
    } else if (c == '-' || (c >= '0' && c <= '9')) {
      while (json[i + 1] >= '0' && json[i + 1] <= '9') ++i;
      const std::string_view number = json.substr(first, i + 1 - first);
      if (!is_rounded_by_doubles(number.substr(c == '-' ? 1 : 0))) continue;
      out += ",\"" + pointer_of_levels(levels) + "\":\"" + std::string(number) + '"';
    }
  }
  return out;
}

}  // namespace

void add_exact_integers(std::string& text) {
  const std::string members = exact_members(text);
  if (!members.empty()) text.insert(text.size() - 1, ",\"exact\":{" + members.substr(1) + '}');
}

}  // namespace ordain
