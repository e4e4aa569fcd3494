#include "sim/explore/counterexample/state_changes.h"

#include <algorithm>
#include <map>
#include <set>

#include "sim/base/text.h"
#include "sim/core/liveness_keys.h"
#include "sim/run/export/brief.h"
#include "sim/run/export/event_text.h"

namespace ordain {
namespace {

constexpr size_t kDeepestPath = 16, kHashDigits = 16;
constexpr size_t kSmallValue = 40;  // bytes of JSON

using JsonParts = std::vector<std::string_view>;
using JsonMembers = std::vector<std::pair<std::string_view, std::string_view>>;

// Returns false unless the value is an object, or a map that was written as a list of pairs.
bool read_members(std::string_view json, JsonMembers& out) {
  const JsonParts parts = json_parts(json);
  if (json.starts_with('{')) {
    for (size_t i = 0; i + 1 < parts.size(); i += 2) out.emplace_back(parts[i], parts[i + 1]);
    return true;
  }
  std::set<std::string_view> keys;
  for (const std::string_view part : parts) {
    const JsonParts pair = part.starts_with('[') ? json_parts(part) : JsonParts();
    if (pair.size() != 2 || !keys.insert(pair[0]).second) return false;
    out.emplace_back(pair[0], pair[1]);
  }
  return true;
}

class StateDiff {
 public:
  explicit StateDiff(size_t limit) : limit_(limit) {}

  void compare(const std::string& path, std::string_view before, std::string_view after,
               size_t depth) {
    if (before == after) return;
    const auto both = [&](char c) { return before.starts_with(c) && after.starts_with(c); };
    if (depth == kDeepestPath || !(both('{') || both('[')) ||
        (both('[') && is_small(before) && is_small(after))) {
      replace(path, before, after);
    } else if (JsonMembers old, now; read_members(before, old) && read_members(after, now)) {
      const size_t known = changes_.size();
      compare_members(path, old, now, both('{'), depth + 1);
      if (depth == 0 || changes_.size() < known + 2 || !is_small(before) || !is_small(after))
        return;
      changes_.resize(known);  // a small record, such as a ballot, reads better as a whole
      replace(path, before, after);
    } else {
      compare_lists(path, json_parts(before), json_parts(after), depth + 1);
    }
  }

  std::vector<FieldChange> take() { return std::move(changes_); }

 private:
  static bool is_small(std::string_view json) {
    return json.size() <= kSmallValue && json.find_first_of("{[", 1) == json.npos;
  }

  void replace(const std::string& path, std::string_view before, std::string_view after) {
    FieldChange change{path, value_text(path, before), value_text(path, after)};
    if (change.before == "[]" && change.after.starts_with('{')) change.before = "{}";  // a set
    if (change.after == "[]" && change.before.starts_with('{')) change.after = "{}";
    changes_.push_back(std::move(change));
  }

  // An entry that is stored under a hash goes by its member `key`, if it has one.
  std::string entry_name(std::string_view key, std::string_view value) const {
    if (key.size() >= kHashDigits && parse_u64(key)) {
      for (const JsonField& field : json_fields(value)) {
        if (field.key == "key")
          return (parse_u64(field.value) ? "k" : "") + value_text("", field.value);
      }
    }
    return value_text("", key);
  }

  void compare_members(const std::string& path, const JsonMembers& before, const JsonMembers& after,
                       bool named, size_t depth) {
    const auto path_of = [&](std::string_view key, std::string_view value) {
      if (!named) return path + "[" + entry_name(key, value) + "]";
      const std::string name(key.substr(1, key.size() - 2));
      return (path.empty() ? "" : path + ".") + shortened(name, limit_);
    };
    std::map<std::string_view, std::string_view> old(before.begin(), before.end());
    for (const auto& [key, value] : after) {
      const auto found = old.find(key);
      if (found == old.end()) {
        changes_.push_back({path_of(key, value), "none", value_text(path_of(key, value), value)});
        continue;
      }
      if (found->second != value) compare(path_of(key, value), found->second, value, depth);
      old.erase(found);
    }
    for (const auto& [key, value] : old) {
      changes_.push_back({path_of(key, value), value_text(path_of(key, value), value), "none"});
    }
  }

  // Skips the equal elements at both ends, so that a queue that loses its head is one change.
  void compare_lists(const std::string& path, JsonParts before, JsonParts after, size_t depth) {
    size_t first = 0;
    while (first < std::min(before.size(), after.size()) && before[first] == after[first]) ++first;
    while (first < std::min(before.size(), after.size()) && before.back() == after.back()) {
      before.pop_back();
      after.pop_back();
    }
    if (before.size() == after.size()) {
      for (size_t i = first; i < after.size(); ++i) {
        if (before[i] != after[i]) {
          compare(path + "[" + ordinal_of(i) + "]", before[i], after[i], depth);
        }
      }
      return;
    }
    if (before.size() > first) changes_.push_back({path, elements_text(before, first), ""});
    if (after.size() > first) changes_.push_back({path, "", elements_text(after, first)});
  }

  std::string elements_text(const JsonParts& list, size_t first) const {
    std::string out;
    size_t next = first;
    for (; next < list.size() && out.size() <= limit_ / 2; ++next) {
      out += (out.empty() ? "" : " ") + value_text("", list[next]);
    }
    return next == list.size() ? out : out + " and " + std::to_string(list.size() - next) + " more";
  }

  std::string value_text(const std::string& path, std::string_view json) const {
    if (json == "null") return "none";
    if (is_label(json)) return shortened(brief(json, 4 * limit_), limit_);
    std::string key = path.substr(path.find_last_of(".] ") + 1);
    std::erase_if(key, [](char c) { return c != '_' && (c < 'a' || c > 'z'); });
    const std::string member = "{\"" + key + "\":" + std::string(json) + "}";
    const std::string text = with_readable_numbers(brief(member, 4 * limit_ + key.size()));
    return shortened(text.substr(key.size() + 1), limit_);
  }

  size_t limit_;
  std::vector<FieldChange> changes_;
};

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
  StateDiff diff(limit);
  diff.compare("", before, after, 0);
  return diff.take();
}

std::vector<JsonField> json_fields(std::string_view json) {
  JsonMembers members;
  if (json.starts_with('{')) read_members(json, members);
  std::vector<JsonField> out;
  out.reserve(members.size());
  for (const auto& [key, value] : members) out.push_back({key.substr(1, key.size() - 2), value});
  return out;
}

size_t json_length(std::string_view list) { return json_parts(list).size(); }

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
  constexpr size_t kShownDigits = 4, kDecimals = 3;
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
