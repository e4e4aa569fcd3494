#include "sim/scenario/json_syntax.h"

#include <algorithm>

#include "sim/base/strings.h"
#include "sim/base/text.h"
#include "sim/base/utf8.h"

namespace ordain {
namespace {

constexpr std::string_view kWhitespace = " \t\r\n";
constexpr const char* kStraightQuotes = "replace curly (smart) quotes with straight ones: \"";

// Returns the length of the comment at the start of `text`; 0 if there is none, or it has no end.
size_t comment_length(std::string_view text) {
  if (text.starts_with("//") || text.starts_with('#')) {
    return std::min(text.find_first_of("\r\n"), text.size());
  }
  const size_t end = text.starts_with("/*") ? text.find("*/", 2) : text.npos;
  return end == text.npos ? 0 : end + 2;
}

bool is_curly_quote(char32_t code) {
  return (code >= 0x2018 && code <= 0x201f) || code == 0xab || code == 0xbb;
}

bool has_curly_quote(std::string_view text) {
  for (; !text.empty(); text.remove_prefix(first_character(text).size)) {
    if (is_curly_quote(first_character(text).code)) return true;
  }
  return false;
}

void name_character(char32_t code, Problem& problem) {
  std::string digits = hex64(code).substr(code > 0xffff ? 10 : 12);
  for (char& digit : digits) digit = digit >= 'a' ? static_cast<char>(digit - 'a' + 'A') : digit;
  std::string name;
  if (is_curly_quote(code)) {
    name = "curly quote";
    problem.suggestion = kStraightQuotes;
  } else if (is_white_space(code)) {
    name = code == 0xa0 || code == 0x202f ? "non-breaking space" : "Unicode space";
    problem.suggestion = "replace it with a plain space";
  } else if ((code >= 0x200b && code <= 0x200f) || code == 0x2060 || code == 0xfeff) {
    name = "invisible character";
    problem.suggestion = "delete it";
  } else {
    name = "character ";
    append_utf8(name, code);
    problem.suggestion = "outside of double quotes, JSON has only ASCII characters";
  }
  problem.message = "not JSON: unexpected " + name + " (U+" + digits + ")";
}

// Returns the likely mistake where a token that ends at `at` does not fit, or "".
std::string usual_mistake(std::string_view text, size_t at) {
  const char end = text[at];
  if (end == '\'') return "keys and strings need double quotes";
  if (text.substr(at).starts_with("/*")) return "close the comment with */";
  if (at > 0 && text[at - 1] == '\\') return "write a backslash as \\\\, or use / in a path";
  for (const char* word : {"True", "False", "None", "TRUE", "FALSE", "NULL"}) {
    if (text.substr(at).starts_with(word)) return "write true, false or null";
  }
  const size_t start = end == '"' && at > 0 ? text.rfind('"', at - 1) : at;
  const size_t before =
      start == 0 || start == text.npos ? text.npos : text.find_last_not_of(kWhitespace, start - 1);
  if (before == text.npos) return "";
  if ((end == '}' || end == ']' || end == ',') && text[before] == ',') {
    return "remove the comma before it";
  }
  const bool value_before = std::string_view("{[:,").find(text[before]) == text.npos;
  const bool opens = end == '"' || end == '{' || end == '[';
  return opens && value_before ? "a comma is missing before it" : "";
}

}  // namespace

std::string to_strict_json(std::string_view text) {
  std::string out(text);
  char last = ',';           // the last character outside of comments and blanks
  size_t comma = text.npos;  // its offset, if it is a comma after a value
  for (size_t at = 0; at < text.size(); ++at) {
    const char c = text[at];
    if (c == ' ' || c == '\n' || c == '\t' || c == '\r') continue;
    if (c == '/' || c == '#') {
      const size_t end = at + comment_length(text.substr(at));
      if (end == at) break;  // the parser reports it
      for (; at < end; ++at) out[at] = text[at] == '\n' ? '\n' : ' ';
      --at;
      continue;
    }
    if (c == '"') at = closing_quote(text, at);
    if ((c == '}' || c == ']') && comma != text.npos) out[comma] = ' ';
    comma = c == ',' && std::string_view("{[:,").find(last) == text.npos ? at : text.npos;
    last = c;
  }
  return out;
}

void explain_syntax_error(std::string_view text, size_t at, Problem& problem) {
  problem.message = to_valid_utf8(problem.message);  // the parser quotes parts of characters
  if (at >= text.size()) return;
  const Utf8Character found = first_character(text.substr(at));
  const bool after_backslash = at > 0 && text[at - 1] == '\\';
  if (found.valid && found.code >= 0x80 && !after_backslash) {
    return name_character(found.code, problem);
  }
  problem.suggestion = usual_mistake(text, at);
  // A curly quote that should close a string is part of it, and the error comes later in the line.
  const std::string_view before = text.substr(0, at);
  if (problem.suggestion.empty() && has_curly_quote(before.substr(before.rfind('\n') + 1))) {
    problem.suggestion = kStraightQuotes;
  }
}

}  // namespace ordain
