// Refuses the overloads of `on` in a node or property that are never called, because their message
// or fact is missing from its list.
#pragma once

#include <type_traits>
#include <utility>

#include "sim/base/describe.h"

namespace ordain::detail {

template <class Error, class Owner, class Handled, class... Listed>
constexpr bool refuse_if_unlisted() {
  if constexpr (DescribedStruct<Handled>) {
    if constexpr (!(std::is_same_v<Listed, Handled> || ...)) {
      if constexpr (!(std::is_convertible_v<const Listed&, const Handled&> || ...)) {
        Error::template refuse<Owner, Handled>();
      }
    }
  }
  return false;
}

// Converts to nothing, but overload resolution tries each handler's parameter type on it.
template <class Error, class Owner, class... Listed>
struct HandlerProbe {
  template <class Handled,
            std::enable_if_t<
                refuse_if_unlisted<Error, Owner, std::remove_cv_t<Handled>, Listed...>(), int> = 0>
  operator const Handled&() const;  // NOLINT(google-explicit-constructor)
  template <class Handled,
            std::enable_if_t<
                refuse_if_unlisted<Error, Owner, std::remove_cv_t<Handled>, Listed...>(), int> = 0>
  operator Handled() const;  // NOLINT(google-explicit-constructor)
};

// Deduction fails for an overload set with a template, whose body must not see the probe.
template <class Handled, class Result, class Owner, class Second, class Third>
void select_plain_handler(Result (Owner::*)(const Handled&, Second, Third));

// Instantiates Error::refuse for each `on(const X&, Second, Third)` whose X is not listed, unless
// `on` is a template.
template <class Error, class Owner, class Second, class Third, class First, class... Rest>
constexpr void check_handlers() {
  if constexpr (requires { detail::select_plain_handler<First>(&Owner::on); }) {
    using Probe = HandlerProbe<Error, Owner, First, Rest...>;
    static_assert(!requires(Owner & owner, Second second, Third third) {
      owner.on(Probe{}, second, third);
    } || true);
  }
}

}  // namespace ordain::detail
