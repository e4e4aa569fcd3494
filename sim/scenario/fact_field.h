// Reads a value from a fact, for monotonic_check.h and quorum_check.h. All of it is internal.
#pragma once

#include <algorithm>
#include <functional>
#include <optional>
#include <string>
#include <type_traits>
#include <vector>

#include "sim/check/hears.h"
#include "sim/scenario/protocol.h"

namespace ordain::detail {

template <class T>
struct FactField {
  using Value = T;
  const FactType* type = nullptr;
  std::string_view name;  // of the member; empty for a function
  std::function<std::optional<T>(const FactEvent&, const ClusterPlan&)> read;
};

template <class T>
struct WithoutOptional : std::type_identity<T> {};
template <class T>
struct WithoutOptional<std::optional<T>> : std::type_identity<T> {};

template <class Result, class F, class... More>
auto field_of_function(const std::function<Result(F, More...)>& function) {
  using Reported = std::remove_cvref_t<F>;
  using T = typename WithoutOptional<std::remove_cvref_t<Result>>::type;
  constexpr bool kTakesAll =
      std::is_invocable_v<decltype(function), const Reported&, NodeId, const ClusterPlan&>;
  static_assert(DescribedStruct<Reported> && (sizeof...(More) == 0 || kTakesAll),
                "a function of a fact takes (const Fact&) or (const Fact&, NodeId reporter, const "
                "ClusterPlan&), and the fact needs a description");
  const auto read = [function](const FactEvent& at, const ClusterPlan& plan) -> std::optional<T> {
    if constexpr (kTakesAll) {
      return function(at.fact.as<Reported>(), at.node, plan);
    } else {
      return function(at.fact.as<Reported>());
    }
  };
  return FactField<T>{&kFactType<Reported>, "", read};
}

template <class T, class F>
requires(!std::is_function_v<T>) FactField<T> fact_field(T F::*member) {
  static_assert(DescribedStruct<F>,
                "a fact needs a description: BOOST_DESCRIBE_STRUCT(Fact, (), (its, fields))");
  const auto read = [member](const FactEvent& at, const ClusterPlan& /*plan*/) {
    return std::optional<T>(at.fact.as<F>().*member);
  };
  FactField<T> out{&kFactType<F>, "", read};
  boost::mp11::mp_for_each<FieldsOf<F>>([&](auto field) {
    if constexpr (std::is_same_v<FieldType<F, decltype(field)>, T>) {
      if (field.pointer == member) out.name = field.name;
    }
  });
  return out;
}

template <class Function>
auto fact_field(Function function) {
  if constexpr (requires { std::function(function); }) {
    return field_of_function(std::function(function));
  } else {
    static_assert(sizeof(Function) == 0,
                  "name a field of a fact as &Fact::member, or as a function whose first parameter "
                  "is const Fact& (not auto)");
    return FactField<int>{};  // prevents further errors
  }
}

template <class Field>
using ValueOfField = typename decltype(fact_field(std::declval<Field>()))::Value;

template <class T, class... Field>
std::vector<FactField<T>> fact_fields(Field... field) {
  static_assert(
      requires(const T& value) { value < value; },
      "the field of a check needs operator<; for a struct, default its operator<=>");
  if constexpr ((std::is_same_v<ValueOfField<Field>, T> && ...)) {
    return {fact_field(field)...};
  } else {
    static_assert(sizeof(T) == 0,
                  "all fields of one check must have the same type; convert one with a function of "
                  "its fact");
    return {};
  }
}

// Appends the fields' fact types that `to` lacks.
template <class T>
void add_types_of(const std::vector<FactField<T>>& fields, std::vector<const FactType*>& to) {
  for (const FactField<T>& field : fields) {
    if (std::find(to.begin(), to.end(), field.type) == to.end()) to.push_back(field.type);
  }
}

// Returns "n2 reports ". Unlike name_of(), this adds no short name to <ordain/protocol.h>.
std::string reporter_text(const FactEvent& at);

// Returns what `write` writes as text for a violation's reason, after the name if there is one.
std::string named_value_text(std::string_view name, const std::function<void(JsonWriter&)>& write);

template <class T>
std::string field_text(const FactField<T>& field, const T& value) {
  return named_value_text(field.name, [&](JsonWriter& out) { write_json(out, value); });
}

// Adds the property P, which is constructed from its rule and the plan.
template <class P, class Rule>
void add_rule_entry(Protocol& protocol, const PropertyText& text,
                    const std::shared_ptr<Rule>& rule) {
  SIM_ASSERT(text.kind == PropertyKind::always);
  rule->name = text.name;
  protocol.registration.note_own_property(text.name);
  const auto make = [rule](const ClusterPlan& plan) { return make_as<Property, P>(rule, plan); };
  protocol.properties.push_back({std::string(text.name), std::string(text.about),
                                 PropertyKind::always, make, text.needs_simulator});
}

}  // namespace ordain::detail
