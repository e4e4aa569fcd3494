#include "sim/explore/counterexample/step_fields.h"

#include <algorithm>

#include "sim/base/text.h"
#include "sim/run/export/brief.h"
#include "sim/run/export/event_text.h"

namespace ordain {
namespace {

constexpr size_t kShortValue = 24;

struct ScoredText {
  std::string text;
  int score = 0;
};

// Joins the parts with the highest scores that fit, in their given order.
std::string join_best(const std::vector<ScoredText>& parts, std::string_view separator,
                      size_t room) {
  std::set<std::pair<int, size_t>> order;
  for (size_t i = 0; i < parts.size(); ++i) order.emplace(-parts[i].score, i);
  std::vector<std::string> chosen(parts.size());
  size_t used = 0;
  for (const auto& [score, i] : order) {
    if (used + parts[i].text.size() > room) continue;
    chosen[i] = parts[i].text;
    used += chosen[i].size() + separator.size();
  }
  std::erase(chosen, "");
  return join(chosen, separator);
}

bool is_blank_value(std::string_view json) {
  return json == "0" || json == "false" || json == "null" || json == "[]" || json == "{}" ||
         json == "\"\"";
}

// Abbreviates each number that is too long to be anything but a hash: "#2484".
std::string with_short_hashes(std::string text) {
  constexpr size_t kHashDigits = 16, kShownDigits = 4;
  for (size_t at = 0; (at = text.find_first_of("0123456789", at)) != text.npos;) {
    size_t length = std::min(text.find_first_not_of("0123456789", at), text.size()) - at;
    if (length >= kHashDigits) {
      text.replace(at, length, "#" + text.substr(at, kShownDigits));
      length = kShownDigits + 1;
    }
    at += length;
  }
  return text;
}

// A message that only wraps one record, such as a command, has the fields of that record.
std::vector<JsonField> unwrapped_fields(std::string_view json) {
  std::vector<JsonField> out = json_fields(json);
  if (out.size() != 1 || json_fields(out[0].value).size() <= 2) return out;
  out = json_fields(out[0].value);
  std::erase_if(out, [](const JsonField& field) { return is_blank_value(field.value); });
  return out;
}

// Returns "ballot={1 n2}" for a pair, and "entries=[2 items]" for a list that is too long.
std::string field_text(const JsonField& field, size_t longest) {
  const std::string key(field.key);
  const auto value_text = [&](std::string_view json) {
    return brief("{\"\":" + std::string(json) + "}", 4 * longest).substr(1);
  };
  const std::vector<JsonField> parts = json_fields(field.value);
  std::string value = value_text(field.value);
  if (parts.size() == 2 && value != "{}" && field.value.find_first_of("{[", 1) == value.npos) {
    value = "{" + value_text(parts[0].value) + " " + value_text(parts[1].value) + "}";
  }
  if (value.size() > longest && field.value.starts_with('[')) {
    value = "[" + count(json_length(field.value), "item") + "]";
  } else if (value.size() > longest && !parts.empty()) {
    const size_t end =
        value.find_last_of(" {", std::min(longest, value.find_first_of("{[", 1)) - 1);
    value = value.substr(0, end + 1) + "...}";
  } else {
    value = shortened(value, longest);
  }
  return single_line(key + "=" + value);
}

// Shallow fields say more than deep ones, and names such as roles more than times.
int score_of_change(const FieldChange& change) {
  const auto depth = std::count_if(change.path.begin(), change.path.end(),
                                   [](char c) { return c == '.' || c == '['; });
  const std::string& value = change.after.empty() ? change.before : change.after;
  const bool is_number = value.find_first_of("-0123456789") == 0;
  const bool is_counter = value.size() < 7 && value.find_first_not_of("0123456789") == value.npos;
  return -2 * static_cast<int>(depth) - (value.size() > kShortValue ? 1 : 0) -
         (!is_number   ? 0
          : is_counter ? 1
                       : 5);
}

}  // namespace

std::string KeyFields::json_of(const TraceEvent& event) const {
  const GroupNames inside = names_.inside(event.channel);
  return event.kind == EventKind::fact ? to_json(event.fact, &inside)
                                       : to_json(event.payload, &inside);
}

void KeyFields::learn(const TraceEvent& delivery) {
  const std::string json = json_of(delivery), type(delivery.payload.name());
  for (const JsonField& field : unwrapped_fields(json)) {
    std::set<std::string>& seen = values_[{type, std::string(field.key)}];
    if (seen.size() < 2) seen.emplace(field.value);
  }
}

std::string KeyFields::of(const TraceEvent& event, size_t room) const {
  const std::string json = json_of(event), type(event.payload ? event.payload.name() : "");
  const std::string sender = event.peer.valid() ? to_json(names_.node(event.peer)) : "";
  std::vector<ScoredText> parts;
  std::string_view previous;
  const bool is_wrapped = json_fields(json).size() == 1;
  for (const JsonField& field : unwrapped_fields(json)) {
    const auto seen = values_.find({type, std::string(field.key)});
    const bool varies = seen != values_.end() && seen->second.size() > 1;
    const bool repeats = std::exchange(previous, field.value) == field.value;
    const bool is_blank = is_blank_value(field.value);
    const bool is_number = field.value.find_first_of("-0123456789") == 0;
    const bool is_data = field.key == "key" || field.key == "value";
    if (is_wrapped && repeats && !is_data) continue;
    std::string text = field_text(field, std::max(kShortValue, room / 2));
    if (!verbatim_) {
      const bool is_absent = is_blank && !is_number && field.value != "false" && !varies;
      if (names_a_hash(field.key) || field.value == sender || is_absent) continue;
      text = with_short_hashes(with_readable_numbers(text));
    }
    // The first field usually identifies the message, and a flag or a list gives its outcome.
    const bool is_outcome = !is_number && (varies || !is_blank) && field.value[0] != '{';
    const int score = (parts.empty() ? 4 : 0) + (varies ? 2 : 0) + (is_blank ? 0 : 2) +
                      (is_outcome || is_data ? 3 : 0) - (repeats ? 1 : 0);
    parts.push_back({std::move(text), score});
  }
  return join_best(parts, " ", room);
}

bool is_bookkeeping(const FieldChange& change) { return score_of_change(change) < 0; }

std::string key_changes(const std::vector<FieldChange>& changes, size_t room) {
  std::vector<ScoredText> parts;
  for (FieldChange change : changes) {
    if (names_a_hash(change.path)) continue;
    const int score = score_of_change(change);
    for (std::string* value : {&change.before, &change.after}) {
      *value = shortened(with_short_hashes(*value), kShortValue);
    }
    parts.push_back({change.text(), score});
  }
  return join_best(parts, "; ", room);
}

std::string key_values(const std::vector<FieldChange>& changes, size_t room) {
  std::vector<ScoredText> parts;
  for (const FieldChange& change : changes) {
    if (names_a_hash(change.path) || change.after.empty()) continue;
    const std::string value = shortened(with_short_hashes(change.after), kShortValue);
    parts.push_back({change.path + "=" + (change.before.empty() ? "[" + value + "]" : value),
                     score_of_change(change)});
  }
  return join_best(parts, " ", room);
}

}  // namespace ordain
