// Warnings about members of a property that look like one of its hooks (property.h) but are never
// called.
#pragma once

#include <type_traits>

#include "sim/base/compiler_warning.h"
#include "sim/check/property.h"
#include "sim/core/unlisted_handlers.h"

namespace ordain::detail {

ORDAIN_DEFINE_WARNING(FactUnlisted,
                      "the handler on(const Fact&, const FactEvent&, Report&) is never called; "
                      "add this fact type to the property's Hears<...>");
ORDAIN_DEFINE_WARNING(OperationsUnwanted,
                      "on_operation is never called; add "
                      "bool wants_operations() const override { return true; }");

// Whether a member function has the name of a hook without overriding it.
template <class Member, class Hook>
inline constexpr bool kHidesHook = false;
template <class Function, class Owner, class Hook>
inline constexpr bool kHidesHook<Function Owner::*, Hook Property::*> =
    std::is_function_v<Function> && !std::is_convertible_v<Function Owner::*, Hook Owner::*>;

// Defines the warning for a hook, and check_NAME<P>(), which emits it.
#define ORDAIN_PROPERTY_HOOK(name, signature)                                           \
  ORDAIN_DEFINE_WARNING(Ignored_##name, #name " is never called; expected " signature); \
  template <class P>                                                                    \
  constexpr void check_##name() {                                                       \
    if constexpr (requires {                                                            \
                    requires kHidesHook<decltype(&P::name), decltype(&Property::name)>; \
                  }) {                                                                  \
      warn<Ignored_##name, P>();                                                        \
    }                                                                                   \
  }
ORDAIN_PROPERTY_HOOK(wants_operations, "bool wants_operations() const")
ORDAIN_PROPERTY_HOOK(on_operation, "void on_operation(const OpRecord&, Report&)")
ORDAIN_PROPERTY_HOOK(on_lifecycle,
                     "void on_lifecycle(NodeId, Lifecycle, const FactEvent&, Report&)")
ORDAIN_PROPERTY_HOOK(on_heal, "void on_heal(const std::vector<NodeId>&)")
ORDAIN_PROPERTY_HOOK(core_suffices, "bool core_suffices(const std::vector<NodeId>&) const")
ORDAIN_PROPERTY_HOOK(pending, "std::string pending() const")
ORDAIN_PROPERTY_HOOK(reached, "bool reached() const")
ORDAIN_PROPERTY_HOOK(finish, "void finish(Report&)")
#undef ORDAIN_PROPERTY_HOOK

template <class P>
concept IgnoresItsOperations =
    std::is_same_v<decltype(&P::wants_operations), decltype(&Property::wants_operations)> &&
    !std::is_same_v<decltype(&P::on_operation), decltype(&Property::on_operation)> &&
    requires {
  &P::on_operation;
};

template <class P>
concept AdvisesHealing =
    !std::is_same_v<decltype(&P::core_suffices), decltype(&Property::core_suffices)>;

// Emits every warning that applies to the property P, which subscribes to these facts.
template <class P, class... Facts>
constexpr void check_property_hooks() {
  check_wants_operations<P>();
  check_on_operation<P>();
  check_on_lifecycle<P>();
  check_on_heal<P>();
  check_core_suffices<P>();
  check_pending<P>();
  check_reached<P>();
  check_finish<P>();
  if constexpr (IgnoresItsOperations<P>) warn<OperationsUnwanted, P>();
  if constexpr (sizeof...(Facts) > 0) {
    check_handlers<FactUnlisted, P, const FactEvent&, Report&, Facts...>();
  }
}

}  // namespace ordain::detail
