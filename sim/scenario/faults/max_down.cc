#include "sim/scenario/faults/max_down.h"

#include <algorithm>

#include "sim/base/text.h"
#include "sim/scenario/additions.h"

namespace ordain {
namespace max_down {

// A number of servers, or "minority".
struct Count {
  uint32_t value = MaxDown::kUnlimited;
};

}  // namespace max_down

template <>
struct Codec<max_down::Count> {
  static void read(const At& at, max_down::Count& out, const Limits&, Reading& reading) {
    if (at.value.is(Value::Kind::string) && at.value.text == "minority") {
      out.value = MaxDown::kMinority;
    } else if (at.value.is(Value::Kind::number)) {
      Codec<uint32_t>::read(at, out.value, {0, kMaxNodes}, reading);
    } else {
      reading.expected(at, "a whole number or \"minority\"");
    }
  }
  static Value write(max_down::Count) { return {}; }  // it has no default
  static Value schema(const Limits&) {
    return Value::object().with("anyOf", Value::array({codec::integer_schema({0, kMaxNodes}, {}),
                                                       codec::choice_schema({"minority"})}));
  }
  static std::string words() { return "whole number or `minority`"; }
};

namespace max_down {
namespace {

struct Text {
  Count nodes;
  std::string until;
  Duration lasts;
};

std::shared_ptr<const AnyTable> table() {
  static const auto shared =
      Table<Text>("max_down")
          .field("nodes", &Text::nodes, "how many servers may be down or recovering at once")
          .required()
          .field("recovering_until", &Text::until,
                 "a restarted server is recovering until it reports this fact")
          .field("recovering_for", &Text::lasts,
                 "a restarted server is recovering for this long, counted from the fact if there "
                 "is one")
          .share();
  return shared;
}

const FactType* find_fact(const std::vector<const FactType*>& facts, const std::string& name) {
  for (const FactType* fact : facts) {
    if (fact->name == name) return fact;
  }
  return nullptr;
}

}  // namespace
}  // namespace max_down

Value max_down_schema() {
  return Value::object().with(
      "anyOf", Value::array({Codec<max_down::Count>::schema({}), max_down::table()->schema()}));
}

MaxDown read_max_down(const At& at, const std::vector<ScenarioGroup>& groups,
                      const Registry& registry, Reading& reading) {
  max_down::Text text;
  if (at.value.is(Value::Kind::object)) {
    max_down::table()->read(at, &text, reading);
  } else {
    Codec<max_down::Count>::read(at, text.nodes, {}, reading);
  }
  MaxDown out{text.nodes.value, {}, text.lasts};
  const Value* until = at.value.find("recovering_until");
  if (until == nullptr || !until->is(Value::Kind::string)) return out;
  std::vector<std::string> names;
  for (const ScenarioGroup& group : groups) {
    const Protocol& protocol = *registry.find(group.protocol);
    // The servers of a group with a role also report the facts of the whole.
    const Protocol& whole = group.plan.whole ? *registry.find(groups.back().protocol) : protocol;
    const std::vector<const FactType*> facts = all_facts(protocol, group.plan);
    const FactType* own = max_down::find_fact(facts, text.until);
    out.recovering_until.push_back(own != nullptr ? own
                                                  : max_down::find_fact(whole.facts, text.until));
    for (const FactType* fact : facts) {
      if (std::find(names.begin(), names.end(), fact->name) != names.end()) continue;
      names.emplace_back(fact->name);
    }
  }
  if (std::find(names.begin(), names.end(), text.until) == names.end()) {
    reading.problem(
        {*until, &at, "/recovering_until"}, "unknown fact " + describe(*until),
        names.empty() ? "this protocol reports no facts" : "facts: " + join(names, ", "),
        reading.suggest(text.until, names));
  }
  return out;
}

}  // namespace ordain
