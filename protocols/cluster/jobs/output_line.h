// Takes apart the lines that test runners print. All functions take linear time.
#pragma once

#include <algorithm>
#include <string>
#include <string_view>

namespace ordain::cluster::output_line {

// Removes the prefix, if the text has it.
inline bool consume(std::string_view& text, std::string_view prefix) {
  if (!text.starts_with(prefix)) return false;
  text.remove_prefix(prefix.size());
  return true;
}

// Without the separator, these return the whole text and "".
inline std::string_view before(std::string_view text, std::string_view separator) {
  return text.substr(0, text.find(separator));
}
inline std::string_view after(std::string_view text, std::string_view separator) {
  const size_t at = text.find(separator);
  return at == text.npos ? "" : text.substr(at + separator.size());
}

// Returns "a.go:12" for the path "/src/a.go" and a text that begins with 12, or "" without a
// number.
inline std::string source_line(std::string_view path, std::string_view number) {
  number = number.substr(0, number.find_first_not_of("0123456789"));
  if (path.empty() || number.empty()) return "";
  return std::string(path.substr(path.rfind('/') + 1)) + ':' + std::string(number);
}

// The same for a text that begins with "PATH:NUMBER".
inline std::string source_line(std::string_view text) {
  return source_line(before(text, ":"), after(text, ":"));
}

}  // namespace ordain::cluster::output_line
