#include "sim/explore/counterexample/state_changes.h"

#include <algorithm>
#include <map>

#include "sim/base/text.h"
#include "sim/core/liveness_keys.h"
#include "sim/explore/counterexample/shown_changes.h"
#include "sim/run/export/event_text.h"

namespace ordain {
namespace {

std::string readable_number(std::string_view key, std::string_view digits) {
  if (digits == "-9223372036854775808" || digits == "9223372036854775807") return "never";
  if (names_a_hash(key) && digits.size() > 8) return std::string(digits.substr(0, 4)) + "...";
  return std::string(digits);
}

}  // namespace

std::string FieldChange::text() const {
  const std::string name = path.empty() ? "state" : path;
  if (before.empty()) return name + " gains " + after;
  if (after.empty()) return name + " loses " + before;
  if (before == after) return name + " changes";  // in a part that was cut
  return name + ": " + before + " -> " + after;
}

std::vector<FieldChange> state_changes(std::string_view before, std::string_view after,
                                       size_t limit) {
  return whole_changes(
      shown_changes(ValueTree::parse(before).root(), ValueTree::parse(after).root(), limit));
}

std::vector<JsonField> json_fields(std::string_view json) {
  const ValueTree tree = ValueTree::parse(json);
  std::vector<JsonField> out;
  for (const ValueRef member : tree.root().items()) {
    if (!member.key()) continue;
    out.push_back({json.substr(member.key().offset() + 1, member.name().size()),
                   json.substr(member.offset(), member.json().size())});
  }
  return out;
}

size_t json_length(std::string_view list) { return ValueTree::parse(list).root().size(); }

bool names_a_hash(std::string_view key) {
  return key.ends_with("hash") || key.ends_with("checksum") || key.ends_with("digest");
}

std::string ordinal_of(size_t index) {
  constexpr const char* kSuffixes[] = {"th", "st", "nd", "rd"};
  const size_t n = index + 1;
  return std::to_string(n) + kSuffixes[n % 10 > 3 || n % 100 / 10 == 1 ? 0 : n % 10];
}

std::string time_with_unit(std::string_view key, int64_t value) {
  constexpr int64_t kLeast = 1'000'000, kMost = int64_t{1} << 62;
  if (value < kLeast || value > kMost) return "";
  for (const char* suffix : {"timeout", "interval", "delay"}) {
    if (key.ends_with(suffix)) return approximate_duration({value});
  }
  for (const char* suffix : {"_at", "until", "since", "deadline"}) {
    if (key.ends_with(suffix)) return format_seconds(value);
  }
  return "";
}

// Returns the text unchanged if different numbers would look equal.
std::string with_short_numbers(std::string text) {
  constexpr size_t kHashDigits = 16, kShownDigits = 4, kDecimals = 3;
  std::map<std::string, std::string> meanings;
  std::string out = text;
  for (size_t at = 0; (at = out.find_first_of("0123456789", at)) != out.npos;) {
    const size_t end = std::min(out.find_first_not_of("0123456789", at), out.size());
    const std::string_view before(out.data(), at), after = std::string_view(out).substr(end);
    std::string digits = out.substr(at, end - at);
    const bool is_key = before.ends_with('k') || before.ends_with("key=") || before.ends_with('[');
    const std::string key_name = is_key ? liveness_key_name(parse_u64(digits).value_or(0)) : "";
    if (!key_name.empty()) {
      if (before.ends_with('k')) --at;
      digits = key_name;
    } else if (before.ends_with('.')) {
      if ((after.starts_with('s') || after.starts_with("ms")) && !digits.starts_with("000"))
        digits.resize(std::min(digits.size(), kDecimals));
    } else if (digits.size() >= kHashDigits) {
      const std::string brief = "#" + digits.substr(0, kShownDigits);
      if (meanings.try_emplace(brief, digits).first->second != digits) return text;
      digits = brief;
    }
    out.replace(at, end - at, digits);
    at += digits.size();
  }
  return out;
}

std::string with_readable_numbers(std::string_view fields) {
  std::string out;
  std::string_view key;
  bool quoted = false;
  for (size_t at = 0; at < fields.size();) {
    const size_t end = std::min(fields.find_first_of(" ={}[]\"\\", at), fields.size());
    const std::string_view word = fields.substr(at, end - at);
    const bool number = !quoted && word.find_first_not_of("-0123456789") == word.npos;
    out += number ? readable_number(key, word) : std::string(word);
    const std::string_view sign = fields.substr(end, fields.substr(end, 1) == "\\" ? 2 : 1);
    key = sign == "=" ? word : "";
    quoted = quoted != (sign == "\"");
    out += sign;
    at = end + std::max<size_t>(sign.size(), 1);
  }
  return out;
}

}  // namespace ordain
