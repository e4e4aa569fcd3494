#include "sim/run/signature.h"

#include <algorithm>

namespace ordain {

bool is_failed_assertion(std::string_view message) {
  return message.starts_with("assertion failed: ");
}

std::string failure_signature(std::string_view message) {
  if (is_failed_assertion(message)) return std::string(message.substr(0, message.rfind(" at ")));
  constexpr std::string_view kSeparators = " \t\r\n,;()[]{}\"'=";
  std::string out;
  for (size_t at = 0; at < message.size();) {
    const size_t end = std::min(message.find_first_of(kSeparators, at), message.size());
    std::string_view word = message.substr(at, end - at);
    at = end + 1;
    if (word.find_first_of("0123456789/\\") != word.npos) continue;
    word = word.substr(0, word.find_last_not_of(".:") + 1);
    if (word.ends_with('s')) word.remove_suffix(1);
    if (!word.empty()) out.append(out.empty() ? "" : " ").append(word);
  }
  return out;
}

bool has_same_conditions(std::string first, std::string second) {
  for (auto* text : {&first, &second})
    std::erase_if(*text, [](char c) { return c >= '0' && c <= '9'; });
  return first == second;
}

}  // namespace ordain
