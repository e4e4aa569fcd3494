// One description of a type, used for everything: hash, digest, JSON, diff, equality of copies.
//
// A struct lists its fields once, with Boost.Describe, and an enum its enumerators:
//
//   struct Vote { TxnId txn; bool yes; BOOST_DESCRIBE_CLASS(Vote, (), (txn, yes), (), ()) };
//
// (or BOOST_DESCRIBE_STRUCT outside of the class). Encoding, JSON and diff are then written over
// `for_each_field`. A field that is forgotten would be forgotten everywhere, so it does not
// compile: what is encoded has no room beside its described fields (`describes_all`).
#pragma once

#include <boost/describe/class.hpp>
#include <boost/describe/enum.hpp>
#include <boost/describe/enumerators.hpp>
#include <boost/describe/members.hpp>
#include <boost/mp11/algorithm.hpp>
#include <cstdint>
#include <string_view>
#include <type_traits>
#include <utility>

#include "sim/base/compiler_warning.h"

namespace ordain {

template <class T>
concept DescribedStruct =
    boost::describe::has_describe_members<std::remove_cv_t<T>>::value && !std::is_enum_v<T>;

template <class T>
concept DescribedEnum = boost::describe::has_describe_enumerators<T>::value;

template <class T>
using FieldsOf =
    boost::describe::describe_members<std::remove_cv_t<T>, boost::describe::mod_public>;

template <DescribedStruct T>
inline constexpr size_t kFieldCount = boost::mp11::mp_size<FieldsOf<T>>::value;

// The type of a field, from its description.
template <class T, class Field>
using FieldType = std::remove_cvref_t<decltype(std::declval<T&>().*Field::pointer)>;

// Folds, here and wherever all described types pass: a lambda over the descriptions would be one
// more function to compile for each field of each type.
namespace detail {

constexpr size_t aligned(size_t at, size_t to) { return (at + to - 1) / to * to; }

template <class T, template <class...> class List, class... Field>
constexpr size_t described_end(List<Field...>, size_t end = 0) {
  ((end = aligned(end, alignof(FieldType<T, Field>)) + sizeof(FieldType<T, Field>)), ...);
  return end;
}

ORDAIN_DEFINE_WARNING(FieldUndescribed,
                      "a field is missing from this type's description, so it is not hashed, "
                      "compared or printed; list every field, in the order of declaration");

// Initializers for an aggregate's elements: any element, or only a base class of T.
template <class>
struct AnyElement {
  template <class Element>
  operator Element() const {
    __builtin_unreachable();
  }
};
template <class T>
struct AnyBase {
  template <class Base>
  requires(std::is_base_of_v<Base, T> && !std::is_same_v<Base, T>) operator Base() const {
    __builtin_unreachable();
  }
};

// The bytes that follow a T go into its tail padding, unless T is plain old data.
template <class T, size_t kBytes>
struct WithTail {
  [[no_unique_address]] T object;
  char tail[kBytes];  // NOLINT(modernize-avoid-c-arrays)
};

// Whether an undescribed member lies where the described ones leave padding. An aggregate then
// takes one more initializer. In other types, only a member that moves the end of the data shows.
template <class T, size_t kStart = 0, template <class...> class List, class... Field>
constexpr bool hides_field(List<Field...>) {
  constexpr size_t kEnd = described_end<T>(List<Field...>{}, kStart);
  if constexpr ((sizeof(FieldType<T, Field>) + ... + 0) == sizeof(T) || std::is_empty_v<T> ||
                (std::is_array_v<FieldType<T, Field>> || ...)) {
    return false;
  } else if constexpr (std::is_aggregate_v<T>) {
    return requires { T{AnyElement<Field>{}..., AnyElement<void>{}}; }
    &&!requires { T{AnyBase<T>{}, AnyElement<Field>{}...}; };
  } else if constexpr (kEnd < sizeof(T) && !std::is_trivial_v<T>) {
    return sizeof(WithTail<T, sizeof(T) - kEnd>) > sizeof(T);
  } else {
    return false;
  }
}

template <class Descriptions>
struct Each;
template <template <class...> class List, class... Description>
struct Each<List<Description...>> {
  template <class T, class Visit>
  static constexpr void field([[maybe_unused]] T& object, [[maybe_unused]] Visit& visit) {
    (visit(std::string_view(Description::name), object.*Description::pointer), ...);
  }
  template <class E>
  static constexpr std::string_view name_of([[maybe_unused]] E value) {
    std::string_view name = "?";
    (void)((Description::value == value && (name = Description::name, true)) || ...);
    return name;
  }
};

ORDAIN_DEFINE_WARNING(EnumeratorUndescribed,
                      "an enumerator is missing from this enum's description, so it has no name in "
                      "reports and scenarios; list every enumerator");

// The compiler prints an enumerator by its name, and any other value as a number or character.
template <auto kValue>
constexpr bool is_enumerator() {
  std::string_view text = __PRETTY_FUNCTION__;
  text = text.substr(0, text.rfind(']'));
  const char first = text[text.find_last_of(" :)") + 1];
  return first != '\'' && first != '-' && (first < '0' || first > '9');
}

// Tries the first value from kFrom on that the description lacks. Only an enum with a fixed
// underlying type, as every scoped one has, can hold any value.
template <class E, int kFrom>
constexpr bool omits_enumerator() {
  using Described = boost::describe::describe_enumerators<E>;
  if constexpr (requires { E{std::underlying_type_t<E>{}}; }) {
    constexpr E kGap = [] {
      int value = kFrom;
      while (value < 255 && Each<Described>::name_of(static_cast<E>(value)) != "?") ++value;
      return static_cast<E>(value);
    }();
    return Each<Described>::name_of(kGap) == "?" && is_enumerator<kGap>();
  } else {
    return false;
  }
}

}  // namespace detail

// Whether the fields, laid out one by one, fill the object. A forgotten field that fits into
// padding gets a compiler warning instead, where it can be detected.
template <DescribedStruct T>
consteval bool describes_all() {
  constexpr size_t kEnd = detail::described_end<T>(FieldsOf<T>{});
  if constexpr (detail::aligned(kEnd == 0 ? 1 : kEnd, alignof(T)) != sizeof(T)) {
    return false;
  } else {
    if constexpr (detail::hides_field<T>(FieldsOf<T>{}))
      detail::warn<detail::FieldUndescribed, T>();
    return true;
  }
}

// Calls visit(name, member) for each field, in the order of the description.
template <DescribedStruct T, class Visit>
constexpr void for_each_field(T& object, Visit&& visit) {
  detail::Each<FieldsOf<T>>::field(object, visit);
}

// The enumerator's name, or "?" for a value outside of the description.
template <DescribedEnum E>
constexpr std::string_view enum_name(E value) {
  if constexpr (detail::omits_enumerator<E, 0>() || detail::omits_enumerator<E, 1>())
    detail::warn<detail::EnumeratorUndescribed, E>();
  return detail::Each<boost::describe::describe_enumerators<E>>::name_of(value);
}

// FNV-1a, for names only: stable identifiers of message and fact types in the digest.
constexpr uint64_t name_tag(std::string_view name) {
  uint64_t h = 0xCBF29CE484222325ULL;
  for (char c : name) h = (h ^ static_cast<unsigned char>(c)) * 0x100000001B3ULL;
  return h;
}

}  // namespace ordain
