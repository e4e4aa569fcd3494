// "Eventually always": a state invariant that must come to hold after healing, and keep holding.
#pragma once

#include "sim/check/state_invariant.h"

namespace ordain {

class EventualInvariant : public PropertyOf<EventualInvariant> {
 public:
  // `holds_for` is 0 if the run chooses it.
  EventualInvariant(StateInvariant invariant, Duration holds_for)
      : invariant_(std::move(invariant)), holds_for_(holds_for) {}

  std::string_view name() const override { return invariant_.name(); }
  PropertyKind kind() const override { return PropertyKind::eventually; }
  std::vector<const FactType*> facts() const override { return {}; }
  void on_fact(const FactEvent& /*event*/, Report& /*report*/) override {}
  StateInvariant* as_state_invariant() override { return &invariant_; }
  EventualInvariant* as_eventual_invariant() override { return this; }
  void on_heal(const std::vector<NodeId>& /*core*/) override { healed_ = true; }
  std::string pending() const override { return reason_; }
  bool reached() const override { return reason_.empty(); }
  void finish(Report& report) override;

  // Takes the result of an evaluation after healing. `reason` is empty if the invariant holds.
  void note(std::string reason, uint64_t event, Time now);
  // Returns how long it must now hold to count as stable.
  Duration holding_time(Duration usual) const;
  // Adds to its violation how often it has stopped holding, and the step that last broke it.
  void explain(Violation& violation) const;

 protected:
  bool has_healed() const { return healed_; }

 private:
  StateInvariant invariant_;
  Duration holds_for_;
  bool healed_ = false;
  std::string reason_;
  std::optional<Time> holds_since_;
  uint64_t relapses_ = 0;
  Duration longest_hold_;      // of those that have ended
  uint64_t last_relapse_ = 0;  // the last event of the step that broke the invariant
};

}  // namespace ordain
