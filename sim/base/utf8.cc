#include "sim/base/utf8.h"

#include <utf8.h>

#include <iterator>

namespace ordain {

Utf8Character first_character(std::string_view text) {
  constexpr size_t kLongestCharacter = 4;
  if (const auto byte = static_cast<unsigned char>(text.front()); byte < 0x80)
    return {byte, 1, true};
  if (find_invalid_utf8(text.substr(0, kLongestCharacter)) == 0) return {};
  const char* end = text.data();
  const char32_t code = utf8::unchecked::next(end);
  return {code, static_cast<size_t>(end - text.data()), true};
}

void append_utf8(std::string& out, char32_t code) {
  utf8::unchecked::append(code, std::back_inserter(out));
}

size_t find_invalid_utf8(std::string_view text) { return utf8::find_invalid(text); }

std::string to_valid_utf8(std::string_view text) {
  std::string out;
  while (!text.empty()) {
    const Utf8Character next = first_character(text);
    append_utf8(out, next.code);
    text.remove_prefix(next.size);
  }
  return out;
}

bool is_white_space(char32_t code) {
  if (code < 0x80) return code == ' ' || (code >= '\t' && code <= '\r');
  return code == 0x85 || code == 0xa0 || code == 0x1680 || (code >= 0x2000 && code <= 0x200a) ||
         code == 0x2028 || code == 0x2029 || code == 0x202f || code == 0x205f || code == 0x3000;
}

}  // namespace ordain
