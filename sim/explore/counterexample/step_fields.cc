#include "sim/explore/counterexample/step_fields.h"

#include <algorithm>

#include "sim/base/text.h"
#include "sim/core/nested_payloads.h"
#include "sim/core/vector_clock.h"
#include "sim/run/export/event_text.h"
#include "sim/run/export/run_values.h"

namespace ordain {
namespace {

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

// An enumerator may stand for no value too.
bool is_blank_value(ValueRef value) {
  return (value.is_blank() && says_nothing(value)) ||
         (value.is(ValueKind::text) && value.escaped() == "none");
}

bool is_zero_or_false(ValueRef value) {
  return says_nothing(value) && (value.is(ValueKind::number) || value.is(ValueKind::boolean));
}

std::vector<ValueRef> members_of_record(ValueRef value) {
  return value.is(ValueKind::record) ? value.items() : std::vector<ValueRef>();
}

// A message that only wraps one record, such as a command, has the fields of that record.
std::vector<ValueRef> unwrapped_fields(ValueRef message) {
  std::vector<ValueRef> out = members_of_record(message);
  if (out.size() != 1 || members_of_record(out[0]).size() <= 2) return out;
  out = out[0].items();
  std::erase_if(out, is_blank_value);
  return out;
}

struct InnerField {
  std::string path;
  ValueRef value;
  size_t depth = 0;
};

// Adds the members of nested records that are no records themselves.
void add_inner_fields(ValueRef field, std::vector<InnerField>& out, const std::string& prefix = "",
                      size_t depth = 0) {
  constexpr size_t kLongestPath = 80;
  const std::string path = prefix + std::string(field.name());
  const std::vector<ValueRef> members = members_of_record(field);
  if (members.empty() || path.size() >= kLongestPath) return out.push_back({path, field, depth});
  for (const ValueRef member : members) add_inner_fields(member, out, path + ".", depth + 1);
}

std::string type_of_event(const TraceEvent& event) {
  if (event.kind == EventKind::fact) return std::string(event.fact.type->name);
  return std::string(event.payload ? event.payload.name() : "");
}

// Returns "[2 items]" for a list that is too long.
std::string leaf_text(ValueRef value, size_t room, Digits digits) {
  const std::string text = print_value(value, 4 * room, digits);
  if (text.size() > room && value.is(ValueKind::list))
    return "[" + count(value.size(), "item") + "]";
  return shortened_values(text, room);
}

// A field of the states of several nodes of one kind.
struct StateRow {
  std::string path;
  size_t depth = 0;
  std::vector<ValueRef> values;  // absent for a node that lacks the field
  bool has_changed = false;
  bool is_own_name = true;           // of every node
  std::vector<std::string> shown{};  // the values as text

  // Returns the number of different texts.
  size_t word_values(Digits digits) {
    constexpr size_t kLongestField = 40;
    shown.clear();
    for (const ValueRef value : values)
      shown.push_back(value.is_none() ? "none"
                                      : single_line(leaf_text(value, kLongestField, digits)));
    return std::set<std::string>(shown.begin(), shown.end()).size();
  }
  // Abbreviates the values, unless different ones would then look equal.
  void word_values() {
    const size_t different = word_values(Digits::readable);
    if (word_values(Digits::abbreviated) < different) word_values(Digits::readable);
  }
  std::string text(size_t column) const { return path + "=" + shown[column]; }
};

std::vector<InnerField> leaves_of_state(const ValueTree& state) {
  if (!state.root().is(ValueKind::record)) return {{"state", state.root()}};
  std::vector<InnerField> out;
  for (const ValueRef field : state.root().items()) add_inner_fields(field, out);
  return out;
}

void add_state_column(const NodeSnapshot& node, size_t column, size_t columns,
                      std::vector<StateRow>& rows) {
  constexpr size_t kMostRows = 400;
  std::map<std::string, ValueRef> initial;
  for (const InnerField& leaf : leaves_of_state(node.initial)) initial[leaf.path] = leaf.value;
  for (const InnerField& leaf : leaves_of_state(node.state)) {
    if (leaf.value.is(ValueFormat::hash)) continue;
    const std::string path = single_line(leaf.path);
    auto row = std::find_if(rows.begin(), rows.end(),
                            [&](const StateRow& known) { return known.path == path; });
    if (row == rows.end() && rows.size() == kMostRows) continue;
    if (row == rows.end())
      row = rows.insert(row, {path, leaf.depth, std::vector<ValueRef>(columns)});
    row->values[column] = leaf.value;
    row->has_changed = row->has_changed || initial[leaf.path] != leaf.value;
    row->is_own_name = row->is_own_name && leaf.value.escaped() == node.node;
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
      longest = row.values[i].json().size() > row.values[longest].json().size() ? i : longest;
    // The members of a part, such as Paxos's acceptor, matter almost as much as the server's own.
    const int of_part = row.depth > 0 ? 1 : 0;
    parts.push_back(
        {row.text(longest),
         score_of_value(row.values[longest], row.shown[longest].size(), row.depth) + of_part});
    size += parts.back().text.size() + 1;
  }
  if (size <= whole + 1) return choose_best(parts, " ", whole);
  for (size_t i = 0; i < rows.size(); ++i) {
    const std::vector<ValueRef>& values = rows[i].values;
    const bool differs =
        std::adjacent_find(values.begin(), values.end(), std::not_equal_to<>()) != values.end();
    if (differs) parts[i].score += kDiffers;
    if (!differs && !rows[i].has_changed) parts[i].text.clear();
  }
  return choose_best(parts, " ", room);
}

}  // namespace

ValueTree KeyFields::tree_of(const TraceEvent& event) const {
  const auto tree = [&](const Payload& value) {
    return message_tree(value, event.channel, names_, JsonUse::short_text);
  };
  if (event.kind != EventKind::fact) return tree(event.payload);
  ValueTree fact = fact_tree(event.fact, event.channel, names_, JsonUse::short_text);
  if (!fact.root().is(ValueKind::record)) return fact;
  return ValueTree::written(nullptr, [&](JsonWriter& out) {
    out.begin_object();
    for (const ValueRef field : fact.root().items()) {
      const std::optional<uint64_t> number = parse_u64(field.json());
      const auto hashed = number ? by_hash_.find(*number) : by_hash_.end();
      out.key(field.key().text());
      ValueTree::copy(out, hashed == by_hash_.end() ? field : tree(hashed->second).root());
    }
    out.end_object();
  });
}

void KeyFields::learn_values(const TraceEvent& message) {
  if (!verbatim_ && is_message_event(message.kind)) add_nested_payloads(message.payload, by_hash_);
}

std::string KeyFields::hashed_value_of(const TraceEvent& fact) const {
  for (const uint64_t word : fact.fact.words) {
    const auto value = by_hash_.find(word);
    if (word == 0 || value == by_hash_.end()) continue;
    const ValueTree tree = message_tree(value->second, fact.channel, names_, JsonUse::short_text);
    return ": " + single_line(print_fields(tree.root(), std::string::npos, Digits::readable));
  }
  return "";
}

void KeyFields::learn(const TraceEvent& event) {
  const ValueTree tree = tree_of(event);
  const std::string type = type_of_event(event);
  for (const ValueRef field : unwrapped_fields(tree.root())) {
    std::vector<InnerField> leaves{{std::string(field.name()), field}};
    add_inner_fields(field, leaves);
    for (const InnerField& leaf : leaves) {
      std::set<std::string>& seen = values_[{type, leaf.path}];
      if (seen.size() < 2) seen.emplace(leaf.value.json());
    }
  }
}

// Numbers of one digit are equal by chance.
void KeyFields::learn_evidence(const TraceEvent& fact) {
  const ValueTree tree = tree_of(fact);
  std::vector<InnerField> leaves;
  for (const ValueRef field : members_of_record(tree.root())) add_inner_fields(field, leaves);
  for (const InnerField& leaf : leaves) {
    evidence_.names.emplace(leaf.value.name());
    if (!is_blank_value(leaf.value) && leaf.value.json().size() > 1 &&
        !leaf.value.is(ValueKind::boolean) && !leaf.value.is(ValueFormat::node))
      evidence_.values.emplace(leaf.value.json());
  }
}

int KeyFields::Evidence::likeness(ValueRef field) const {
  if (names.empty()) return 0;
  int out = (names.contains(field.name()) ? 1 : 0) + (values.contains(field.json()) ? 2 : 0);
  for (const ValueRef member : members_of_record(field)) out += likeness(member);
  return out;
}

bool KeyFields::varies(const std::string& type, const std::string& path) const {
  const auto seen = values_.find({type, path});
  return seen != values_.end() && seen->second.size() > 1;
}

// A record that is too long keeps the members that resemble the evidence, and then those that
// distinguish it from the others in the run. A list keeps the element that resembles it most.
std::string KeyFields::value_text(const std::string& type, ValueRef field, size_t room,
                                  const Evidence& evidence) const {
  constexpr size_t kLongestEvidence = 120;
  const Digits digits = verbatim_ ? Digits::exact : Digits::abbreviated;
  const auto text_of_leaf = [&](ValueRef leaf, size_t usual) {
    return leaf_text(leaf, evidence.likeness(leaf) > 0 ? std::max(usual, kLongestEvidence) : usual,
                     digits);
  };
  if (field.is(ValueKind::list) && print_value(field, room, digits).size() > room) {
    ValueRef best;
    int most = 1;
    for (const ValueRef item : field.items()) {
      if (evidence.likeness(item) >= most) most = evidence.likeness(best = item);
    }
    if (best) {
      return "[" + value_text(type, best, room, evidence) +
             (field.size() > 1 ? " and " + std::to_string(field.size() - 1) + " more]" : "]");
    }
  }
  if (!field.is(ValueKind::record)) return text_of_leaf(field, room);
  std::vector<InnerField> leaves;
  add_inner_fields(field, leaves);
  const auto is_hidden = [&](const InnerField& leaf) {  // by the printer
    return is_zero_or_false(leaf.value) && varies(type, leaf.path);
  };
  std::string whole = print_value(field, room, digits);
  if (whole.size() <= room && !says_nothing(field) &&
      std::none_of(leaves.begin(), leaves.end(), is_hidden))
    return whole;
  std::vector<ScoredText> parts;
  for (const auto& [path, leaf, depth] : leaves) {
    const bool differs = varies(type, path), is_blank = is_blank_value(leaf);
    const bool is_empty_record = is_blank && leaf.is(ValueKind::record);
    // Only a list's element has no name. Its label, such as a command, says what it is.
    const bool is_evidence =
        evidence.likeness(leaf) > 0 || (field.name().empty() && leaf.is(ValueKind::label));
    if (is_empty_record || (!is_evidence && ((is_blank && !differs) || leaf.is(ValueFormat::hash))))
      continue;
    parts.push_back({std::string(leaf.name()) + "=" + text_of_leaf(leaf, kShortValue),
                     (differs ? 2 : 0) + (is_blank ? 0 : 1), "", is_evidence});
  }
  if (parts.empty()) return whole;
  const auto best = std::max_element(
      parts.begin(), parts.end(), [](const auto& a, const auto& b) { return a.score < b.score; });
  const std::string shown = join_best(parts, " ", std::max(best->text.size(), room - 6));
  return "{" + shown + (shown == join_best(parts, " ", ~uint32_t{0}) ? "}" : " ...}");
}

std::string KeyFields::summary_of(const TraceEvent& event) const {
  const ValueTree tree = tree_of(event);
  const std::vector<ValueRef> fields = members_of_record(tree.root());
  const bool wraps = fields.size() == 1 && event.kind != EventKind::fact &&
                     fields[0].escaped().find(' ') != std::string_view::npos;
  const ValueRef value = wraps ? fields[0] : tree.root();
  return value.is(ValueKind::label) ? single_line(print_fields(value)) : "";
}

std::string KeyFields::of(const TraceEvent& event, size_t room) const {
  return text_of(event, room, {}, false);
}

std::string KeyFields::with_evidence(const TraceEvent& event, size_t room) const {
  return text_of(event, room, evidence_, false);
}

std::string KeyFields::within(const TraceEvent& event, size_t room) const {
  return text_of(event, room, evidence_, true);
}

std::string KeyFields::text_of(const TraceEvent& event, size_t room, const Evidence& evidence,
                               bool must_fit) const {
  const ValueTree tree = tree_of(event);
  const std::string type = type_of_event(event);
  const std::string sender = event.peer.valid() ? names_.node(event.peer) : "";
  std::vector<ScoredText> parts;
  ValueRef previous;
  const bool is_wrapped = tree.root().size() == 1;
  for (const ValueRef field : unwrapped_fields(tree.root())) {
    const std::string key(field.name());
    const bool differs = varies(type, key);
    const bool repeats = std::exchange(previous, field) == field;
    const bool is_blank = is_blank_value(field) || says_nothing(field);
    // As in a story's conditions, a signed number is a client's value.
    const bool is_data = field.is(ValueFormat::key) || field.is(ValueFormat::signed_number);
    if (is_wrapped && !verbatim_ && repeats && field.is(ValueFormat::unsigned_number) && !differs)
      continue;
    const bool is_absent = is_blank && !is_zero_or_false(field) && !differs;
    const bool is_for_checkers = field.is(ValueFormat::hash) && event.kind == EventKind::fact;
    const bool is_sender = field.is(ValueFormat::node) && field.escaped() == sender;
    if (!verbatim_ && (is_sender || is_absent || is_for_checkers)) continue;
    const auto text_in = [&](size_t longest) {
      return single_line(key + "=" +
                         value_text(type, field, std::max(kShortValue, longest), evidence));
    };
    // A flag or a list gives a message's outcome, and a record mostly identifies a request.
    const bool is_outcome = !field.is(ValueKind::number) && !field.is(ValueFormat::time) &&
                            !field.is(ValueKind::record) && (differs || !is_blank);
    const int score = (evidence.likeness(field) > 0 ? 4 : 0) + (differs ? 2 : 0) +
                      (is_blank ? 0 : 2) + (is_outcome || is_data ? 3 : 0) -
                      (repeats || field.is(ValueKind::record) ? 1 : 0);
    const bool is_required = differs || !is_blank || evidence.likeness(field) > 0;
    if (must_fit && !is_required) continue;
    parts.push_back({text_in(room / 2), score, text_in(room), is_required && !must_fit});
  }
  constexpr size_t kLongestFields = 400;
  return shortened_values(join_best(parts, " ", room), kLongestFields);
}

std::string key_changes(const std::vector<ShownChange>& changes, size_t room) {
  std::vector<ScoredText> parts;
  std::vector<std::string> fields;
  for (const ShownChange& change : changes) {
    if (change.is_hash) continue;
    fields.push_back(change.field);
    const auto& [path, before, after] = change.brief;
    const FieldChange cut{path, shortened_values(before, kShortValue),
                          shortened_values(after, kShortValue)};
    parts.push_back(change.entry.empty() ? ScoredText{cut.text(), change.score}
                                         : ScoredText{change.entry, 0});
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

std::vector<ShownChange> simplest_changes(const std::vector<ShownChange>& changes, size_t most) {
  std::vector<ScoredText> parts;
  parts.reserve(changes.size());
  const auto is_hash = [](const ShownChange& change) { return change.is_hash; };
  const bool has_only_hashes = std::all_of(changes.begin(), changes.end(), is_hash);
  for (const ShownChange& change : changes)  // each takes one byte of the room
    parts.push_back({change.is_hash && !has_only_hashes ? "" : "x", change.score});
  const std::vector<std::string> chosen = choose_best(parts, "", most);
  std::vector<ShownChange> out;
  for (size_t i = 0; i < changes.size(); ++i) {
    if (!chosen[i].empty()) out.push_back(changes[i]);
  }
  return out;
}

std::vector<std::string> state_excerpts(const std::vector<NodeSnapshot>& nodes, size_t whole,
                                        size_t room) {
  std::map<std::string, std::vector<size_t>> kinds;  // by the names of the fields
  for (size_t i = 0; i < nodes.size(); ++i) {
    std::string keys;
    for (const ValueRef field : members_of_record(nodes[i].state.root()))
      keys.append(field.name()).append(" ");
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
        if (!chosen[row].empty() && rows[row].values[column])
          parts.push_back(rows[row].text(column));
      }
      out[members[column]] = join(parts, " ");
    }
  }
  return out;
}

}  // namespace ordain
