// A property that is written for one register, held for each key of a store by itself: there is a
// ledger for each, which hears the facts of its key alone. A violation names the key.
#pragma once

#include <map>
#include <string>

#include "sim/check/hears.h"

namespace ordain {

// Requires that the first field of each fact that P hears is `key`, and that P judges by facts
// alone.
template <class P>
class PerKey : public PropertyOf<PerKey<P>> {
 public:
  static constexpr PropertyText kText = P::kText;
  static_assert(kText.kind == PropertyKind::always, "only an invariant is held key by key");

  template <class... Setting>
  requires std::is_constructible_v<P, const Setting&...>
  explicit PerKey(const Setting&... setting) : untold_(setting...) {
    for (const FactType* type : untold_.facts()) SIM_ASSERT(type->field_names[0] == "key");
  }

  std::string_view name() const override { return kText.name; }
  std::vector<const FactType*> facts() const override { return untold_.facts(); }
  void on_fact(const FactEvent& event, Report& report) override {
    const uint64_t key = event.fact.words[0];
    const size_t before = report.violations().size();
    of_key_.try_emplace(key, untold_).first->second.on_fact(event, report);
    if (report.violations().size() > before) report.locate("k" + std::to_string(key));
  }

 private:
  P untold_;
  std::map<uint64_t, P> of_key_;
};

}  // namespace ordain
