#include "sim/run/export/brief.h"

#include <algorithm>
#include <utility>

#include "sim/base/json_writer.h"
#include "sim/base/strings.h"

namespace ordain {
namespace {

// A word needs no quotes.
bool is_word(std::string_view text) {
  const auto letter = [](char c) { return (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z'); };
  return !text.empty() && letter(text[0]) && std::all_of(text.begin(), text.end(), [&](char c) {
    return letter(c) || (c >= '0' && c <= '9') || c == '_' || c == '.' || c == '-';
  });
}

// The values of programs may have blanks between their tokens.
std::string without_json_blanks(std::string_view json) {
  std::string out;
  for (size_t at = 0; at < json.size(); ++at) {
    const size_t last = json[at] == '"' ? closing_quote(json, at) : at;
    if (json[at] != ' ') out += json.substr(at, last - at + 1);
    at = last;
  }
  return out;
}

// Parentheses keep the words of a label together, unless it has brackets of its own.
std::string label_text(std::string_view escaped, bool is_alone) {
  std::string out;
  for (size_t at = kLabelMark.size(); at < escaped.size(); ++at) {
    if (escaped.substr(at, 2) == "\\\"" || escaped.substr(at, 2) == "\\\\") ++at;
    out += escaped[at];
  }
  const bool is_one = is_alone || out.find(' ') == out.npos || out.find_first_of("([{<") == 0;
  return is_one ? out : "(" + out + ")";
}

// The end of a list of nothing but words that starts at `from`, past its bracket; 0: it is none.
size_t set_end(std::string_view json, size_t from) {
  size_t i = from;
  do {
    if (++i >= json.size() || json[i] != '"') return 0;
    const size_t end = closing_quote(json, i) + 1;
    if (end >= json.size() || !is_word(json.substr(i + 1, end - i - 2))) return 0;
    i = end;
  } while (json[i] == ',');
  return json[i] == ']' ? i + 1 : 0;
}

// The end of the member whose key begins at `from`, if it says nothing: null, 0, false or nothing
// at all; else `from`.
size_t empty_member_end(std::string_view json, size_t from) {
  if (json[from] != '"') return from;
  const size_t colon = closing_quote(json, from) + 1;
  if (colon >= json.size() || json[colon] != ':') return from;
  for (const std::string_view nothing : {"0", "null", "false", "\"\"", "[]", "{}"}) {
    const size_t end = colon + 1 + nothing.size();
    if (json.substr(colon + 1, nothing.size()) != nothing || end >= json.size()) continue;
    if (json[end] == ',' || json[end] == '}') return end;
  }
  return from;
}

// What stands at `from` in fewer signs, and where it ends: a key, a value that is no object, or the
// bracket that opens one.
std::pair<std::string, size_t> token(std::string_view json, size_t from) {
  if (json[from] == '"') {
    const size_t end = std::min(closing_quote(json, from) + 1, json.size());
    const std::string_view text = json.substr(from + 1, end - from - 2);
    if (end < json.size() && json[end] == ':') return {std::string(text) + '=', end + 1};
    if (text.starts_with(kLabelMark)) return {label_text(text, from == 0), end};
    return {std::string(is_word(text) ? text : json.substr(from, end - from)), end};
  }
  if (const size_t end = json[from] == '[' ? set_end(json, from) : 0; end > 0) {
    std::string set(json.substr(from + 1, end - from - 2));
    std::erase(set, '"');
    std::replace(set.begin(), set.end(), ',', ' ');
    return {'{' + set + '}', end};
  }
  const bool opens = json[from] == '{' || json[from] == '[';
  const size_t end = opens ? from + 1 : std::min(json.find_first_of(",}]", from), json.size());
  return {std::string(json.substr(from, end - from)), end};
}

}  // namespace

std::string brief(std::string_view json, size_t limit) {
  const std::string compact = without_json_blanks(json);
  json = compact;
  if (json.size() >= 2 && json.front() == '{') json = json.substr(1, json.size() - 2);
  std::string out;
  int inside = 0;  // so many objects
  for (size_t i = 0; i < json.size() && out.size() <= limit;) {
    if (json[i] == ',') {
      ++i;
    } else if (json[i] == '}' || json[i] == ']') {
      inside -= json[i] == '}';
      if (out.ends_with(' ')) out.pop_back();
      out += json[i++];
      if (inside > 0 && out.ends_with("={}"))
        out.resize(out.find_last_of(" {[", out.size() - 4) + 1);
    } else if (const size_t end = empty_member_end(json, i); inside > 0 && end > i) {
      i = end;
    } else {
      inside += json[i] == '{';
      const bool first =
          out.empty() || std::string_view("{[= ").find(out.back()) != std::string_view::npos;
      const auto [text, next] = token(json, i);
      out += (first ? "" : " ") + text;
      i = next;
    }
  }
  if (out.size() <= limit) return out;
  size_t cut = limit;
  while (cut > 0 && (static_cast<unsigned char>(out[cut]) & 0xC0) == 0x80) --cut;  // UTF-8
  return out.substr(0, cut) + "...";
}

std::string brief_value(std::string_view json, size_t limit) {
  return brief("{\"\":" + std::string(json) + "}", limit + 1).substr(1);
}

std::vector<std::string_view> json_parts(std::string_view json) {
  std::vector<std::string_view> out;
  size_t depth = 0, begin = 1;
  bool quoted = false;
  for (size_t at = 1; at < json.size(); ++at) {
    const char c = json[at];
    if (quoted) {
      at += c == '\\' ? 1 : 0;
      quoted = c != '"';
    } else if (c == '"') {
      quoted = true;
    } else if (c == '{' || c == '[') {
      ++depth;
    } else if (depth > 0) {
      depth -= c == '}' || c == ']' ? 1 : 0;
    } else if (c == ' ' && at == begin) {
      ++begin;
    } else if (c == ',' || c == ':' || c == '}' || c == ']') {
      if (at > begin) out.push_back(json.substr(begin, at - begin));
      begin = at + 1;
    }
  }
  return out;
}

bool is_label(std::string_view json) {
  return json.starts_with('"') && json.substr(1).starts_with(kLabelMark);
}

}  // namespace ordain
