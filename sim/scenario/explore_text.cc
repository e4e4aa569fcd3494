// How the bounds of an exploration are spelled.
#include "sim/scenario/scenario_text.h"

namespace ordain {

// A whole number, or "any".
template <>
struct Codec<Bound> {
  static constexpr const char* kAllowed = "a whole number up to 250, or \"any\"";

  static void read(const At& at, Bound& out, const Limits& limits, Reading& reading) {
    if (at.value.is(Value::Kind::string) && at.value.text == "any") {
      out.most = Bound::kAny;
    } else if (at.value.is(Value::Kind::number)) {
      Limits bound = limits;
      bound.high = Bound::kMost;
      Codec<uint32_t>::read(at, out.most, bound, reading);
    } else {
      reading.problem(at, "expected a bound, got " + describe(at.value), kAllowed);
    }
  }
  static Value write(Bound value) {
    return value.any() ? Value::string("any") : Value::number(std::to_string(value.most));
  }
  static Value schema(const Limits& limits) {
    return Value::object().with("anyOf",
                                Value::array({codec::integer_schema({0, Bound::kMost}, limits),
                                              codec::choice_schema({"any"})}));
  }
  static std::string words() { return "whole number or `\"any\"`"; }
};

template <>
struct Codec<TimerBounds> {
  static void read(const At& at, TimerBounds& out, const Limits& limits, Reading& reading) {
    if (!at.value.is(Value::Kind::object)) return reading.expected(at, "an object");
    for (size_t i = 0; i < at.value.items.size(); ++i) {
      Bound bound;
      Codec<Bound>::read(at.key(i), bound, limits, reading);
      out.by_name.emplace_back(at.value.keys[i].name, bound);
    }
  }
  static Value write(const TimerBounds& value) {
    Value out = Value::object();
    for (const auto& [name, bound] : value.by_name) out.set(name, Codec<Bound>::write(bound));
    return out;
  }
  static Value schema(const Limits& limits) {
    return Value::object()
        .with("type", Value::string("object"))
        .with("additionalProperties", Codec<Bound>::schema(limits));
  }
  static std::string words() { return "object: a timer's name and its bound"; }
};

namespace scenario_text {

std::shared_ptr<const Table<ExploreSpec>> explore_table() {
  using Spec = ExploreSpec;
  static const auto table =
      Table<Spec>("explore")
          .field("order", &Spec::order,
                 "the search order without a depth bound; breadth_first finds the shortest "
                 "counterexample")
          .field("depth", &Spec::depth, "the maximum number of steps on a path")
          .at_least(1)
          .field("crashes", &Spec::crashes, "the maximum number of crashes on a path")
          .field("restarts", &Spec::restarts, "the maximum number of restarts on a path")
          .field("partial_broadcasts", &Spec::partial_broadcasts,
                 "whether a crashed server's last messages on a FIFO link may be lost, besides "
                 "`drops`")
          .field("drops", &Spec::drops, "the maximum number of dropped messages on a path")
          .field("duplications", &Spec::duplications,
                 "the maximum number of duplicate deliveries; any: a sent message stays in flight")
          .field("timeouts", &Spec::timeouts,
                 "the maximum number of timeouts on a path; without any bound, it is raised step "
                 "by step")
          .field("timers", &Spec::timers, "separate bounds for the timers with these names")
          .field("operations", &Spec::operations,
                 "the number of operations that clients issue; default: the value in \"clients\"")
          .at_most(kMaxOperations)
          .field("picks", &Spec::picks,
                 "a random choice with at most this many values is explored in full; a larger one "
                 "takes its benign value")
          .at_least(1)
          .at_most(16)
          .field("reduction", &Spec::reduction,
                 "it has no effect; every search skips idle deliveries")
          .field("symmetry", &Spec::symmetry,
                 "whether states that differ only in the names of symmetric servers count as one")
          .field("max_states", &Spec::max_states,
                 "the number of distinct states at which the search stops")
          .at_least(1)
          .at_most(1'000'000'000)
          .share();
  return table;
}

}  // namespace scenario_text
}  // namespace ordain
