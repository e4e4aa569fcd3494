// Errors about members of a property that look like one of its hooks (property.h) but are never
// called.
#pragma once

#include <type_traits>

#include "sim/check/property.h"
#include "sim/core/unlisted_handlers.h"

namespace ordain::detail {

struct FactUnlisted {
  template <class P, class F>
  static constexpr void refuse() {
    static_assert(kIsCorrect<P, F>,
                  "the handler on(const Fact&, const FactEvent&, Report&) is never called: add "
                  "this fact type to the property's Hears<...>, or rename the function if the "
                  "property calls it");
  }
};

// Whether a member function has the name of a hook without overriding it.
template <class Member, class Hook>
inline constexpr bool kHidesHook = false;
template <class Function, class Owner, class Hook>
inline constexpr bool kHidesHook<Function Owner::*, Hook Property::*> =
    std::is_function_v<Function> && !std::is_convertible_v<Function Owner::*, Hook Owner::*>;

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

#define ORDAIN_CHECK_HOOK(name, signature)                                               \
  static_assert(                                                                         \
      !requires { requires kHidesHook<decltype(&P::name), decltype(&Property::name)>; }, \
      #name " is never called: make it " signature ", or rename it")

// Checks the property P, which subscribes to these facts.
template <class P, class... Facts>
constexpr void check_property_hooks() {
  ORDAIN_CHECK_HOOK(wants_operations, "bool wants_operations() const");
  ORDAIN_CHECK_HOOK(on_operation, "void on_operation(const OpRecord&, Report&)");
  ORDAIN_CHECK_HOOK(on_lifecycle,
                    "void on_lifecycle(NodeId, Lifecycle, const FactEvent&, Report&)");
  ORDAIN_CHECK_HOOK(on_heal, "void on_heal(const std::vector<NodeId>&)");
  ORDAIN_CHECK_HOOK(core_suffices, "bool core_suffices(const std::vector<NodeId>&) const");
  ORDAIN_CHECK_HOOK(pending, "std::string pending() const");
  ORDAIN_CHECK_HOOK(reached, "bool reached() const");
  ORDAIN_CHECK_HOOK(finish, "void finish(Report&)");
  static_assert(!IgnoresItsOperations<P>,
                "on_operation is never called: add "
                "bool wants_operations() const override { return true; }");
  if constexpr (sizeof...(Facts) > 0) {
    check_handlers<FactUnlisted, P, const FactEvent&, Report&, Facts...>();
  }
}

#undef ORDAIN_CHECK_HOOK

}  // namespace ordain::detail
