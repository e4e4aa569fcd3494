// One description of a type, used for everything: hash, digest, JSON, diff, equality of copies.
//
// A struct lists its fields once, with Boost.Describe, and an enum its enumerators:
//
//   struct Vote { TxnId txn; bool yes; BOOST_DESCRIBE_CLASS(Vote, (), (txn, yes), (), ()) };
//
// (or BOOST_DESCRIBE_STRUCT outside of the class). Encoding, JSON and diff are then written over
// `for_each_field`. A field that is forgotten would be forgotten everywhere, so it does not
// compile: what is encoded has no member beside its described fields (`describes_all`).
#pragma once

#include <array>
#include <boost/describe/class.hpp>
#include <boost/describe/enum.hpp>
#include <boost/describe/enumerators.hpp>
#include <boost/describe/members.hpp>
#include <boost/mp11/algorithm.hpp>
#include <cstdint>
#include <string_view>
#include <type_traits>
#include <utility>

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

// For a static_assert that must fail only when it is instantiated, and name these types.
template <class...>
inline constexpr bool kIsCorrect = false;

template <size_t kCount>
using MemberCount = std::integral_constant<size_t, kCount>;

// A structured binding is the only way to count the members of a class with a constructor. A wrong
// count is always the compiler's own error, so the line that it quotes has to give the advice. In a
// system header, GCC quotes the outermost macro. There is an overload for each possible count.
// clang-format off
#define ORDAIN_COUNT(count, ...)                                                                   \
  template <class T>                                                                               \
  constexpr bool description_lists_every_member(const T* object, MemberCount<(count)>) {           \
    if (object == nullptr) return true;                                                            \
    [[maybe_unused]] const auto&                                                                   \
    [__VA_ARGS__] = *object; /* describe every member; use no private ones, and none of a base */  \
    return true;                                                                                   \
  }
#define ORDAIN_EIGHT(x) x##1, x##2, x##3, x##4, x##5, x##6, x##7, x##8
#define ORDAIN_COUNTS(count, ...)                                                                  \
  ORDAIN_COUNT((count) + 1, __VA_ARGS__)                                                           \
  ORDAIN_COUNT((count) + 2, __VA_ARGS__, b)                                                        \
  ORDAIN_COUNT((count) + 3, __VA_ARGS__, b, c)                                                     \
  ORDAIN_COUNT((count) + 4, __VA_ARGS__, b, c, d)                                                  \
  ORDAIN_COUNT((count) + 5, __VA_ARGS__, b, c, d, e)                                               \
  ORDAIN_COUNT((count) + 6, __VA_ARGS__, b, c, d, e, f)                                            \
  ORDAIN_COUNT((count) + 7, __VA_ARGS__, b, c, d, e, f, g)                                         \
  ORDAIN_COUNT((count) + 8, __VA_ARGS__, b, c, d, e, f, g, h)
#define ORDAIN_SIXTEEN(x) ORDAIN_EIGHT(x##1), ORDAIN_EIGHT(x##2)
#define ORDAIN_ALL_COUNTS()                                                                        \
  ORDAIN_COUNTS(0, a)                                                                              \
  ORDAIN_COUNTS(8, a, ORDAIN_EIGHT(i))                                                             \
  ORDAIN_COUNTS(16, a, ORDAIN_SIXTEEN(j))                                                          \
  ORDAIN_COUNTS(24, a, ORDAIN_SIXTEEN(j), ORDAIN_EIGHT(i))                                         \
  ORDAIN_COUNTS(32, a, ORDAIN_SIXTEEN(j), ORDAIN_SIXTEEN(k))                                       \
  ORDAIN_COUNTS(40, a, ORDAIN_SIXTEEN(j), ORDAIN_SIXTEEN(k), ORDAIN_EIGHT(i))                      \
  ORDAIN_COUNTS(48, a, ORDAIN_SIXTEEN(j), ORDAIN_SIXTEEN(k), ORDAIN_SIXTEEN(l))                    \
  ORDAIN_COUNTS(56, a, ORDAIN_SIXTEEN(j), ORDAIN_SIXTEEN(k), ORDAIN_SIXTEEN(l), ORDAIN_EIGHT(i))
ORDAIN_ALL_COUNTS()  // describe every member; use no private ones, and none of a base class
// clang-format on
#undef ORDAIN_ALL_COUNTS
#undef ORDAIN_COUNT
#undef ORDAIN_COUNTS
#undef ORDAIN_EIGHT
#undef ORDAIN_SIXTEEN

template <size_t kCount>
constexpr bool are_distinct(const std::array<std::string_view, kCount>& names) {
  for (size_t i = 0; i < kCount; ++i) {
    for (size_t j = 0; j < i; ++j) {
      if (names[i] == names[j]) return false;
    }
  }
  return true;
}

// Does not compile unless the fields, in any order, are all the members of T after its first
// kStart bytes. It always returns true, so that a static_assert can ask for it.
template <class T, size_t kStart = 0, template <class...> class List, class... Field>
constexpr bool require_every_member(List<Field...>) {
  static_assert(are_distinct<sizeof...(Field)>({Field::name...}),
                "this type's description lists a field twice");
  if constexpr (std::is_empty_v<T> || (sizeof(FieldType<T, Field>) + ... + kStart) == sizeof(T)) {
    return true;
  } else if constexpr (sizeof...(Field) == 0) {
    static_assert(kIsCorrect<T>, "this type's description is empty: list every field");
    return true;
  } else {
    return description_lists_every_member<T>(nullptr, MemberCount<sizeof...(Field)>{});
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

// Whether the fields, laid out one by one, fill the object. If they do, a forgotten field that
// fits into their padding does not compile.
template <DescribedStruct T>
consteval bool describes_all() {
  constexpr size_t kEnd = detail::described_end<T>(FieldsOf<T>{});
  if constexpr (detail::aligned(kEnd == 0 ? 1 : kEnd, alignof(T)) != sizeof(T)) {
    return false;
  } else {
    return detail::require_every_member<T>(FieldsOf<T>{});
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
  static_assert(!detail::omits_enumerator<E, 0>() && !detail::omits_enumerator<E, 1>(),
                "an enumerator is missing from this enum's description, so it has no name in "
                "reports and scenarios: list every enumerator, even one that only counts them");
  return detail::Each<boost::describe::describe_enumerators<E>>::name_of(value);
}

// FNV-1a, for names only: stable identifiers of message and fact types in the digest.
constexpr uint64_t name_tag(std::string_view name) {
  uint64_t h = 0xCBF29CE484222325ULL;
  for (char c : name) h = (h ^ static_cast<unsigned char>(c)) * 0x100000001B3ULL;
  return h;
}

}  // namespace ordain
