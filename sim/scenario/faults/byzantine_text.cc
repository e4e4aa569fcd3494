#include "sim/scenario/faults/byzantine_text.h"

#include <algorithm>

#include "sim/base/strings.h"
#include "sim/base/text.h"
#include "sim/fault/sampled_rules.h"
#include "sim/scenario/codec_model.h"
#include "sim/scenario/story/late_fault.h"

namespace ordain {
namespace byzantine_text {
namespace {

using faults::Byzantine;

constexpr uint32_t kMostCounted = 1'000'000;

// In the order of Amount, after `count`.
std::vector<std::string> amounts() { return {"f", "up_to_f", "f+1"}; }

struct Text {
  Target target{TargetKind::any, {}};
  Raw count;
  std::optional<std::vector<Byzantine::Behaviour>> behaviours;
  std::optional<std::vector<std::vector<NodeId>>> twins;
};

Value either(Value one, Value other) {
  return Value::object().with("anyOf", Value::array({std::move(one), std::move(other)}));
}

const std::shared_ptr<const AnyTable>& table() {
  static const std::shared_ptr<const AnyTable> shared =
      Table<Text>("byzantine")
          .field("target", &Text::target, "the servers")
          .field("count", &Text::count,
                 "how many servers `any` stands for; `f` is the number that the protocol tolerates")
          .with_schema(either(Codec<uint32_t>::schema({}), codec::choice_schema(amounts())),
                       "a number, `f`, `up_to_f` or `f+1`")
          .field("behaviours", &Text::behaviours,
                 "what the servers do at random; default: nothing in a story or with `twins`, and "
                 "otherwise everything")
          .field("twins", &Text::twins,
                 "two lists of nodes, which each talk to one copy of the server; other nodes talk "
                 "to both")
          .share();
  return shared;
}

void read_count(const At& at, Byzantine& fault, Reading& reading) {
  if (fault.target.kind != TargetKind::any) {
    reading.problem(at, R"("count" requires the target "any")", "",
                    R"(remove "count" or "target")");
  } else if (at.value.is(Value::Kind::string)) {
    if (const auto word = codec::read_choice(at, amounts(), reading))
      fault.amount = static_cast<Byzantine::Amount>(*word + 1);
  } else {
    Codec<uint32_t>::read(at, fault.count, {}, reading);
    const size_t servers = reading.nodes().servers().size();
    if (fault.count == 0 || fault.count > servers) {
      reading.problem(
          at, "the cluster cannot have " + std::to_string(fault.count) + " Byzantine servers",
          "1 to " + std::to_string(servers) + ", or one of: " + join(amounts(), ", "));
    }
  }
}

bool are_two_sides(const std::vector<std::vector<NodeId>>& sides) {
  return sides.size() == 2 && std::none_of(sides[0].begin(), sides[0].end(),
                                           [&](NodeId node) { return is_listed(node, sides[1]); });
}

void read(const At& at, void* object, const Limits& /*limits*/, Reading& reading) {
  if (at.value.is(Value::Kind::number)) {
    return reading.problem(at, R"("byzantine" takes a server or an object, not a number)", "",
                           R"(write "n1" for a server, or {"count": 1} for a number of them)");
  }
  Text text;
  const size_t before = reading.count();
  at.value.is(Value::Kind::object) ? table()->read(at, &text, reading)
                                   : Codec<Target>::read(at, text.target, {}, reading);
  if (reading.count() > before) return;
  Byzantine fault{.target = text.target, .behaviours = text.behaviours};
  if (text.count.value != nullptr) read_count(text.count.at(), fault, reading);
  if (text.twins) {
    const At twins{*at.value.find("twins"), &at, "/twins"};
    const Problem problem{"", "\"twins\" needs two lists that share no node", "",
                          R"(for example: [["n2", "c1"], ["n3", "c2"]])"};
    LateSides(twins.value, *text.twins, reading.nodes())
        .require(twins, are_two_sides, problem, reading);
    fault.twins = *text.twins;
  }
  static_cast<SpelledAction*>(object)->action = fault;
}

}  // namespace
}  // namespace byzantine_text

Field byzantine_field() {
  const ActionText text = Action(faults::Byzantine{}).text();
  Field out = nested_field(text.name, NestedAs::object, nullptr, text.about);
  out.words = "a target, or an object with `target`, `count`, `behaviours` or `twins`";
  out.schema = +[](const Limits& limits) {
    return byzantine_text::either(Codec<Target>::schema(limits), byzantine_text::table()->schema());
  };
  out.read = byzantine_text::read;
  return out;
}

Value write_byzantine(const faults::Byzantine& fault, const WriteContext& context) {
  Value out = Value::object().with("target", write_target(fault.target, context));
  if (fault.amount != faults::Byzantine::Amount::count) {
    out.set("count",
            Value::string(byzantine_text::amounts()[static_cast<size_t>(fault.amount) - 1]));
  } else if (fault.count != 1) {
    out.set("count", Value::number(fault.count));
  }
  if (fault.behaviours) {
    out.set("behaviours",
            Codec<std::vector<faults::Byzantine::Behaviour>>::write(*fault.behaviours));
  }
  if (!fault.twins.empty()) out.set("twins", Value::array());
  for (const std::vector<NodeId>& side : fault.twins) {
    Value& names = out.find("twins")->items.emplace_back(Value::array());
    for (const NodeId node : side) names.items.push_back(Value::string(context.nodes.name(node)));
  }
  return out.items.size() == 1 ? out.items.front() : out;
}

bool is_byzantine_count(const std::string& word) {
  const uint64_t number = parse_u64(word).value_or(0);
  return (number > 0 && number <= byzantine_text::kMostCounted) ||
         is_listed(word, byzantine_text::amounts());
}

Value byzantine_rule(const std::string& count, const std::string& target) {
  const std::optional<uint64_t> number = parse_u64(count);
  Value fault = Value::object().with("target", Value::string(target));
  fault.set("count", number ? Value::number(static_cast<int64_t>(*number)) : Value::string(count));
  return Value::object().with("at", Value::string("0s")).with("byzantine", std::move(fault));
}

std::string find_byzantine_fault(const Value& scenario) {
  for (const std::string pointer :
       {"/faults", "/swarm/faults", "/events", "/continuation/events"}) {
    const Value* list = scenario.at_pointer(pointer);
    for (size_t i = 0; list != nullptr && i < list->items.size(); ++i) {
      if (list->items[i].find("byzantine") != nullptr) return pointer + "/" + std::to_string(i);
    }
  }
  return "";
}

void refuse_byzantine(const Scenario& scenario, const std::string& what) {
  Value required = scenario.tree;
  for (size_t i = 0; i < scenario.swarm.rules.size(); ++i) {
    const FaultRule& rule = scenario.swarm.rules[i];
    const auto* fault = rule.action.as<faults::Byzantine>();
    if (fault == nullptr || fault->amount != faults::Byzantine::Amount::up_to_tolerated) continue;
    if (!is_in_every_run(rule))
      required.find("swarm")->find("faults")->items.at(i).erase("byzantine");
  }
  const std::string place = find_byzantine_fault(required);
  if (place.empty()) return;
  throw InputError(scenario.source, Problem{place, what + " does not support Byzantine servers", "",
                                            "use `run` or `fuzz`, or remove this fault"});
}

}  // namespace ordain
