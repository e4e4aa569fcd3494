#include "sim/scenario/story/where_reader.h"

#include <algorithm>

#include "sim/base/strings.h"
#include "sim/core/group_names.h"
#include "sim/scenario/story/server_words.h"

namespace ordain {
namespace where_reader {
namespace {

class MatchedFields final : public FieldConditions {
 public:
  explicit MatchedFields(Matcher matcher)
      : matcher_(std::move(matcher)), reads_(matcher_.reads()) {}

  bool hold(const EventFields& event) const override {
    if (reads_ == Matcher::Reads::words) return matcher_.matches({{}, {}, words(event)});
    const ValueTree fields = tree(event, JsonUse::data);
    const ValueRef data = fields.root();
    if (reads_ == Matcher::Reads::data) return matcher_.matches({data, data, words(event)});
    return matcher_.matches({data, tree(event, JsonUse::text).root(), words(event)});
  }
  std::vector<std::string> unmet(const EventFields& event) const override {
    return matcher_.unmet(
        {tree(event, JsonUse::data).root(), tree(event, JsonUse::text).root(), words(event)});
  }
  bool cannot_match() const override { return matcher_.cannot_match(); }
  std::string normal_form() const override { return matcher_.normal_form(); }
  std::shared_ptr<const FieldConditions> bound(Binding& binding) const override {
    Matcher out = matcher_;
    out.bind(binding);
    return std::make_shared<MatchedFields>(std::move(out));
  }

 private:
  static const uint64_t* words(const EventFields& event) {
    return event.fact != nullptr ? event.fact->words.data() : nullptr;
  }
  static ValueTree tree(const EventFields& event, JsonUse use) {
    const GroupNames names(event.groups, event.channel, use);
    return event.fact != nullptr ? ValueTree::of(*event.fact, &names)
                                 : ValueTree::of(*event.message, &names);
  }

  Matcher matcher_;
  Matcher::Reads reads_;
};

Matcher read(const At& at, const MatchedPlace& place, const PatternRules& rules, Reading& reading) {
  static const StoryWords none;
  const StoryWords* words = reading.nodes().words();
  return read_matcher(at, place, {rules, reading.nodes(), words != nullptr ? *words : none},
                      reading);
}

// Returns the first type that the conditions suit, preferably without a name or role; or null.
const MatchedPlace* suited_type(const At& where, const std::vector<MatchedPlace>& types,
                                const PatternRules& rules, const Reading& reading) {
  const MatchedPlace* out = nullptr;
  for (const MatchedPlace& type : types) {
    Reading trial = trial_reading(reading);
    const bool is_late = read(where, type, rules, trial).has(Matcher::Kind::late);
    if (trial.clean() && !is_late) return &type;
    if (trial.clean() && out == nullptr) out = &type;
  }
  return out;
}

// Returns the nodes that report such a fact, if this node is not among them; or "".
std::string other_reporters(ReportedBy reporter, NodeId node, const Groups& nodes) {
  const bool is_server = nodes.is_server(node), is_first = node == NodeId(0);
  const std::array<std::pair<bool, std::string>, 4> by_reporter{
      {{is_server, "a server"},
       {is_first, nodes.name(NodeId(0))},
       {is_server && !is_first, "a server other than " + nodes.name(NodeId(0))},
       {!is_server, "a client"}}};
  const auto& [can_report, others] = by_reporter.at(static_cast<size_t>(reporter));
  return can_report ? "" : others;
}

}  // namespace
}  // namespace where_reader

Matcher read_fact_fields(const At& where, const FactType& type, const PatternRules& rules,
                         Reading& reading) {
  if (!where.value.is(Value::Kind::object)) reading.expected(where, "an object");
  const Groups& nodes = reading.nodes();
  const bool names_parties = nodes[nodes.size() - 1].parties > 0 && !rules.protocols.empty() &&
                             is_listed(&type, rules.protocols.back()->facts);
  const std::vector<std::string> fields(type.field_names.begin(),
                                        type.field_names.begin() + type.fields);
  Matcher out;
  for (size_t i = 0; i < where.value.keys.size(); ++i) {
    const std::string& name = where.value.keys[i].name;
    const auto word =
        static_cast<uint32_t>(std::find(fields.begin(), fields.end(), name) - fields.begin());
    if (word == type.fields) {
      refuse_field(where, i, unknown_type(), fields, "the fact " + std::string(type.name), reading);
      continue;
    }
    const TypedField field{{.name = name, .format = type.formats[word]},
                           type.number_pattern,
                           names_parties,
                           &type,
                           word};
    const MatchedPlace place{field.is_list() ? type_of_value<NodeBits>() : StateType(NodeShape{}),
                             field};
    out.parts.push_back({Matcher::Kind::fact_field,
                         name,
                         {where_reader::read(where.key(i), place, rules, reading)},
                         Comparison::equal,
                         word});
  }
  return out;
}

// Where stored values are allowed, they keep their meaning, and the types read only the others.
Matcher read_message_fields(const At& where, const std::vector<MatchedPlace>& types,
                            PatternRules rules, Reading& reading) {
  if (types.empty()) {
    rules.is_typed = rules.is_never = false;
    return where_reader::read(where, {unknown_type()}, rules, reading);
  }
  const MatchedPlace* type = where_reader::suited_type(where, types, rules, reading);
  if (type == nullptr && !rules.is_typed) {
    rules.is_typed = true;
    type = where_reader::suited_type(where, types, rules, reading);
    rules.is_typed = type != nullptr;
  }
  return where_reader::read(where, type != nullptr ? *type : types.front(), rules, reading);
}

std::shared_ptr<const FieldConditions> conditions_of(Matcher matcher) {
  return std::make_shared<where_reader::MatchedFields>(std::move(matcher));
}

void check_reporters(const At& at, const FactType* type, const std::vector<NodeId>& nodes,
                     const PatternRules& rules, Reading& reading) {
  if (!rules.is_typed || rules.protocols.size() != 1 || nodes.empty()) return;
  for (const auto& declared : rules.protocols.front()->reporters) {
    if (declared.first != type) continue;
    std::string suggestion = R"(remove "node")";
    for (uint32_t i = type->fields; i-- > 0;) {
      if (type->formats[i] == nullptr || type->formats[i]->kind != FieldKind::server) continue;
      const Value& first = at.value.items.empty() ? at.value : at.value.items.front();
      suggestion = R"(did you mean "where": {)" + to_json(type->field_names[i]) + ": " +
                   to_json(first.text) + "}?";
    }
    const auto check = [declared, suggestion](const std::vector<NodeId>& bound, Binding& binding) {
      std::string others;
      for (const NodeId node : bound) {
        others = where_reader::other_reporters(declared.second, node, binding.nodes());
        if (others.empty()) return;
      }
      const std::string fact(declared.first->name);
      binding.refuse({"", "only " + others + " reports " + fact, "", suggestion});
    };
    check_servers(at, nodes, reading, check);
  }
}

}  // namespace ordain
