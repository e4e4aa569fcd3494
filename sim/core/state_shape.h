// The structure of the JSON that write_json() gives a node, against which stories are checked.
//
// It follows from the types. A type with its own write_json() is opaque, unless it names a type
// whose JSON looks the same:
//
//   using JsonShape = std::vector<Entry>;
//
// A map's value with `static constexpr bool kFoundByKey = true` is addressed by its field `key`.
#pragma once

#include <array>
#include <span>
#include <string>
#include <string_view>
#include <variant>

#include "sim/base/json_writer.h"
#include "sim/core/field_format.h"

namespace ordain {

class Payload;
template <class T>
class Signed;

struct StateShape {
  enum class Kind : uint8_t {
    opaque,
    null,
    boolean,
    signed_number,
    unsigned_number,
    time,
    node,
    text,
    payload,
    enumeration,  // the parts are its enumerators, without shapes
    record,       // its fields
    choice,       // its alternatives
    pair,         // both members
    map,          // the key and the value
    list,         // the element
    set,          // likewise
  };
  struct Part {
    std::string_view name{};
    const StateShape& (*shape)() = nullptr;  // a function, because a type may contain itself
  };

  Kind kind = Kind::opaque;
  std::span<const Part> parts{};
  bool is_found_by_key = false;
  std::string_view (*pattern)() = nullptr;  // null without a display_name()
  NumberPattern number_pattern = nullptr;   // null without a display_number()
  bool is_signed = false;                   // its JSON also has a signature's fields
};

// The display_pattern() of a field whose unsigned numbers are keys, printed as a story's words.
inline constexpr std::string_view kKeyPattern = "k#|k0";

struct NodeShape {
  const StateShape* state = nullptr;  // null if it is unknown
  // What a Payload in the state may hold; either may be null.
  const StateShape *messages = nullptr, *records = nullptr;
};

template <class T>
const StateShape& state_shape();

namespace detail {

template <class... T>
inline constexpr std::array<StateShape::Part, sizeof...(T)> kTypeParts{
    StateShape::Part{{}, &state_shape<std::remove_cvref_t<T>>}...};

template <class T, class... Field>
inline constexpr std::array<StateShape::Part, sizeof...(Field)> kFieldParts{
    StateShape::Part{Field::name, &state_shape<FieldType<T, Field>>}...};

template <class... Enumerator>
inline constexpr std::array<StateShape::Part, sizeof...(Enumerator)> kEnumeratorParts{
    StateShape::Part{Enumerator::name}...};

template <class T, template <class...> class List, class... Member>
consteval StateShape described_shape(List<Member...> /*members*/) {
  if constexpr (std::is_enum_v<T>) {
    return {StateShape::Kind::enumeration, kEnumeratorParts<Member...>};
  } else {
    return {StateShape::Kind::record, kFieldParts<T, Member...>};
  }
}

template <template <class...> class List, class... T>
consteval StateShape composite_shape(StateShape::Kind kind, const List<T...>* /*type*/) {
  return {kind, kTypeParts<T...>};
}

template <class T>
consteval StateShape range_shape() {
  using Kind = StateShape::Kind;
  using Element = std::remove_cvref_t<decltype(*std::declval<const T&>().begin())>;
  constexpr bool kHasKeys = requires(T & map, const Element& entry) {
    map.find(entry.first);
    map.at(entry.first);
  };
  constexpr bool kIsSet = requires { typename T::key_type; };
  if constexpr (IsPair<Element>::value && kHasKeys) {
    return composite_shape(Kind::map, static_cast<const Element*>(nullptr));
  } else {
    return {kIsSet ? Kind::set : Kind::list, kTypeParts<Element>};
  }
}

template <class T>
inline constexpr bool kIsSigned = false;
template <class T>
inline constexpr bool kIsSigned<Signed<T>> = true;

// The cases are those of write_json().
template <class T>
consteval StateShape unnamed_shape() {
  using Kind = StateShape::Kind;
  if constexpr (requires { typename T::JsonShape; }) {
    StateShape out = unnamed_shape<typename T::JsonShape>();
    out.is_signed |= kIsSigned<T>;
    return out;
  } else if constexpr (WritesJson<T>) {
    return {std::is_same_v<T, Payload> ? Kind::payload : Kind::opaque};
  } else if constexpr (std::is_same_v<T, bool>) {
    return {Kind::boolean};
  } else if constexpr (DescribedEnum<T>) {
    return described_shape<T>(boost::describe::describe_enumerators<T>{});
  } else if constexpr (std::is_same_v<T, NodeId>) {
    return {Kind::node};
  } else if constexpr (std::is_enum_v<T> || std::is_signed_v<T>) {
    return {Kind::signed_number};
  } else if constexpr (std::is_integral_v<T> || IsId<T>::value) {
    return {Kind::unsigned_number};
  } else if constexpr (std::is_same_v<T, Duration> || IsMoment<T>::value) {
    return {Kind::time};
  } else if constexpr (std::is_convertible_v<const T&, std::string_view>) {
    return {Kind::text};
  } else if constexpr (IsOptional<T>::value) {
    return {Kind::choice, kTypeParts<std::monostate, typename T::value_type>};
  } else if constexpr (IsVariant<T>::value || IsPair<T>::value) {
    return composite_shape(IsPair<T>::value ? Kind::pair : Kind::choice,
                           static_cast<const T*>(nullptr));
  } else if constexpr (DescribedStruct<T>) {
    return described_shape<T>(FieldsOf<T>{});
  } else if constexpr (requires(const T& range) { *range.begin(); }) {
    return range_shape<T>();
  } else {
    return {std::is_same_v<T, std::monostate> ? Kind::null : Kind::opaque};
  }
}

template <class T>
consteval StateShape named_shape() {
  StateShape out = unnamed_shape<T>();
  if constexpr (HasDisplayName<T>) out.pattern = &pattern_of_type<T>;
  out.is_found_by_key = requires { requires T::kFoundByKey; };
  if constexpr (DescribedStruct<T> && HasDisplayNumber<T>)
    out.number_pattern = &pattern_of_number<T>;
  return out;
}

// This does not instantiate the variant, which may be empty.
template <class Variant>
inline constexpr StateShape kAlternatives{};
template <class... T>
inline constexpr StateShape kAlternatives<std::variant<T...>>{StateShape::Kind::choice,
                                                              kTypeParts<T...>};

}  // namespace detail

template <class T>
const StateShape& state_shape() {
  static constexpr StateShape kShape = detail::named_shape<T>();
  return kShape;
}

template <class N>
NodeShape node_shape() {
  NodeShape out{&state_shape<N>(), &detail::kAlternatives<typename N::Messages>};
  if constexpr (requires { typename N::Records; }) {
    out.records = &detail::kAlternatives<typename N::Records>;
  }
  return out;
}

}  // namespace ordain
