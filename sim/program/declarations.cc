#include "sim/program/declarations.h"

#include <algorithm>

#include "sim/base/strings.h"
#include "sim/run/export/event_text.h"
#include "sim/scenario/codec.h"

namespace ordain::hosting {
namespace {

using DeclaredType = DeclaredField::Type;
using NameList = std::vector<std::string>;

constexpr size_t kMostDeclarations = 100, kMostChoices = 32, kLongestName = 40;

std::optional<At> member_of(const At& object, const std::string& key) {
  const Value* value = object.value.find(key);
  if (value == nullptr) return std::nullopt;
  return At{*value, &object, pointer_step(key)};
}

std::string field_list(const DeclaredFact& fact, const std::vector<uint32_t>& fields) {
  NameList names;
  names.reserve(fields.size());
  for (const uint32_t field : fields) names.push_back(field_at(fact, field).name);
  return join(names, " and ");
}

// Describes an invariant that has no "about".
std::string summary_of(const Invariant& rule) {
  NameList facts;
  facts.reserve(rule.earlier.size());
  for (const EarlierFact& earlier : rule.earlier) facts.push_back(to_json(earlier.type->name));
  const std::string per = rule.per.empty() ? "" : " for each " + field_list(*rule.type, rule.per);
  const std::string fact = "the fact " + to_json(rule.type->name);
  if (rule.is_count()) {
    return fact + (rule.is_goal() ? " must have at least " : " must have at most ") +
           rule.amount_text(rule.limit) + per;
  }
  if (rule.is_goal()) return fact + " must lead to a matching " + join(facts, " or ");
  if (rule.compared.empty()) {
    return fact + (rule.kind == Invariant::Kind::needs ? " must" : " must not") +
           " follow a matching " + join(facts, " or ");
  }
  return "the " + field_list(*rule.type, rule.compared) + " of " + fact + " must " +
         std::array{"stay the same", "not decrease", "increase"}[static_cast<size_t>(rule.kind)] +
         per;
}

class DeclarationReader {
 public:
  DeclarationReader(Declarations& out, Reading& reading, Messages messages)
      : out_(out), reading_(reading), messages_(messages) {}

  void read(const At& object) {
    if (const auto facts = member_of(object, "facts"); facts && is_object(*facts)) {
      for (size_t i = 0; i < facts->value.keys.size(); ++i)
        read_fact(facts->key(i), facts->value.keys[i].name);
    }
    const auto driver = member_of(object, "driver");
    if (driver && !driver->value.is(Value::Kind::null) && is_object(*driver)) read_driver(*driver);
    if (const auto rules = member_of(object, "invariants"); rules && is_object(*rules)) {
      for (size_t i = 0; i < rules->value.keys.size(); ++i)
        read_invariant(rules->key(i), rules->value.keys[i].name);
    }
  }

 private:
  bool is_object(const At& at, size_t most = kMostDeclarations) {
    if (!at.value.is(Value::Kind::object)) {
      reading_.expected(at, "an object");
      return false;
    }
    if (at.value.keys.size() <= most) return true;
    reading_.problem(at, "this object has too many keys", "at most " + std::to_string(most));
    return false;
  }

  std::optional<uint32_t> index_in(const NameList& known, const std::string& name, const At& at,
                                   const std::string& complaint) {
    const auto found = std::find(known.begin(), known.end(), name);
    if (found != known.end()) return static_cast<uint32_t>(found - known.begin());
    reading_.problem(at, complaint + ' ' + to_json(shortened(name, kLongestName)),
                     known.empty() ? "" : "one of: " + join(known, ", "),
                     reading_.suggest(name, known));
    return std::nullopt;
  }

  // Returns a list's elements, or the value itself.
  std::vector<At> one_or_more(const At& at) {
    if (!at.value.is(Value::Kind::array)) return {at};
    std::vector<At> out;
    if (at.value.items.empty() || at.value.items.size() > kMostChoices) {
      reading_.problem(at, "the list must have 1 to " + std::to_string(kMostChoices) + " elements");
      return out;
    }
    for (size_t i = 0; i < at.value.items.size(); ++i) out.push_back(at.element(i));
    return out;
  }

  template <class T>
  void read_optional(const At& object, const char* key, T& out) {
    if (const auto at = member_of(object, key)) Codec<T>::read(*at, out, {}, reading_);
  }

  void check_name(const At& at, const std::string& name, const NameList& reserved) {
    if (name.empty() || name.size() > kLongestName || name[0] < 'a' ||
        name.find_first_not_of("abcdefghijklmnopqrstuvwxyz0123456789_") != std::string::npos) {
      reading_.problem(at, to_json(shortened(name, kLongestName)) + " is not a valid name",
                       "up to 40 lower-case letters, digits and _, beginning with a letter");
    } else if (is_listed(name, reserved)) {
      reading_.problem(at, "the name " + to_json(name) + " is reserved", "", "choose another name");
    }
  }

  void read_fact(const At& at, const std::string& name) {
    check_name(at, name, {"initialized", "client_finished", "fault_cue", "assertion"});
    if (!is_object(at, kFactWords)) return;
    std::vector<DeclaredField> fields;
    for (size_t i = 0; i < at.value.keys.size(); ++i) {
      fields.push_back({at.value.keys[i].name});
      check_name(at.key(i), fields.back().name, {"fact", "node"});
      read_type(at.key(i), fields.back());
    }
    out_.facts.push_back(declare_fact(name, fields));
  }

  void check_rule_name(const At& at, const std::string& name) {
    check_name(at, name, {"all", "progress", "limits", "needs", "build"});
  }

  void check_keys(const At& at, const NameList& keys) {
    for (size_t i = 0; i < at.value.keys.size(); ++i)
      index_in(keys, at.value.keys[i].name, at.key(i), "unknown key");
  }

  // The lab reads "program" and "files".
  void read_driver(const At& at) {
    check_keys(at, {"program", "files", "facts", "rules", "actions"});
    DeclaredDriver& driver = out_.driver.emplace();
    read_optional(at, "facts", driver.facts);
    read_optional(at, "rules", driver.rules);
    for (const std::string& fact : driver.facts) {
      index_in(out_.fact_names(), fact, member_of(at, "facts").value_or(at),
               "\"facts\" does not declare");
    }
    for (const std::string& rule : driver.rules) {
      check_rule_name(member_of(at, "rules").value_or(at), rule);
    }
    for (const std::string& fact : out_.fact_names()) {
      if (!fact.starts_with("driver_")) continue;
      reading_.problem(at, "facts that begin with \"driver_\" are reserved", "", "rename " + fact);
    }
  }

  void read_type(const At& at, DeclaredField& field) {
    if (!at.value.is(Value::Kind::array)) {
      const auto type = codec::read_choice(at, {"integer", "boolean", "server", "json"}, reading_);
      field.type = static_cast<DeclaredType>(type.value_or(0));
      return;
    }
    field.type = DeclaredType::choice;
    for (const At& choice : one_or_more(at)) {
      if (!choice.value.is(Value::Kind::string) || is_listed(choice.value.text, field.choices)) {
        reading_.expected(choice, "a name that is not yet in the list");
      }
      field.choices.push_back(choice.value.text);
    }
  }

  std::optional<uint32_t> find_field(const DeclaredFact& fact, const std::string& name,
                                     const At& at) {
    if (name == "node") return kReporterField;
    NameList known(fact.field_names.begin(), fact.field_names.begin() + fact.fields);
    known.emplace_back("node");
    return index_in(known, name, at, "the fact " + fact.own_name + " has no field");
  }

  std::vector<uint32_t> read_fields(const std::optional<At>& at, const DeclaredFact& fact) {
    std::vector<uint32_t> out;
    if (!at) return out;
    for (const At& name : one_or_more(*at)) {
      if (!name.value.is(Value::Kind::string)) {
        reading_.expected(name, "the name of a field");
      } else if (const auto field = find_field(fact, name.value.text, name)) {
        out.push_back(*field);
      }
    }
    return out;
  }

  void require_integer(const At& at, const DeclaredField& field) {
    if (field.type == DeclaredType::integer) return;
    reading_.problem(at, "the field " + to_json(field.name) + " has no order",
                     "use a field of the type \"integer\"");
  }

  Comparison read_sign(const At& at, const std::string& sign, const DeclaredField& field) {
    const NameList signs(kComparisonSigns.begin(), kComparisonSigns.end());
    const auto out =
        static_cast<Comparison>(index_in(signs, sign, at, "unknown comparison").value_or(0));
    if (out > Comparison::not_equal) require_integer(at, field);
    return out;
  }

  uint64_t read_constant(const At& at, const DeclaredField& field) {
    bool flag = false;
    int64_t number = 0;
    if (field.type == DeclaredType::choice) {
      return codec::read_choice(at, field.choices, reading_).value_or(0);
    }
    if (field.type == DeclaredType::boolean) {
      Codec<bool>::read(at, flag, {}, reading_);
    } else if (field.type == DeclaredType::server) {
      reading_.problem(at, "a server cannot be compared with a constant", "",
                       R"(compare it with another field, in "same" or "match")");
    } else if (field.type == DeclaredType::integer || at.value.is(Value::Kind::number)) {
      Codec<int64_t>::read(at, number, {0, std::nullopt}, reading_);
    } else if (at.value.items.empty()) {
      return json_word(at.value);
    } else {
      reading_.expected(at, "an integer, a string, true, false or null");
    }
    return flag ? 1 : static_cast<uint64_t>(number);
  }

  void read_conditions(const At& at, uint32_t index, FactFilter& out) {
    const DeclaredField& field = field_at(*out.type, index);
    if (at.value.keys.empty()) {
      out.where.push_back({index, Comparison::equal, read_constant(at, field)});
    }
    for (size_t i = 0; i < at.value.keys.size(); ++i) {
      out.where.push_back({index, read_sign(at.key(i), at.value.keys[i].name, field),
                           read_constant(at.key(i), field)});
    }
  }

  // Reads "fact" and "where" of an object that may also have `keys`. Returns false without a fact.
  bool read_filter(const At& at, NameList keys, FactFilter& out) {
    if (!is_object(at)) return false;
    keys.insert(keys.begin(), {"fact", "where"});
    check_keys(at, keys);
    const auto fact = member_of(at, "fact");
    if (!fact || !fact->value.is(Value::Kind::string)) {
      reading_.problem(fact.value_or(at), "\"fact\" must be the name of a declared fact");
      return false;
    }
    if (!index_in(out_.fact_names(), fact->value.text, *fact, "\"facts\" does not declare")) {
      return false;
    }
    out.type = out_.find(fact->value.text);
    out.is_from_driver = out_.is_from_driver(fact->value.text);
    const auto where = member_of(at, "where");
    if (!where || !is_object(*where)) return true;
    for (size_t i = 0; i < where->value.keys.size(); ++i) {
      const auto field = find_field(*out.type, where->value.keys[i].name, where->key(i));
      if (field) read_conditions(where->key(i), *field, out);
    }
    return true;
  }

  // Relates the earlier fact's field `name` to an expression such as "slot", "> ballot" or "n - 1".
  void read_relation(const At& at, const std::string& name, std::string text,
                     const DeclaredFact& checked, EarlierFact& out) {
    std::erase(text, ' ');
    const size_t begin = text.find_first_not_of("=!<>");
    const size_t end = std::min(text.find_first_of("+-", begin), text.size());
    const auto offset = parse_u64(end < text.size() ? text.substr(end + 1) : "0");
    if (begin >= end || !offset || *offset > INT32_MAX) {
      return reading_.expected(at, R"(a field, as in "slot", "> ballot" or "slot - 1")");
    }
    const auto left = find_field(*out.type, name, at);
    const auto right = find_field(checked, text.substr(begin, end - begin), at);
    if (!left || !right) return;
    const DeclaredField& field = field_at(*out.type, *left);
    const DeclaredField& other = field_at(checked, *right);
    if (field.type != other.type || field.choices != other.choices) {
      return reading_.problem(at, to_json(name) + " of " + out.type->own_name + " and " +
                                      to_json(other.name) + " of " + checked.own_name +
                                      " have different types");
    }
    if (*offset != 0) require_integer(at, field);
    out.relations.push_back({*left, read_sign(at, begin == 0 ? "=" : text.substr(0, begin), field),
                             *right, static_cast<int64_t>(*offset) * (text[end] == '-' ? -1 : 1)});
  }

  void read_from(const At& at, EarlierFact& out) {
    if (at.value.is(Value::Kind::number)) {
      Codec<uint32_t>::read(at, out.count, {1, std::nullopt}, reading_);
    } else if (at.value.text == "majority" || at.value.text == "all") {
      out.from = at.value.text == "all" ? EarlierFact::From::all : EarlierFact::From::majority;
    } else {
      reading_.expected(at, R"(a number of servers, "majority" or "all")");
    }
    if (out.from == EarlierFact::From::count && out.count == 1) return;
    if (out.is_from_driver)
      reading_.problem(at, "only the driver reports this fact", "", "remove \"from\"");
    for (const FieldRelation& relation : out.relations) {
      if (relation.earlier != kReporterField || relation.comparison != Comparison::equal) continue;
      reading_.problem(at, "only one server can match, because \"node\" is fixed", "",
                       R"(remove "from", or the condition on "node")");
    }
  }

  void read_deadline(const At& at, Invariant& rule) {
    read_optional(at, "during_faults", rule.during_faults);
    if (const auto within = member_of(at, "within")) {
      Codec<Duration>::read(*within, rule.within.emplace(), {0, std::nullopt}, reading_);
    } else if (rule.during_faults) {
      reading_.problem(at, "\"during_faults\" needs a deadline", "", R"(add "within": "2s")");
    }
  }

  void read_earlier(const At& at, Invariant& rule) {
    EarlierFact out;
    NameList keys{"same", "match", "from"};
    if (!rule.is_goal()) {
      keys.emplace_back("delivered");
    } else if (rule.earlier.empty()) {
      keys.insert(keys.end(), {"within", "during_faults"});
      read_deadline(at, rule);
    }
    if (!read_filter(at, keys, out)) return;
    const auto same = member_of(at, "same");
    for (const uint32_t field : read_fields(same, *rule.type)) {
      const std::string& name = field_at(*rule.type, field).name;
      read_relation(same.value_or(at), name, name, *rule.type, out);
    }
    if (const auto match = member_of(at, "match"); match && is_object(*match)) {
      for (size_t i = 0; i < match->value.keys.size(); ++i) {
        read_relation(match->key(i), match->value.keys[i].name, match->value.items[i].text,
                      *rule.type, out);
      }
    }
    if (const auto from = member_of(at, "from")) read_from(*from, out);
    read_optional(at, "delivered", out.delivered);
    if (out.delivered && messages_ == Messages::unknown) {
      reading_.problem(at, "\"delivered\" is not available for log lines", "", "remove it");
    } else if (out.delivered && (out.is_from_driver || rule.is_from_driver)) {
      reading_.problem(at, "\"delivered\" is not available for a driver's facts", "", "remove it");
    }
    rule.earlier.push_back(std::move(out));
  }

  std::vector<uint32_t> read_ungrouped_fields(const At& at, const Invariant& rule) {
    std::vector<uint32_t> out = read_fields(at, *rule.type);
    for (const uint32_t index : out) {
      if (std::find(rule.per.begin(), rule.per.end(), index) == rule.per.end()) continue;
      reading_.problem(
          at, "the field " + to_json(field_at(*rule.type, index).name) + " is also in \"per\"", "",
          "remove it there");
    }
    return out;
  }

  void read_comparison(const At& at, Invariant& rule) {
    rule.compared = read_ungrouped_fields(at, rule);
    for (const uint32_t index : rule.compared) {
      if (rule.kind != Invariant::Kind::one) require_integer(at, field_at(*rule.type, index));
    }
    EarlierFact previous{{rule.type, rule.where}};
    for (const uint32_t key : rule.per) previous.relations.push_back({key, Comparison::equal, key});
    rule.earlier.push_back(std::move(previous));
  }

  void read_invariant(const At& at, const std::string& name) {
    check_rule_name(at, name);
    const NameList kinds{"one",     "never_decreases", "increases", "needs",
                         "forbids", "eventually",      "at_most",   "at_least"};
    NameList keys = kinds;
    keys.insert(keys.end(), {"per", "distinct", "forget_at_crash", "about"});
    Invariant rule;
    rule.name = name;
    if (!read_filter(at, keys, rule)) return;
    const auto is_given = [&](const std::string& key) { return at.value.find(key) != nullptr; };
    if (std::count_if(kinds.begin(), kinds.end(), is_given) != 1) {
      return reading_.problem(at,
                              "an invariant needs exactly one of the keys " + join(kinds, ", "));
    }
    const auto kind = std::find_if(kinds.begin(), kinds.end(), is_given);
    rule.kind = static_cast<Invariant::Kind>(kind - kinds.begin());
    const At body{*at.value.find(*kind), &at, pointer_step(*kind)};
    const auto per = member_of(at, "per");
    const auto distinct = member_of(at, "distinct");
    rule.per = read_fields(per, *rule.type);
    if (rule.is_count()) {
      Codec<uint32_t>::read(body, rule.limit, {rule.is_goal() ? 1 : 0, std::nullopt}, reading_);
      if (distinct) rule.distinct = read_ungrouped_fields(*distinct, rule);
    } else if (distinct) {
      reading_.problem(*distinct, R"("distinct" applies only to "at_most" and "at_least")", "",
                       "remove it");
    } else if (rule.kind < Invariant::Kind::needs) {
      read_comparison(body, rule);
    } else if (per) {
      reading_.problem(*per, "\"per\" does not apply here", "",
                       "use \"same\" in " + to_json(*kind));
    } else {
      for (const At& earlier : one_or_more(body)) read_earlier(earlier, rule);
    }
    rule.about = summary_of(rule);
    read_optional(at, "about", rule.about);
    read_optional(at, "forget_at_crash", rule.forget_at_crash);
    out_.invariants.push_back(std::move(rule));
  }

  Declarations& out_;
  Reading& reading_;
  Messages messages_;
};

}  // namespace

const DeclaredField& field_at(const DeclaredFact& fact, uint32_t index) {
  static const DeclaredField reporter{"node", DeclaredType::server};
  return index == kReporterField ? reporter : fact.declared[index];
}

std::string Invariant::amount_text(size_t amount) const {
  if (distinct.empty()) return count(amount, "report");
  return count(amount, "value") + " of " + field_list(*type, distinct);
}

const DeclaredFact* Declarations::find(std::string_view name) const {
  for (const DeclaredFact* fact : facts) {
    if (fact->name == name) return fact;
  }
  return nullptr;
}

std::vector<std::string> Declarations::fact_names() const {
  NameList out;
  out.reserve(facts.size());
  for (const DeclaredFact* fact : facts) out.push_back(fact->own_name);
  return out;
}

bool Declarations::is_from_driver(const std::string& fact) const {
  return driver && is_listed(fact, driver->facts);
}

bool Declarations::needs_messages() const {
  for (const Invariant& rule : invariants) {
    for (const EarlierFact& earlier : rule.earlier) {
      if (earlier.delivered) return true;
    }
  }
  return false;
}

std::shared_ptr<const Declarations> read_declarations(const At& object, Reading& reading,
                                                      Messages messages) {
  auto out = std::make_shared<Declarations>();
  DeclarationReader(*out, reading, messages).read(object);
  return out;
}

}  // namespace ordain::hosting
