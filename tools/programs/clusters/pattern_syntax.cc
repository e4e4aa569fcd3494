#include "tools/programs/clusters/pattern_syntax.h"

#include <algorithm>

#include "sim/base/error.h"
#include "sim/base/json_writer.h"
#include "sim/base/text.h"
#include "sim/run/export/event_text.h"

namespace ordain::clusters {
namespace {

// Takes the text from a group's parenthesis on.
void read_group(std::string_view rest, std::vector<NamedGroup>& out) {
  for (const char* plain : {"(?:", "(?i)", "(?i:", "(?=", "(?!", "(?<=", "(?<!"}) {
    if (rest.starts_with(plain)) return;
  }
  const size_t end = rest.find('>');
  if (!rest.starts_with("(?<") || end == rest.npos) {
    refuse_pattern(
        "the pattern has an unsupported group at " + to_json(shortened(std::string(rest), 20)),
        "use (...), (?<name>...), (?:...), (?i), or a lookahead or lookbehind");
  }
  const std::string name(rest.substr(3, end - 3));
  rest.remove_prefix(end + 1);
  const bool is_number = rest.starts_with("\\d+)") || rest.starts_with("[0-9]+)");
  for (NamedGroup& known : out) {
    if (known.name != name) continue;
    known.is_number = known.is_number && is_number;
    return;
  }
  out.push_back({name, is_number});
}

// Boost would read \p{L} as its own class "l", the lower case.
std::string class_of_property(std::string_view name) {
  if (name == "L" || name == "Letter") return "alpha";
  if (name == "Lu") return "upper";
  if (name == "Ll") return "lower";
  if (name == "N" || name == "Nd") return "digit";
  if (name.empty() || (name.size() <= 2 && name[0] < 'a')) {
    refuse_pattern("the pattern has the unsupported property " + to_json(std::string(name)),
                   "use L, Lu, Ll or N, or list the characters in [...]");
  }
  return std::string(name);
}

enum class EscapePlace : uint8_t { plain, set, lookbehind };

// Takes the text from a backslash on, and returns the escape's length.
size_t read_escape(std::string_view rest, EscapePlace place, ScannedPattern& out) {
  const char letter = rest[1];
  if (letter == 'p' || letter == 'P') {
    const size_t close = rest.substr(2).starts_with('{') ? rest.find('}') : rest.npos;
    const std::string_view name =
        close == rest.npos ? rest.substr(2, 1) : rest.substr(3, close - 3);
    const std::string set = (letter == 'P' ? "[:^" : "[:") + class_of_property(name) + ":]";
    out.text += place == EscapePlace::set ? set : '[' + set + ']';
    out.has_properties = true;
    return close == rest.npos ? 3 : close + 1;
  }
  if (letter == 'x' && rest.size() > 3 && rest.substr(2, 1).find_first_of("89abcdefABCDEF") == 0)
    out.names_bytes = true;
  const bool is_angle = letter == '<' || letter == '>';
  if (letter == '\'' || letter == '`' || (is_angle && place != EscapePlace::plain)) {
    out.text += letter;
  } else if (is_angle) {
    // Perl means the character, and grep and older releases a word's edge. Neither may be missed.
    out.text += letter == '<' ? R"((?:<|\<))" : R"((?:>|\>))";
  } else {
    out.text += rest.substr(0, 2);
  }
  return 2;
}

// Takes the text from a set such as []a[:digit:]] on, and returns the set's length.
size_t read_set(std::string_view rest, ScannedPattern& out) {
  const size_t first = rest.starts_with("[^") ? 2 : 1;
  out.text += rest.substr(0, first);
  for (size_t at = first; at < rest.size();) {
    if (rest[at] == '\\' && at + 1 < rest.size()) {
      at += read_escape(rest.substr(at), EscapePlace::set, out);
      continue;
    }
    const size_t last =
        rest.substr(at).starts_with("[:") ? std::min(rest.find(']', at), rest.size()) : at;
    out.text += rest.substr(at, last + 1 - at);
    if (rest[at] == ']' && at > first) return at + 1;
    at = last + 1;
  }
  out.ends_in_literal = true;
  return rest.size();
}

// Returns whether the text begins with a count such as {,2}.
bool omits_minimum(std::string_view rest) {
  const size_t end = rest.find_first_not_of("0123456789", 2);
  return rest.starts_with("{,") && end > 2 && end != rest.npos && rest[end] == '}';
}

}  // namespace

ScannedPattern scan_pattern(std::string_view pattern) {
  std::string text(pattern);
  constexpr size_t kLongestPattern = 1000;
  if (text.size() > kLongestPattern) {
    refuse_pattern("the pattern is longer than " + std::to_string(kLongestPattern) + " bytes",
                   "match a shorter part of the line");
  }
  if (text.find_first_of("\b\n") != text.npos) {
    refuse_pattern("the pattern contains a line break or a backspace",
                   R"(match one line, and write \b as \\b in JSON)");
  }
  ScannedPattern out;
  size_t behind = 0;  // the depth of groups within a lookbehind, whose length must be fixed
  for (size_t at = 0; at < text.size();) {
    if (text.compare(at, 4, "(?P<") == 0) text.erase(at + 2, 1);  // as in Python and Go
    const std::string_view rest = std::string_view(text).substr(at);
    if (rest.starts_with("\\Q")) {
      const size_t end = std::min(rest.find("\\E"), rest.size());
      out.text += literal_pattern(rest.substr(2, end - 2));
      out.ends_in_literal = end == rest.size();
      at += end + 2;
    } else if (rest[0] == '\\' && rest.size() > 1) {
      at += read_escape(rest, behind > 0 ? EscapePlace::lookbehind : EscapePlace::plain, out);
    } else if (rest[0] == '[') {
      at += read_set(rest, out);
    } else {
      if (rest.starts_with("(?") || rest.starts_with("(*")) read_group(rest, out.groups);
      if (rest.starts_with("(?<=") || rest.starts_with("(?<!") || (behind > 0 && rest[0] == '('))
        ++behind;
      if (behind > 0 && rest[0] == ')') --behind;
      out.text += text[at++];
      if (omits_minimum(rest)) out.text += '0';
    }
  }
  return out;
}

std::string literal_pattern(std::string_view text) {
  constexpr std::string_view kSpecial = R"(\^$.|?*+()[]{})";
  std::string out;
  for (const char letter : text) {
    if (kSpecial.find(letter) != kSpecial.npos) out += '\\';
    out += letter;
  }
  return out;
}

void refuse_pattern(const std::string& message, const std::string& suggestion) {
  throw InputError("", Problem{"", message, "", suggestion});
}

}  // namespace ordain::clusters
