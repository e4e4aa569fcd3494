// The rules that wait for a handler's step, and the observer of all steps.
#pragma once

#include <algorithm>

#include "sim/fault/fault_engine.h"
#include "sim/world/handler_step.h"

namespace ordain::detail {

class StepTriggers {
 public:
  bool watches_steps() const { return watches_steps_; }
  StepObserver* observer() const { return slot_.observer; }
  void set_observer(StepObserver* observer) {
    slot_.observer = observer;
    watches_steps_ = observer != nullptr || !places_.empty();
  }

  // Rules fire in the order of their ids, so it does not matter when one was added.
  void add(const std::vector<FaultRule>& rules, uint32_t place) {
    const auto is_later = [&](uint32_t other) { return rules[other].id > rules[place].id; };
    places_.insert(std::find_if(places_.begin(), places_.end(), is_later), place);
    watches_steps_ = true;
  }

  // Calls `on_match(place)` for each rule whose trigger matches the step.
  template <class OnMatch>
  void match(const FaultEngine& rules, const HandlerStep& step, uint16_t group, OnMatch on_match) {
    if (places_.empty()) return;
    const std::string_view name = step.name();
    for (const uint32_t place : places_) {
      const Trigger& trigger = rules.rules()[place].trigger;
      const FactPattern& where = trigger.fact;
      if (trigger.step != name || (where.node.valid() && where.node != step.node)) continue;
      if (where.group != kAnyGroup && where.group != group) continue;
      if (!trigger.after_writes || step.writes() > *trigger.after_writes) on_match(place);
    }
    std::erase_if(places_, [&](uint32_t place) { return rules.is_spent(place); });
  }

 private:
  bool watches_steps_ = false;
  StepObserverSlot slot_;
  std::vector<uint32_t> places_;  // of the rules that can still fire
};

}  // namespace ordain::detail
