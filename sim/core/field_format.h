// How the type of a fact's or message's field is printed, and so how a condition may write it.
//
// A namespace with display_name() or display_number() (json_writer.h) can declare their results:
//
//   std::string_view display_pattern(const T*);  // "t#|t#.#|none"
//   std::string_view display_pattern(const T*, std::string_view field);  // "" for a plain number
//
// `|` separates alternatives, and `#` is a positive number. A story's condition must match one.
#pragma once

#include <limits>
#include <string_view>
#include <vector>

#include "sim/base/node_bits.h"

namespace ordain {

enum class FieldKind : uint8_t {
  other,  // a struct, a map, or a type that writes its own JSON
  number,
  signed_number,
  boolean,
  choice,
  server,   // any node
  servers,  // in a fact, a bit mask
  time,
  text,
  list
};

struct FieldFormat {
  using Choices = std::vector<std::pair<std::string_view, uint64_t>>;

  FieldKind kind = FieldKind::other;
  uint64_t most = ~uint64_t{0};  // of a number
  bool is_optional = false;
  Choices (*choices)() = nullptr;
  const FieldFormat* element = nullptr;     // of a list, unless it has structs or containers
  std::string_view (*pattern)() = nullptr;  // returns "" for a type without display_name()
};

// Returns the pattern of a struct's display_number(), or "".
using NumberPattern = std::string_view (*)(std::string_view field);

inline constexpr std::string_view kUndeclaredPattern = "*";

namespace detail {

template <class T>
std::string_view pattern_of_type() {
  if constexpr (requires(const T* type) { display_pattern(type); }) {
    return display_pattern(static_cast<const T*>(nullptr));
  } else {
    return HasDisplayName<T> ? kUndeclaredPattern : "";
  }
}

template <class Owner>
std::string_view pattern_of_number([[maybe_unused]] std::string_view field) {
  if constexpr (requires(const Owner* owner) { display_pattern(owner, std::string_view()); }) {
    return display_pattern(static_cast<const Owner*>(nullptr), field);
  } else {
    return HasDisplayNumber<Owner> ? kUndeclaredPattern : "";
  }
}

template <class T>
FieldFormat::Choices choices_of_enum() {
  FieldFormat::Choices out;
  boost::mp11::mp_for_each<boost::describe::describe_enumerators<T>>(
      [&](auto each) { out.emplace_back(each.name, static_cast<uint64_t>(each.value)); });
  return out;
}

template <class T>
constexpr FieldFormat field_format();

}  // namespace detail

template <class T>
inline constexpr FieldFormat kFieldFormat = detail::field_format<T>();

// The cases are those of write_json().
template <class T>
constexpr FieldFormat detail::field_format() {
  FieldFormat out{.pattern = &pattern_of_type<T>};
  if constexpr (WritesJson<T>) {
    if (std::is_same_v<T, NodeBits>) out.kind = FieldKind::servers;
  } else if constexpr (std::is_same_v<T, bool>) {
    out.kind = FieldKind::boolean;
  } else if constexpr (DescribedEnum<T>) {
    out.kind = FieldKind::choice;
    out.choices = &choices_of_enum<T>;
  } else if constexpr (std::is_integral_v<T>) {
    out.kind = std::is_signed_v<T> ? FieldKind::signed_number : FieldKind::number;
    out.most = static_cast<uint64_t>(std::numeric_limits<T>::max());
  } else if constexpr (std::is_same_v<T, NodeId>) {
    out.kind = FieldKind::server;
  } else if constexpr (IsId<T>::value || std::is_enum_v<T>) {
    out.kind = FieldKind::number;
  } else if constexpr (std::is_same_v<T, Duration> || IsMoment<T>::value) {
    out.kind = FieldKind::time;
  } else if constexpr (std::is_convertible_v<const T&, std::string_view>) {
    out.kind = FieldKind::text;
  } else if constexpr (IsOptional<T>::value) {
    out = field_format<typename T::value_type>();
    out.is_optional = true;
  } else if constexpr (!DescribedStruct<T> && !IsTextMap<T>::value && !IsNodeMap<T>::value &&
                       requires(const T& values) { *values.begin(); }) {
    using Element = std::remove_cvref_t<decltype(*std::declval<const T&>().begin())>;
    out.kind = std::is_same_v<Element, NodeId> ? FieldKind::servers : FieldKind::list;
    if constexpr (std::is_scalar_v<Element> || IsId<Element>::value ||
                  std::is_same_v<Element, std::string>) {
      out.element = &kFieldFormat<Element>;
    }
  }
  return out;
}

}  // namespace ordain
