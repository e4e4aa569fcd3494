// JSON limits no number, but nlohmann/json refuses one that a double cannot hold.
#pragma once

#include <algorithm>
#include <string>

namespace ordain {

// Returns a text for that parser, which is valid exactly if this one is. Its large numbers have
// other values, and all else keeps its place.
inline std::string with_finite_numbers(std::string text) {
  constexpr size_t kMostDigits = 200, kMostExponentDigits = 2;  // together below 1e308
  const auto back = [&](size_t at, size_t steps) { return at >= steps ? text[at - steps] : ' '; };
  for (size_t at = 0; at < text.size(); ++at) {
    if (text[at] == '"') {
      for (++at; at < text.size() && text[at] != '"'; ++at) at += text[at] == '\\' ? 1 : 0;
    } else if (text[at] >= '0' && text[at] <= '9') {
      const size_t digits = std::min(text.find_first_not_of("0123456789", at), text.size()) - at;
      const size_t sign = back(at, 1) == '-' || back(at, 1) == '+' ? 1 : 0;
      const char mark = back(at, sign + 1);
      if (mark == 'e' || mark == 'E') {
        if (digits > kMostExponentDigits) text.replace(at, digits, digits, '0');
      } else if (digits > kMostDigits && mark != '.' && text[at] != '0') {
        text.replace(at, digits - 1, digits - 1, ' ');
        if (sign == 1) std::swap(text[at - 1], text[at + digits - 2]);
      }
      at += digits - 1;
    }
  }
  return text;
}

}  // namespace ordain
