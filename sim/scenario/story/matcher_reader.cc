#include "sim/scenario/story/matcher_reader.h"

#include <algorithm>

#include "sim/base/quirks/stories.h"
#include "sim/base/strings.h"
#include "sim/base/text.h"
#include "sim/fault/comparison.h"
#include "sim/scenario/examples.h"
#include "sim/scenario/story/impossible_patterns.h"
#include "sim/scenario/story/message_pattern.h"
#include "sim/scenario/story/server_words.h"

namespace ordain {
namespace matcher_reader {
namespace {

using Match = Matcher::Kind;
using Shape = StateShape::Kind;

Matcher equal_to(std::string json) { return {Match::equals, std::move(json)}; }

Matcher impossible() { return {.is_impossible = true}; }

Matcher of_size(size_t size) { return {Match::size, "size", {equal_to(std::to_string(size))}}; }

bool may_be_display_name(const std::string& text, const StateType& type) {
  const std::vector<std::string_view> patterns = type.patterns();
  return std::any_of(patterns.begin(), patterns.end(), [&](std::string_view pattern) {
    return pattern == kUndeclaredPattern || fits_pattern(text, pattern);
  });
}

bool is_container(const StateType& type) {
  return type.may_be_list() || type.may_be(Shape::map) || type.may_be(Shape::opaque);
}

bool is_unsigned(const MatchedPlace& place) {
  if (place.field) return place.field->kind() == FieldKind::number;
  return place.type.may_be(Shape::unsigned_number) && !place.type.may_be(Shape::signed_number);
}

// Returns whether the value is a key's number, or a packed name such as 65536 for t1.
bool is_stored_number(const Value& given, const StateType& type) {
  const std::optional<uint64_t> number = parse_u64(given.text);
  if (!given.is(Value::Kind::number) || !number) return false;
  return type.holds_keys() || (type.may_be(Shape::unsigned_number) && *number >= kFirstPackedName);
}

bool asks_for_same(const Value& object) {
  const Value* same = object.find("same");
  return same != nullptr && same->flag;
}

class MatcherReader {
 public:
  MatcherReader(const MatcherContext& context, Reading& reading)
      : rules_(context.rules), nodes_(context.nodes), words_(context.words), reading_(reading) {}

  Matcher read_field(const At& at, const MatchedPlace& place) {
    if (!rules_.is_state && at.value.is(Value::Kind::object) && at.value.keys.empty()) return {};
    return read(at, place);
  }

 private:
  Matcher read(const At& at, const MatchedPlace& place, Comparison sign = Comparison::equal) {
    const StateType& type = place.type;
    const bool is_object = at.value.is(Value::Kind::object) && sign == Comparison::equal;
    if (place.field && !is_object) {
      if (auto out = read_field_bound(at, *place.field, sign, rules_, reading_)) return *out;
      if (is_open(*place.field)) return read_leniently(at, type, sign);
    }
    if (rules_.is_state && rules_.is_never && type.may_be(Shape::opaque) &&
        !at.value.is(Value::Kind::null) && !(asks_for_same(at.value) && at.value.keys.size() == 1))
      return refuse_unchecked(at, "JsonShape");
    const bool is_list = at.value.is(Value::Kind::array) && sign == Comparison::equal;
    const bool has_parts = is_object ? !at.value.keys.empty() : is_list && !compares_whole();
    if (is_unknown(place) && !has_parts) return read_literal(at, sign);
    if (sign != Comparison::equal) return read_ordering(at, sign, type);
    if (is_list && is_unknown(place) && !is_in_operand_) return read_leniently(at, type, sign);
    if (is_list) return read_list(at, place);
    if (!is_object) return read_scalar(at, type);
    if (at.value.keys.empty()) {
      const bool has_no_fields = type.may_be(Shape::record) && type.names(Shape::record).empty();
      if (!is_container(type) && !has_no_fields)
        reading_.problem(at, "this object states nothing", "", "name a field or a comparison");
      return of_size(0);
    }
    Matcher out{.is_impossible = note_impossible_bounds(at, is_unsigned(place), reading_)};
    for (size_t i = 0; i < at.value.keys.size(); ++i)
      out.parts.push_back(place.field ? read_declared(at, i, place) : read_member(at, i, place));
    return out;
  }

  bool is_unknown(const MatchedPlace& place) const {
    return !rules_.is_state && !place.field && place.type.may_be(Shape::opaque);
  }
  bool compares_whole() const { return rules_.engine.has(quirk::where_compares_whole_values); }

  // Returns whether released scenarios may have any condition on the field.
  bool is_open(const TypedField& field) const {
    if (field.fact != nullptr && field.shape.format == nullptr) return false;
    return field.shape.kind == MessageShape::Kind::opaque &&
           (field.kind() == FieldKind::other || (!rules_.is_typed && field.fact == nullptr));
  }

  // A condition that does not fit its type may still match, as its negation does.
  enum class Fit : uint8_t { exact, doubtful, none };

  // Notes a condition that does not fit the type. A match settles a doubt, except for a `never`.
  template <class Read>
  Fit fit(const At& at, const StateType& type, const Read& read_as) {
    Reading trial = trial_reading(reading_);
    MatcherReader strict({rules_, nodes_, words_}, trial);
    strict.is_lenient_ = true;
    const bool cannot_match = read_as(strict, type).cannot_match();
    if (trial.clean()) return Fit::exact;
    const Problem problem = trial.problems().front();
    const char* verdict = cannot_match ? "this condition cannot match: "
                                       : "cannot check this condition, and it may never match: ";
    (reading_.*(cannot_match || rules_.is_never ? &Reading::mistake : &Reading::warn))(
        at, verdict + problem.message, problem.suggestion);
    has_warned_ = true;
    return cannot_match ? Fit::none : Fit::doubtful;
  }

  // A condition that does not fit the type is compared as it is written.
  template <class Read>
  Matcher leniently(const At& at, const StateType& type, const Read& read_as) {
    const bool is_known = !compares_whole() && !type.empty() && !type.may_be(Shape::opaque);
    const bool was_lenient = std::exchange(is_lenient_, true);
    const Fit found = is_known ? fit(at, type, read_as) : Fit::doubtful;
    Matcher out = read_as(*this, found == Fit::exact ? type : unknown_type());
    out.is_impossible |= found == Fit::none;
    is_lenient_ = was_lenient;
    return out;
  }

  // Released scenarios may also have anything at all inside a list, or inside the operand of "=".
  Matcher read_leniently(const At& at, const StateType& type, Comparison sign) {
    if (compares_whole()) return read_literal(at, sign);
    if (is_in_operand_) return read(at, {type.empty() ? unknown_type() : type}, sign);
    const auto read_as = [&](MatcherReader& reader, const StateType& assumed) {
      reader.is_in_operand_ = true;
      Matcher out = reader.read(at, {assumed}, sign);
      reader.is_in_operand_ = false;
      return out;
    };
    const Fit found = at.value.items.empty() ? Fit::exact : fit(at, unknown_type(), read_as);
    Matcher out = found == Fit::exact ? leniently(at, type, read_as) : read_literal(at, sign);
    out.is_impossible |= found == Fit::none;
    return out;
  }

  void note_unchecked(const At& at) {
    if (!rules_.is_never || at.value.is(Value::Kind::null) || std::exchange(has_warned_, true))
      return;
    reading_.mistake(
        at, R"(cannot check this value against its type, so "never" could pass by mistake)",
        "compare a single field, as run --verbose prints it");
  }

  Matcher read_literal(const At& at, Comparison sign) {
    std::string json = compact_json(at.value);
    const std::optional<int128> quantity = parse_quantity(json);
    if (sign != Comparison::equal && !quantity) return refuse_bound(at, "a whole number");
    note_unchecked(at);
    if (quantity && at.value.is(Value::Kind::string))
      json = std::to_string(static_cast<int64_t>(*quantity));
    const bool is_name =
        at.value.is(Value::Kind::string) && (at.step == "/key" || (!quantity && !compares_whole()));
    const bool may_be_printed = sign == Comparison::equal && (rules_.is_typed || is_name);
    Matcher out{may_be_printed ? Match::shows : Match::stores, json, {}, sign};
    if (at.value.text != "empty" || compares_whole()) return out;
    return {Match::any, "", {out, {Match::list}}};
  }

  Matcher select(Match kind, const std::string& name, Matcher inner) const {
    Matcher out{kind, name, {std::move(inner)}};
    out.needs_presence = !rules_.is_state;
    return out;
  }

  Matcher read_declared(const At& object, size_t index, const MatchedPlace& place) {
    const TypedField& owner = place.field.value();
    const std::string& name = object.value.keys[index].name;
    for (const MessageShape& shape : std::span(owner.shape.fields, owner.shape.count)) {
      if (shape.name != name) continue;
      const MatchedPlace inner{place.type.field(name), {{shape, owner.shape.number_pattern}}};
      return select(Match::field, name, read_field(object.key(index), inner));
    }
    if (const auto sign = comparison_named(name)) return compare(object.key(index), *sign, place);
    if (is_open(owner)) {
      return leniently(object.key(index), place.type,
                       [&](MatcherReader& reader, const StateType& assumed) {
                         return reader.read_member(object, index, {assumed});
                       });
    }
    if (owner.is_list()) return read_member(object, index, place);
    if (owner.is_struct() && is_listed(name, {"signed_by", "forged"}))
      return read_signature(object.key(index), name, place.type);
    refuse_field(object, index, place.type, field_names(owner.shape),
                 std::string(owner.is_struct() ? owner.shape.name : ""), reading_);
    return impossible();
  }

  // The story's keys and the value's fields take precedence over the words of the grammar.
  Matcher read_member(const At& object, size_t index, const MatchedPlace& place) {
    const StateType& type = place.type;
    const Key& key = object.value.keys[index];
    const std::string& name = key.name;
    const At at = object.key(index);
    if (const auto sign = comparison_named(name); sign && !words_.find_key(name))
      return compare(at, *sign, place);
    if (is_unknown(place)) {
      if (name.find_first_of("=<>!") == 0) {
        refuse_field(object, index, unknown_type(), {}, "", reading_);
        return impossible();
      }
      return select(compares_whole() ? Match::field : Match::member, name,
                    read_field(at, {unknown_type()}));
    }
    std::vector<std::string> known = type.names(Shape::record);
    if (type.may_be_list()) {
      for (const std::string& field : type.element().names(Shape::record)) known.push_back(field);
    }
    if (!is_listed(name, known) && !(type.may_be(Shape::map) && words_.find_key(name))) {
      if (std::optional<Matcher> form = read_form(at, name, place)) return *form;
    }
    const StateType field = type.field(name), column = type.column(name);
    const bool asks_for_list =
        at.value.is(Value::Kind::array) || at.value.find("contains") != nullptr;
    const bool may_be_list = is_container(field) || field.may_be(Shape::pair);
    if (!column.empty() && (field.empty() || (asks_for_list && !may_be_list)))
      return select(Match::column, name, read_field(at, {column}));
    if (!field.empty()) {
      // A payload can hold a message too, but only its records are declared as its contents.
      if (type.may_be(Shape::payload) && !rules_.is_state && !type.is_field_of_records(name))
        note_unchecked(at);
      return select(Match::field, name, read_field(at, {field}));
    }
    if (type.may_be(Shape::map)) {
      Value word = Value::string(name);
      word.place = key.place;
      return read_entry({word, &object, ""}, at, type);
    }
    if (type.may_be(Shape::record) && is_listed(name, {"signed_by", "forged"}))
      return read_signature(at, name, type);
    if (type.may_be_list()) known.insert(known.end(), {"size", "contains"});
    refuse_field(object, index, type, known, known.empty() ? "" : "this value", reading_);
    return impossible();
  }

  std::optional<Matcher> read_form(const At& at, const std::string& name,
                                   const MatchedPlace& place) {
    const StateType& type = place.type;
    if (const auto sign = comparison_named(name)) return compare(at, *sign, place);
    if (name == "size" && is_container(type))
      return Matcher{Match::size, name, {read(at, {type.size()})}};
    if (name == "contains" && (type.may_be_list() || type.may_be(Shape::opaque)))
      return Matcher{Match::contains, "", {without_same(at, read(at, element_of(place, 0)))}};
    const bool may_be_key = type.key().may_be(Shape::text) && type.mapped().may_be(Shape::boolean);
    if (name == "same" && at.value.flag && rules_.is_state && !may_be_key)
      return Matcher{Match::same};
    return std::nullopt;
  }

  Matcher without_same(const At& at, Matcher matcher) {
    if (!matcher.has(Match::same)) return matcher;
    reading_.problem(at, R"("same" cannot stand inside "!=", "contains" or a set)", "",
                     R"(apply it to the whole field; "never" forbids equal values)");
    return {};
  }

  // Released scenarios may name these two fields in any struct. In a state, an absent one is null.
  Matcher read_signature(const At& at, const std::string& name, const StateType& owner) {
    const bool is_flag = name == "forged";
    if (is_flag && !at.value.flag) {
      reading_.problem(at, R"(only an invalid signature has "forged")", "true");
      return {};
    }
    const bool is_absent = !owner.may_be_signed() && !owner.empty() &&
                           !owner.may_be(Shape::opaque) && !rules_.is_state;
    if (is_absent) {
      reading_.mistake(at, "this condition cannot match: the value is not signed", "remove it");
    } else if (!owner.may_be_signed()) {
      note_unchecked(at);
    }
    const StateType type = is_flag ? type_of_value<bool>() : type_of_value<NodeId>();
    const bool is_open = at.value.is(Value::Kind::object) && !rules_.is_state;
    const auto read_as = [&](MatcherReader& reader, const StateType& assumed) {
      return reader.read_field(at, {assumed});
    };
    Matcher inner = is_open ? leniently(at, type, read_as) : read(at, {type});
    inner.is_impossible |= is_absent;
    return select(Match::field, name, std::move(inner));
  }

  Matcher read_entry(const At& key, const At& value, const StateType& map) {
    const std::string& name = key.value.text;
    const bool is_word = key.value.is(Value::Kind::string);
    Matcher out = select(Match::entry, is_word ? name : write_value_inline(key.value),
                         read_field(value, {map.mapped().or_null()}));
    if (value.value.is(Value::Kind::null)) out.needs_presence = false;
    const std::optional<uint64_t> number = words_.find_key(name);
    if (is_word && map.mapped().is_found_by_key()) {
      out.kind = Match::entry_by_value;
      out.parts.push_back({Match::field, "key", {read(key, {map.mapped().field("key")})}});
    } else if (number && !parse_whole_number(name) && map.key().may_be_number()) {
      out.parts.push_back(equal_to(std::to_string(*number)));  // a map need not declare its keys
    } else {
      out.parts.push_back(without_same(key, read(key, {map.key()})));
    }
    return out;
  }

  static MatchedPlace element_of(const MatchedPlace& list, size_t index) {
    MatchedPlace out{list.type.element(index)};
    if (!list.field) return out;
    const bool is_server = list.field->kind() == FieldKind::servers;
    MessageShape shape = list.field->shape;
    shape.format = is_server ? &kFieldFormat<NodeId> : shape.format->element;
    if (is_server) shape.kind = MessageShape::Kind::node;
    if (shape.format != nullptr)
      out.field = {shape, list.field->number_pattern, list.field->names_parties};
    return out;
  }

  Matcher read_list(const At& at, const MatchedPlace& place) {
    const StateType& type = place.type;
    const std::vector<Value>& items = at.value.items;
    if (!place.field && !is_container(type) && !(type.may_be(Shape::pair) && items.size() == 2))
      return refuse_value(at, type);
    if (items.empty() && !is_unknown(place)) return {.parts = {of_size(0)}, .shows_whole = true};
    if (place.field && !element_of(place, 0).field)
      return read_leniently(at, type, Comparison::equal);
    const auto is_pair = [](const Value& one) { return one.keys.empty() && one.items.size() == 2; };
    const bool is_map = type.may_be(Shape::map) && std::all_of(items.begin(), items.end(), is_pair);
    const bool has_servers = place.field && place.field->kind() == FieldKind::servers;
    const bool is_set = type.may_be(Shape::set) && (rules_.is_state || !compares_whole());
    Matcher out{has_servers || is_set ? Match::set : Match::list};
    if (is_map) out = {Match::all, "", {of_size(items.size())}};
    out.allows_repeats = has_servers;
    out.shows_whole = std::all_of(items.begin(), items.end(),
                                  [](const Value& item) { return item.keys.empty(); });
    for (size_t i = 0; i < items.size(); ++i) {
      const At item = at.element(i);
      const MatchedPlace element = element_of(place, i);
      if (is_map) {
        out.parts.push_back(read_entry(item.element(0), item.element(1), type));
      } else if (has_servers && item.value.is(Value::Kind::null)) {
        reading_.expected(item, "a node's name");
      } else if (element.field || !element.type.empty()) {
        out.parts.push_back(read(item, element));
      } else if (!is_pair(item.value)) {
        reading_.expected(item, "a list of a key and its value");
      }
    }
    return out.kind == Match::set ? without_same(at, out) : out;
  }

  Matcher compare(const At& at, Comparison sign, const MatchedPlace& place) {
    if (sign == Comparison::not_equal)
      return negation_of(without_same(at, compare(at, Comparison::equal, place)));
    const bool is_lenient = is_unknown(place) || (place.field && is_open(*place.field));
    if (is_lenient && at.value.is(Value::Kind::object)) return read_leniently(at, place.type, sign);
    return read(at, place, sign);
  }

  // The key of an object has no step of its own, and cannot be a name or role.
  std::optional<Matcher> read_server(const At& at, Comparison sign, const StateType& type) {
    if (!type.may_be(Shape::node) || at.step.empty()) return std::nullopt;
    return read_server_bound(at, sign, reading_, server_matcher, rules_.is_state ? 1 : 0);
  }

  Matcher read_ordering(const At& at, Comparison sign, const StateType& type) {
    if (std::optional<Matcher> server = read_server(at, sign, type)) return *server;
    const bool is_time = type.may_be(Shape::time) || type.may_be(Shape::opaque);
    std::string bound = at.value.text;
    if (const auto time = parse_duration(bound); time && is_time) bound = std::to_string(time->ns);
    if (!is_time && (!type.may_be_number() || (type.holds_keys() && !is_lenient_))) {
      reading_.problem(at, "this value is not a number",
                       "one of: =, !=", is_container(type) ? R"(compare its "size")" : "");
      if (!type.holds_keys()) return impossible();  // a key is stored as a number
    } else if (!parse_whole_number(bound)) {
      return refuse_bound(at, type.may_be(Shape::time) ? "a duration" : "a whole number");
    }
    return {Match::compares, bound, {}, sign};
  }

  // Returns the JSON of a number, or of a story's key or value, if the type can hold it.
  std::optional<std::string> number_json(const Value& given, const StateType& type) const {
    const std::string& text = given.text;
    if (type.holds_keys()) {
      if (const auto key = words_.find_key(text)) return std::to_string(*key);
      const std::optional<uint64_t> key = plain_key_number(text);
      if (!key || words_.key_word(*key) != nullptr) return std::nullopt;
      return std::to_string(*key);
    }
    if (type.may_be_number() && words_.find_value(text)) return to_json(text);
    const std::optional<int128> number = parse_whole_number(text);
    if (!number) return std::nullopt;
    const bool is_printed = type.patterns().empty() || may_be_display_name(text, type);
    const bool fits = type.may_be(Shape::time) || type.may_be(Shape::signed_number) ||
                      (type.may_be(Shape::unsigned_number) && *number >= 0 && is_printed);
    return fits ? std::optional(text) : std::nullopt;
  }

  // Matches every reading that the type allows.
  Matcher read_scalar(const At& at, const StateType& type) {
    const Value& given = at.value;
    const std::string& text = given.text;
    const auto may_be = [&](Shape kind) { return type.may_be(kind) || type.may_be(Shape::opaque); };
    Matcher out{Match::any};
    const auto accept = [&](std::string json) { out.parts.push_back(equal_to(std::move(json))); };
    const std::optional<std::string> number = number_json(given, type);
    if (number) accept(*number);
    if (is_lenient_ && number != text && is_stored_number(given, type)) accept(text);
    if (given.is(Value::Kind::string)) {
      if (may_be(Shape::text) || is_listed(text, type.names(Shape::enumeration)))
        accept(to_json(text));
      if (const auto node = nodes_.find(text); node && may_be(Shape::node))
        accept(to_json(nodes_.name(*node)));
      const std::optional<Duration> time = parse_duration(text);
      if (time && may_be(Shape::time)) accept(std::to_string(time->ns));
      if (time && may_be(Shape::time) && !rules_.is_state) {
        if (rules_.is_typed) out.parts.back().kind = Match::shows;
        return out;
      }
      if (out.parts.empty() && text == "none" && may_be(Shape::null)) accept("null");
      if (text == "empty" && is_container(type)) out.parts.push_back(of_size(0));
      if (rules_.is_never && out.parts.empty() && is_listed(kUndeclaredPattern, type.patterns()))
        return refuse_unchecked(at, "display_pattern");
      if (may_be_display_name(text, type) || type.may_be(Shape::opaque) ||
          (may_be(Shape::time) && (time || text == "never"))) {
        out.parts.push_back({Match::prints, to_json(std::string(kLabelMark) + text)});
      }
    } else if (may_be(given.is(Value::Kind::null)      ? Shape::null
                      : given.is(Value::Kind::boolean) ? Shape::boolean
                                                       : Shape::opaque)) {
      accept(write_value_inline(given));
    }
    if (!out.parts.empty()) return out;
    const auto server = read_server(at, Comparison::equal, type);
    return server ? *server : refuse_value(at, type);
  }

  Matcher refuse_bound(const At& at, const char* expected) {
    reading_.expected(at, expected);
    return impossible();
  }

  Matcher refuse_unchecked(const At& at, const std::string& declaration) {
    reading_.problem(
        at, R"(cannot check this value against its type, so "never" could pass by mistake)", "",
        "compare another field, or declare the type's " + declaration);
    return {};
  }

  Matcher refuse_value(const At& at, const StateType& type) {
    std::vector<std::string> known = type.names(Shape::enumeration);
    if (type.holds_keys()) {
      for (const auto& [number, word] : words_.keys) known.push_back(word);
    } else if (type.may_be(Shape::signed_number)) {
      known.insert(known.end(), words_.values.begin(), words_.values.end());
    }
    std::string allowed = known.empty() ? "" : "one of: " + shortened(join(known, ", "), 400);
    if (type.may_be(Shape::node)) allowed = allowed_nodes(nodes_);
    reading_.problem(at, "expected " + type.description() + ", got " + describe(at.value),
                     with_comparison(at.value, allowed), reading_.suggest(at.value.text, known));
    return impossible();
  }

  const PatternRules& rules_;
  const Groups& nodes_;
  const StoryWords& words_;
  Reading& reading_;
  bool is_in_operand_ = false;  // of read_leniently()
  bool is_lenient_ = false;     // inside leniently(), where stored numbers fit too
  bool has_warned_ = false;     // that a value is unchecked
};

}  // namespace
}  // namespace matcher_reader

Matcher read_matcher(const At& at, const MatchedPlace& place, const MatcherContext& context,
                     Reading& reading) {
  return matcher_reader::MatcherReader(context, reading).read_field(at, place);
}

}  // namespace ordain
