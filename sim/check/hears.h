// A property with a handler for each fact that it hears, as nodes have one for each message:
//
//   struct VoteOnce : Hears<VoteOnce, Voted> {
//     static constexpr PropertyText kText{
//         "vote_once", "a server votes for one candidate in a term, crashes or not (5.2)"};
//     void on(const Voted& vote, const FactEvent& at, Report& report);
//     ByNode<std::map<uint64_t, NodeId>> voted_for;  // by term
//     BOOST_DESCRIBE_CLASS(VoteOnce, (), (voted_for), (), ())
//   };
//
// What it subscribes to, its name, its copy and its encoding follow from that. The description
// lists all of the ledger that decides what it will judge; a property without one cannot be
// encoded, unless it remembers nothing.
#pragma once

#include <memory>
#include <type_traits>
#include <vector>

#include "sim/base/make_as.h"
#include "sim/check/property.h"
#include "sim/check/property_hooks.h"

namespace ordain {

// What there is to say of a property, once for its code, the command line and the documents.
struct PropertyText {
  std::string_view name;
  std::string_view about;
  PropertyKind kind = PropertyKind::always;
  bool needs_simulator = false;  // see PropertyEntry
};

template <class P, class... Facts>
class Hears : public PropertyOf<P> {
 public:
  std::string_view name() const override { return P::kText.name; }
  PropertyKind kind() const override { return P::kText.kind; }
  std::vector<const FactType*> facts() const override {
    static_assert((detail::check_property_hooks<P, Facts...>(), true));
    return {&kFactType<Facts>...};
  }
  void on_fact(const FactEvent& event, Report& report) override {
    (void)(hear<Facts>(event, report) || ...);
  }
  bool encode(Encoder& out) const override {
    const P& self = static_cast<const P&>(*this);
    if constexpr (DescribedStruct<P>) {
      for_each_field(self,
                     [&](std::string_view, const auto& field) { ordain::encode(out, field); });
      return true;
    }
    return sizeof(P) == sizeof(Property);  // it remembers nothing
  }

 private:
  template <class F>
  bool hear(const FactEvent& event, Report& report) {
    if (!event.fact.is<F>()) return false;
    static_cast<P&>(*this).on(event.fact.as<F>(), event, report);
    return true;
  }
};

namespace detail {

// Accepts only a member function that a property has not overridden.
template <class Function, class P, class... Facts>
void member_of_hears(Function Hears<P, Facts...>::*);

// The model checker leaves out such a property, so nothing reads its description.
template <class P>
concept IsDeclaredEventual = requires {
  member_of_hears(&P::kind);
  requires P::kText.kind == PropertyKind::eventually;
};

// The checks of add_property(). The bundled properties leave their settings undescribed.
template <class P>
constexpr void check_added_property() {
  if constexpr (DescribedStruct<P> && !IsDeclaredEventual<P> &&
                requires { member_of_hears(&P::encode); }) {
    constexpr size_t kEnd = described_end<P>(FieldsOf<P>{}, sizeof(Property));
    constexpr bool kIsFilled = aligned(kEnd, alignof(P)) == sizeof(P);
    static_assert(kIsFilled,
                  "a member is missing from this property's description, so the model checker "
                  "could miss its violations: list every member as a public one, in the order of "
                  "declaration, or override encode()");
    if constexpr (kIsFilled)
      static_assert(require_every_member<P, sizeof(Property)>(FieldsOf<P>{}));
  }
  if constexpr (requires {
                  member_of_hears(&P::kind);
                  &P::pending;
                  typename std::integral_constant<PropertyKind, P::kText.kind>;
                }) {
    using Pending = decltype(&P::pending);
    constexpr bool kHasPending = std::is_member_function_pointer_v<Pending> &&
                                 !std::is_same_v<Pending, decltype(&Property::pending)>;
    constexpr bool kIsLiveness = P::kText.kind == PropertyKind::eventually;
    static_assert(kIsLiveness || !kHasPending,
                  "pending() is never called: give kText the kind PropertyKind::eventually, or "
                  "rename the function");
    static_assert(kHasPending || !kIsLiveness,
                  "this liveness property would always hold: add std::string pending() const, or "
                  "give kText another kind");
  }
}

}  // namespace detail

// A row of a protocol's table of properties. They are made from a Setting, the protocol's own: what
// they need to know of the cluster.
template <class Setting>
struct PropertyRow {
  PropertyText text;
  std::unique_ptr<Property> (*make)(const Setting& setting);
  bool advises_healing = false;  // see PropertyEntry
};

// The rows of these properties, in their order.
template <class Setting, class... P>
std::vector<PropertyRow<Setting>> property_rows() {
  return {{P::kText,
           [](const Setting& setting) -> std::unique_ptr<Property> {
             if constexpr (std::is_constructible_v<P, const Setting&>) {
               return detail::make_as<Property, P>(setting);
             } else {
               return detail::make_as<Property, P>();
             }
           },
           detail::AdvisesHealing<P>}...};
}

}  // namespace ordain
