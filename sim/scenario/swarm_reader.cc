#include "sim/base/strings.h"
#include "sim/scenario/codec_model.h"
#include "sim/scenario/config_tables.h"
#include "sim/scenario/fault_reader.h"
#include "sim/scenario/faults/fault_key.h"
#include "sim/scenario/swarm/default_swarm.h"

namespace ordain {
namespace {

// {POINTER: [lowest, highest] or {"any": [...]}}: of what type the values are, the pointer says.
Value ranges_schema() {
  const auto list = [](int64_t least) {
    return Value::object()
        .with("type", Value::string("array"))
        .with("minItems", Value::number(least));
  };
  Value any =
      Value::object()
          .with("type", Value::string("object"))
          .with("properties",
                Value::object().with("any", list(1)).with("chance", Codec<Ratio>::schema({})))
          .with("required", Value::strings({"any"}))
          .with("additionalProperties", Value::boolean(false));
  Value range = list(2).with("maxItems", Value::number(2));
  return Value::object()
      .with("type", Value::string("object"))
      .with("additionalProperties",
            Value::object().with("anyOf", Value::array({std::move(range), std::move(any)})));
}

struct SwarmText {
  SwarmSpec spec;
  Raw faults;
  Raw config;
  Raw base;
  Raw without, stops, actions;
  std::vector<std::string> only;
};

std::shared_ptr<const Table<SwarmSpec>> range_table() {
  static const auto table =
      Table<SwarmSpec>("swarm")
          .field("chance", &SwarmSpec::chance, "the probability that each kind of fault is enabled")
          .field("loss", &SwarmSpec::loss, "each link's loss rate")
          .field("duplicate", &SwarmSpec::duplicate, "each link's duplication rate")
          .field("corrupt", &SwarmSpec::corrupt, "each link's corruption rate")
          .field("delay", &SwarmSpec::delay, "each link's maximum delay")
          .field("disk_latency", &SwarmSpec::disk_latency, "each disk's maximum latency")
          .field("stall", &SwarmSpec::stall, "the probability that a write stalls")
          .field("torn", &SwarmSpec::torn, "the probability that a crash tears a write")
          .field("lying", &SwarmSpec::lying,
                 "the probability that a write is reported durable before it is")
          .field("bit_rot", &SwarmSpec::bit_rot,
                 "the probability that a record is corrupt at recovery")
          .field("skew", &SwarmSpec::skew, "the maximum clock skew, in either direction")
          .at_most(kMostSkew)
          .field("drift_ppm", &SwarmSpec::drift_ppm, "the maximum clock drift, in either direction")
          .at_least(0)
          .at_most(-kLeastDrift)
          .share();
  return table;
}

std::shared_ptr<const Table<SwarmText>> text_table() {
  static const auto table =
      Table<SwarmText>("swarm")
          .field("base", &SwarmText::base,
                 "start from every fault that the protocol tolerates; other keys replace its "
                 "ranges and add to its faults")
          .with_schema(codec::choice_schema({"default"}), "`\"default\"`")
          .field("without", &SwarmText::without, "kinds of fault to leave out of `base`")
          .with_schema(Value::object()
                           .with("type", Value::string("array"))
                           .with("items", codec::choice_schema(default_swarm_kinds())),
                       "list of names")
          .field("only", &SwarmText::only,
                 "words of `--faults`: each run has these faults, instead of a sample of `base`")
          .field("stops", &SwarmText::stops,
                 "the action with which `base` stops nodes; default: `crash`")
          .with_schema(codec::choice_schema(default_swarm_stops()), "`crash`, `kill` or `both`")
          .inlined(&SwarmText::spec, *range_table())
          .later("faults", &SwarmText::faults, NestedAs::list, fault_table(),
                 "recurring faults (with `every`, or `when` and `times` 0), each on or off as a "
                 "whole")
          .field("config", &SwarmText::config,
                 "ranges for any other setting, by JSON pointer: `\"/nodes\": [3, 7]`, "
                 "`\"/config/x\": {\"any\": [...], \"chance\": \"10%\"}`; under a key that is no "
                 "pointer, each of `any` is an object of pointers and values")
          .with_schema(ranges_schema(), "object of ranges")
          .field("actions", &SwarmText::actions,
                 "example entries; each run is a short story of these actions, with other keys, "
                 "values and servers, in which each must get a response")
          .with_schema(Value::object().with("type", Value::string("array")), "list of actions")
          .share();
  return table;
}

}  // namespace

std::shared_ptr<const AnyTable> swarm_table() { return text_table(); }

SwarmSpec read_swarm(const At& at, const FaultContext& context, Reading& reading) {
  SwarmText text;
  text_table()->read(at, &text, reading);
  for (const auto& [key, raw] :
       {std::pair{"\"without\"", &text.without}, {"\"stops\"", &text.stops}}) {
    if (raw->value == nullptr) continue;  // the loader has expanded a swarm with a base
    reading.problem(raw->at(), std::string(key) + " needs a base", "", "add \"base\": \"default\"");
  }
  // An expansion keeps "only", and always has "faults".
  if (!text.only.empty() && text.faults.value == nullptr)
    reading.problem(at, R"("only" needs a base)", "", R"(add "base": "default")");
  if (text.faults.value == nullptr) return text.spec;
  text.spec.has_every_kind = !text.only.empty() && !is_listed(std::string("auto"), text.only);
  const At list = text.faults.at();
  text.spec.rules = read_faults(list, context, reading);
  for (size_t i = 0; i < list.value.items.size(); ++i) {
    const At rule = list.element(i);
    const bool known = i < text.spec.rules.size();
    const bool whenever = known && text.spec.rules[i].trigger.kind == TriggerKind::fact &&
                          text.spec.rules[i].trigger.times == 0;
    const FaultRow* row = fault_row_in(rule.value);
    const bool is_permanent = row != nullptr && row->is_permanent;
    const bool is_first = known && !text.only.empty() && text.spec.rules[i].trigger.message;
    if (rule.value.is(Value::Kind::object) && rule.value.find("every") == nullptr && !whenever &&
        !is_permanent && !is_first) {
      reading.problem(rule, "a swarm fault must recur",
                      "it needs \"every\", or \"when\" with \"times\": 0");
    }
    if (known && text.spec.rules[i].id != kByPlace) {
      reading.problem(rule, "a swarm fault's id is set by its position in the list",
                      std::to_string(kFirstSwarmRule) + " and up");
    }
  }
  return text.spec;
}

}  // namespace ordain
