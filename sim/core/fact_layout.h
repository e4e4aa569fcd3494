// Finds how many words a type takes in a fact, and refuses one that would lose a member there.
#pragma once

#include <cstdint>
#include <type_traits>

#include "sim/base/describe.h"
#include "sim/base/node_bits.h"

namespace ordain::detail {

// Initializers for an aggregate's elements: any element, or only a base class of T.
template <class>
struct AnyElement {
  template <class Element>
  operator Element() const {  // NOLINT(google-explicit-constructor)
    __builtin_unreachable();
  }
};
template <class T>
struct AnyBase {
  template <class Base>
  // NOLINTNEXTLINE(google-explicit-constructor)
  requires(std::is_base_of_v<Base, T> && !std::is_same_v<Base, T>) operator Base() const {
    __builtin_unreachable();
  }
};
template <class T>
struct AnyBaseWithMembers {
  template <class Base>
  requires(std::is_base_of_v<Base, T> && !std::is_same_v<Base, T> && !std::is_empty_v<Base>)
  operator Base() const {  // NOLINT(google-explicit-constructor)
    __builtin_unreachable();
  }
};

template <class T, class Member, class Owner>
constexpr bool is_inherited(Member Owner::* /*member*/) {
  return !std::is_same_v<T, Owner>;
}

template <class T, class... Initializer>
concept TakesInitializers = requires {
  T{Initializer{}...};
};

// Returns whether T certainly has a member that its description lacks. Unlike describes_all(), this
// accepts the members in any order, because a fact is copied member by member.
template <class T, template <class...> class List, class... Field>
constexpr bool omits_member(List<Field...>) {
  constexpr size_t kMostBytes = (aligned(sizeof(FieldType<T, Field>), alignof(T)) + ... + 0);
  if constexpr (std::is_empty_v<T> || std::is_polymorphic_v<T>) {
    return false;
  } else if constexpr (sizeof(T) > kMostBytes || !std::is_aggregate_v<T>) {
    return sizeof(T) > kMostBytes;  // a smaller size cannot tell an omission from another order
  } else if constexpr (requires { T{AnyBaseWithMembers<T>{}}; }) {
    return !(is_inherited<T>(Field::pointer) || ...);
  } else {
    return TakesInitializers<T, AnyElement<Field>..., AnyElement<void>> &&
           !TakesInitializers<T, AnyBase<T>, AnyElement<Field>...>;
  }
}

template <class T>
concept HasOneMember = (std::is_aggregate_v<T> && !TakesInitializers<T, AnyBase<T>> &&
                        !TakesInitializers<T, AnyElement<T>, AnyElement<T>>) ||
                       (kFieldCount<T> == 1 && !omits_member<T>(FieldsOf<T>{}));

// A bit-field may share its bytes with another one. It has no sizeof, so it fails the comparison.
template <class T>
concept HasOnlyNs = (sizeof(T) == sizeof(T::ns)) || HasOneMember<T>;
template <class T>
concept HasOnlyValue = (sizeof(T) == sizeof(T::value)) || HasOneMember<T>;

// These structs wrap one number, as times and identifiers do, and are one field.
template <class T>
concept WrapsNs = requires(T& wrapper) {
  wrapper.ns = static_cast<decltype(wrapper.ns)>(static_cast<uint64_t>(wrapper.ns));
  requires HasOnlyNs<T>;
};
template <class T>
concept WrapsValue = requires(T& wrapper) {
  wrapper.value = static_cast<decltype(wrapper.value)>(static_cast<uint64_t>(wrapper.value));
  requires HasOnlyValue<T>;
};

template <class T>
concept NamesParts = requires {
  T::kFactParts;
};
template <class T>
concept HasParts = NamesParts<T> ||(DescribedStruct<T> && !std::is_same_v<T, NodeBits> &&
                                    !WrapsNs<T> && !WrapsValue<T> && !std::is_empty_v<T>);

template <class T>
inline constexpr size_t kWordsOf = 1;

template <class T, template <class...> class List, class... Field>
constexpr size_t count_words(List<Field...> fields) {
  static_assert(!omits_member<T>(decltype(fields){}),
                "a member is missing from the description of this fact, or of a struct inside it, "
                "so no property would receive it: list every member, and use no base class");
  if constexpr (!std::is_aggregate_v<T> && !omits_member<T>(decltype(fields){}))
    static_assert(require_every_member<T>(decltype(fields){}));
  return (kWordsOf<FieldType<T, Field>> + ... + 0);
}

template <HasParts T>
inline constexpr size_t kWordsOf<T> = count_words<T>(FieldsOf<T>{});

}  // namespace ordain::detail
