#include "sim/explore/counterexample/step_fields.h"

#include <algorithm>

#include "sim/base/strings.h"
#include "sim/base/text.h"
#include "sim/core/nested_payloads.h"
#include "sim/core/vector_clock.h"
#include "sim/run/export/brief.h"
#include "sim/run/export/event_text.h"
#include "sim/world/world.h"

namespace ordain {
namespace {

constexpr size_t kShortValue = 24;

struct ScoredText {
  std::string text;
  int score = 0;
  std::string fuller{};  // replaces `text` if there is room left
  bool is_required = false;
};

// Returns the required parts and those with the highest scores that fit, and "" for the others.
std::vector<std::string> choose_best(const std::vector<ScoredText>& parts,
                                     std::string_view separator, size_t room) {
  std::set<std::pair<int, size_t>> order;
  for (size_t i = 0; i < parts.size(); ++i) order.emplace(-parts[i].score, i);
  std::vector<std::string> chosen(parts.size());
  size_t used = 0;
  for (const bool required : {true, false}) {
    for (const auto& [score, i] : order) {
      if (parts[i].text.empty() || parts[i].is_required != required ||
          (!required && used + parts[i].text.size() > room))
        continue;
      chosen[i] = parts[i].text;
      used += chosen[i].size() + separator.size();
    }
  }
  for (const auto& [score, i] : order) {
    const size_t with_fuller = used - chosen[i].size() + parts[i].fuller.size();
    if (chosen[i].empty() || parts[i].fuller.empty() || with_fuller > room + separator.size())
      continue;
    chosen[i] = parts[i].fuller;
    used = with_fuller;
  }
  return chosen;
}

std::string join_best(const std::vector<ScoredText>& parts, std::string_view separator,
                      size_t room) {
  std::vector<std::string> chosen = choose_best(parts, separator, room);
  std::erase(chosen, "");
  return join(chosen, separator);
}

bool is_blank_value(std::string_view json) {
  return json == "0" || json == "false" || json == "null" || json == "[]" || json == "{}" ||
         json == "\"\"" || json == "\"none\"";
}

// A message that only wraps one record, such as a command, has the fields of that record.
std::vector<JsonField> unwrapped_fields(std::string_view json) {
  std::vector<JsonField> out = json_fields(json);
  if (out.size() != 1 || json_fields(out[0].value).size() <= 2) return out;
  out = json_fields(out[0].value);
  std::erase_if(out, [](const JsonField& field) { return is_blank_value(field.value); });
  return out;
}

struct JsonLeaf {
  std::string path;
  JsonField field;
};

// Adds the members of nested records that are no records themselves.
void add_json_leaves(const JsonField& field, const std::string& parent,
                     std::vector<JsonLeaf>& out) {
  constexpr size_t kLongestPath = 80;
  const std::string path = parent + "." + std::string(field.key);
  const std::vector<JsonField> members = json_fields(field.value);
  if (members.empty() || path.size() > kLongestPath) return out.push_back({path, field});
  for (const JsonField& member : members) add_json_leaves(member, path, out);
}

std::string type_of_event(const TraceEvent& event) {
  if (event.kind == EventKind::fact) return std::string(event.fact.type->name);
  return std::string(event.payload ? event.payload.name() : "");
}

// Returns "[2 items]" for a list that is too long.
std::string leaf_text(std::string_view json, size_t room) {
  const std::string text = brief_value(json, 4 * room);
  if (text.size() > room && json.starts_with('['))
    return "[" + count(json_length(json), "item") + "]";
  return shortened(text, room);
}

// Returns "ballots loses t2" for an entry of a map that is too long to show, and otherwise "".
std::string entry_change_text(const FieldChange& change) {
  const size_t open = change.path.rfind(change.path.ends_with("]]") ? "[[" : "[");
  if (!change.path.ends_with(']') || open == std::string::npos ||
      (change.before != "none" && change.after != "none") ||
      std::max(change.before.size(), change.after.size()) <= kShortValue) {
    return "";
  }
  return change.path.substr(0, open) + (change.after == "none" ? " loses " : " gains ") +
         with_short_numbers(change.path.substr(open + 1, change.path.size() - open - 2));
}

// Shallow fields say more than deep ones, and names such as roles more than times.
int score_of_change(const FieldChange& change) {
  const auto depth = std::count_if(change.path.begin(), change.path.end(),
                                   [](char c) { return c == '.' || c == '['; });
  const std::string& value = change.after.empty() ? change.before : change.after;
  // A version, such as "v7", is a number too, but a ballot, such as "1.n2", is a name.
  const bool is_number = value.find_first_of("-0123456789") == (value.starts_with('v') ? 1U : 0U) &&
                         value.find(".n") == value.npos;
  const bool is_counter = value.size() < 7 && value.find_first_not_of("0123456789") == value.npos;
  return -2 * static_cast<int>(depth) - (value.size() > kShortValue ? 1 : 0) -
         (!is_number   ? 0
          : is_counter ? 1
                       : 5);
}

// Abbreviates values that a reader compares, unless different ones would then look equal.
std::vector<std::string> short_values(std::vector<std::string> values) {
  std::map<std::string, std::string> meanings;
  std::vector<std::string> out;
  out.reserve(values.size());
  for (const std::string& value : values) {
    out.push_back(with_short_numbers(value));
    if (meanings.try_emplace(out.back(), value).first->second != value) return values;
  }
  return out;
}

// A field of the states of several nodes of one kind.
struct StateRow {
  std::string path;
  std::vector<std::string_view> values;  // JSON; empty for a node that lacks the field
  bool has_changed = false;
  bool is_own_name = true;           // of every node
  std::vector<std::string> shown{};  // the values as text

  void word_values() {
    constexpr size_t kLongestField = 40;
    for (const std::string_view value : values) {
      const bool is_absent = value.empty() || value == "null";
      shown.push_back(
          is_absent ? "none" : single_line(with_readable_numbers(leaf_text(value, kLongestField))));
    }
    shown = short_values(std::move(shown));
  }
  std::string text(size_t column) const { return path + "=" + shown[column]; }
};

std::vector<JsonLeaf> leaves_of_state(std::string_view json) {
  const std::vector<JsonField> fields = json_fields(json);
  if (fields.empty() && json != "{}") return {{".state", {"state", json}}};
  std::vector<JsonLeaf> out;
  for (const JsonField& field : fields) add_json_leaves(field, "", out);
  return out;
}

void add_state_column(const NodeSnapshot& node, size_t column, size_t columns,
                      std::vector<StateRow>& rows) {
  constexpr size_t kMostRows = 400;
  std::map<std::string, std::string_view> initial;
  for (const JsonLeaf& leaf : leaves_of_state(node.initial)) initial[leaf.path] = leaf.field.value;
  for (const JsonLeaf& leaf : leaves_of_state(node.state)) {
    const std::string path = single_line(leaf.path.substr(1));
    if (names_a_hash(path)) continue;
    auto row = std::find_if(rows.begin(), rows.end(),
                            [&](const StateRow& known) { return known.path == path; });
    if (row == rows.end() && rows.size() == kMostRows) continue;
    if (row == rows.end()) row = rows.insert(row, {path, std::vector<std::string_view>(columns)});
    row->values[column] = leaf.field.value;
    row->has_changed = row->has_changed || initial[leaf.path] != leaf.field.value;
    row->is_own_name = row->is_own_name && leaf.field.value == to_json(node.node);
  }
}

// Returns "" for each row that is omitted.
std::vector<std::string> choose_state_rows(const std::vector<StateRow>& rows, size_t whole,
                                           size_t room) {
  constexpr int kDiffers = 4;
  std::vector<ScoredText> parts;
  size_t size = 0;
  for (const StateRow& row : rows) {
    size_t longest = 0;
    for (size_t i = 0; i < row.values.size(); ++i)
      longest = row.values[i].size() > row.values[longest].size() ? i : longest;
    // The members of a part, such as Paxos's acceptor, matter almost as much as the server's own.
    const int of_part = row.path.find('.') != std::string::npos ? 1 : 0;
    parts.push_back(
        {row.text(longest), score_of_change({row.path, "", row.shown[longest]}) + of_part});
    size += parts.back().text.size() + 1;
  }
  if (size <= whole + 1) return choose_best(parts, " ", whole);
  for (size_t i = 0; i < rows.size(); ++i) {
    const std::vector<std::string_view>& values = rows[i].values;
    const bool differs =
        std::adjacent_find(values.begin(), values.end(), std::not_equal_to<>()) != values.end();
    if (differs) parts[i].score += kDiffers;
    if (!differs && !rows[i].has_changed) parts[i].text.clear();
  }
  return choose_best(parts, " ", room);
}

}  // namespace

std::string KeyFields::json_of(const TraceEvent& event) const {
  const GroupNames inside = names_.inside(event.channel, JsonUse::short_text);
  if (event.kind != EventKind::fact) return to_json(event.payload, &inside);
  std::string json = to_json(event.fact, &inside);
  for (uint32_t i = 0; i < event.fact.type->fields && !is_label(json); ++i) {
    const auto value = by_hash_.find(event.fact.words[i]);
    if (value == by_hash_.end()) continue;
    json = replace_all(json, ":" + std::to_string(value->first),
                       ":" + to_json(value->second, &inside));
  }
  return json;
}

void KeyFields::learn_values(const TraceEvent& message) {
  if (!verbatim_ && is_message_event(message.kind)) add_nested_payloads(message.payload, by_hash_);
}

std::string KeyFields::hashed_value_of(const TraceEvent& fact) const {
  const GroupNames inside = names_.inside(fact.channel, JsonUse::short_text);
  for (const uint64_t word : fact.fact.words) {
    const auto value = by_hash_.find(word);
    if (word == 0 || value == by_hash_.end()) continue;
    const std::string text = brief(to_json(value->second, &inside), std::string::npos);
    return ": " + single_line(with_readable_numbers(text));
  }
  return "";
}

void KeyFields::learn(const TraceEvent& event) {
  const std::string json = json_of(event), type = type_of_event(event);
  for (const JsonField& field : unwrapped_fields(json)) {
    std::vector<JsonLeaf> leaves{{std::string(field.key), field}};
    add_json_leaves(field, "", leaves);
    for (const JsonLeaf& leaf : leaves) {
      std::set<std::string>& seen = values_[{type, leaf.path}];
      if (seen.size() < 2) seen.emplace(leaf.field.value);
    }
  }
}

bool KeyFields::varies(const std::string& type, const std::string& path) const {
  const auto seen = values_.find({type, path});
  return seen != values_.end() && seen->second.size() > 1;
}

// A record that is too long keeps the members that distinguish it from the others in the run.
std::string KeyFields::value_text(const std::string& type, const JsonField& field,
                                  size_t room) const {
  if (!field.value.starts_with('{')) return leaf_text(field.value, room);
  std::vector<JsonLeaf> leaves;
  add_json_leaves(field, "", leaves);
  const auto is_hidden = [&](const JsonLeaf& leaf) {  // by brief()
    return (leaf.field.value == "0" || leaf.field.value == "false") && varies(type, leaf.path);
  };
  std::string whole = brief_value(field.value, room);
  if (whole.size() <= room && whole != "{}" &&
      std::none_of(leaves.begin(), leaves.end(), is_hidden))
    return whole;
  std::vector<ScoredText> parts;
  for (const auto& [path, leaf] : leaves) {
    const bool differs = varies(type, path), is_blank = is_blank_value(leaf.value);
    if ((is_blank && !differs) || leaf.value == "{}" || names_a_hash(leaf.key)) continue;
    parts.push_back(
        {std::string(leaf.key) + "=" + leaf_text(leaf.value, kShortValue), differs ? 1 : 0});
  }
  if (parts.empty()) return whole;
  const auto best = std::max_element(
      parts.begin(), parts.end(), [](const auto& a, const auto& b) { return a.score < b.score; });
  const std::string shown = join_best(parts, " ", std::max(best->text.size(), room - 6));
  return "{" + shown + (shown == join_best(parts, " ", ~uint32_t{0}) ? "}" : " ...}");
}

std::string KeyFields::summary_of(const TraceEvent& event) const {
  const std::string json = json_of(event);
  const std::vector<JsonField> fields = json_fields(json);
  const bool wraps =
      fields.size() == 1 && event.kind != EventKind::fact && fields[0].value.find(' ') != json.npos;
  const std::string_view value = wraps ? fields[0].value : std::string_view(json);
  return is_label(value) ? single_line(brief(value, std::string::npos)) : "";
}

std::string KeyFields::of(const TraceEvent& event, size_t room) const {
  const std::string json = json_of(event), type = type_of_event(event);
  const std::string sender = event.peer.valid() ? to_json(names_.node(event.peer)) : "";
  std::vector<ScoredText> parts;
  std::string_view previous;
  const bool is_wrapped = json_fields(json).size() == 1;
  for (const JsonField& field : unwrapped_fields(json)) {
    const std::string key(field.key);
    const bool differs = varies(type, key);
    const bool repeats = std::exchange(previous, field.value) == field.value;
    const bool is_blank =
        is_blank_value(field.value) || brief_value(field.value, kShortValue) == "{}";
    const bool is_number = field.value.find_first_of("-0123456789") == 0;
    const bool is_data = field.key == "key" || field.key == "value";
    if (is_wrapped && repeats && !is_data && !differs) continue;
    const bool is_absent = is_blank && !is_number && field.value != "false" && !differs;
    const bool is_for_checkers = names_a_hash(key) && event.kind == EventKind::fact;
    if (!verbatim_ && (is_for_checkers || field.value == sender || is_absent)) continue;
    const auto text_in = [&](size_t longest) {
      const std::string text =
          single_line(key + "=" + value_text(type, field, std::max(kShortValue, longest)));
      return verbatim_ ? text : with_short_numbers(with_readable_numbers(text));
    };
    // The first field usually identifies the message, and a flag or a list gives its outcome.
    const bool is_time = is_label(field.value) && parse_duration(brief(field.value, kShortValue));
    const bool is_outcome =
        !is_number && !is_time && (differs || !is_blank) && field.value[0] != '{';
    const int score = (parts.empty() ? 4 : 0) + (differs ? 2 : 0) + (is_blank ? 0 : 2) +
                      (is_outcome || is_data ? 3 : 0) - (repeats ? 1 : 0);
    parts.push_back({text_in(room / 2), score, text_in(room), differs || !is_blank});
  }
  constexpr size_t kLongestFields = 400;
  return shortened(join_best(parts, " ", room), kLongestFields);
}

bool is_bookkeeping(const FieldChange& change) { return score_of_change(change) < 0; }

std::string key_changes(const std::vector<FieldChange>& changes, size_t room) {
  std::vector<ScoredText> parts;
  std::vector<std::string> fields;
  for (FieldChange change : changes) {
    if (names_a_hash(change.path)) continue;
    fields.push_back(change.path.substr(0, change.path.find('[')));
    if (std::string entry = entry_change_text(change); !entry.empty()) {
      parts.push_back({std::move(entry), 0});
      continue;
    }
    const int score = score_of_change(change);
    const std::vector<std::string> values = short_values({change.before, change.after});
    change.before = shortened(values[0], kShortValue);
    change.after = shortened(values[1], kShortValue);
    change.path = with_short_numbers(change.path);
    parts.push_back({change.text(), score});
  }
  std::vector<std::string> chosen = choose_best(parts, "; ", room), others;
  for (size_t i = 0; i < chosen.size(); ++i) {
    if (chosen[i].empty() && std::count(others.begin(), others.end(), fields[i]) == 0)
      others.push_back(fields[i]);
  }
  std::erase(chosen, "");
  if (!others.empty())
    chosen.push_back((chosen.empty() ? "changes " : "also ") + shortened(join(others, ", "), room));
  return join(chosen, "; ");
}

std::vector<FieldChange> simplest_changes(const std::vector<FieldChange>& changes, size_t most) {
  std::vector<ScoredText> parts;
  parts.reserve(changes.size());
  const auto is_hash = [](const FieldChange& change) { return names_a_hash(change.path); };
  const bool has_only_hashes = std::all_of(changes.begin(), changes.end(), is_hash);
  for (const FieldChange& change : changes)  // each takes one byte of the room
    parts.push_back({is_hash(change) && !has_only_hashes ? "" : "x", score_of_change(change)});
  const std::vector<std::string> chosen = choose_best(parts, "", most);
  std::vector<FieldChange> out;
  for (size_t i = 0; i < changes.size(); ++i) {
    if (chosen[i].empty()) continue;
    const std::vector<std::string> values = short_values({changes[i].before, changes[i].after});
    out.push_back({changes[i].path, values[0], values[1]});
  }
  return out;
}

std::string with_short_keys(std::string sentence) {
  for (size_t at = 0; (at = sentence.find('k', at)) != sentence.npos; ++at) {
    const size_t length = sentence.find_first_not_of("0123456789", at + 1) - at;
    sentence.replace(at, length, with_short_numbers(sentence.substr(at, length)));
  }
  return sentence;
}

std::string state_of(const World& world, NodeId node) {
  const GroupNames inside(world.groups(), world.groups().of(node), JsonUse::short_text);
  std::string out;
  JsonWriter writer(out, &inside);
  world.table(node).write_json(world.slot(node), writer);
  return out;
}

std::vector<std::string> state_excerpts(const std::vector<NodeSnapshot>& nodes, size_t whole,
                                        size_t room) {
  std::map<std::string, std::vector<size_t>> kinds;  // by the names of the fields
  for (size_t i = 0; i < nodes.size(); ++i) {
    std::string keys;
    for (const JsonField& field : json_fields(nodes[i].state)) keys.append(field.key).append(" ");
    kinds[keys].push_back(i);
  }
  std::vector<std::string> out(nodes.size());
  for (const auto& [keys, members] : kinds) {
    std::vector<StateRow> rows;
    for (size_t column = 0; column < members.size(); ++column)
      add_state_column(nodes[members[column]], column, members.size(), rows);
    std::erase_if(rows, [](const StateRow& row) { return row.is_own_name && !row.has_changed; });
    for (StateRow& row : rows) row.word_values();
    const std::vector<std::string> chosen = choose_state_rows(rows, whole, room);
    for (size_t column = 0; column < members.size(); ++column) {
      std::vector<std::string> parts;
      for (size_t row = 0; row < rows.size(); ++row) {
        if (!chosen[row].empty() && !rows[row].values[column].empty())
          parts.push_back(rows[row].text(column));
      }
      out[members[column]] = join(parts, " ");
    }
  }
  return out;
}

}  // namespace ordain
