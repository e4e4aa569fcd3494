// Stands in for a property that is switched off, but knows which servers healing must keep. Without
// its advice, the liveness properties that are on would fail for a correct protocol.
#pragma once

#include "sim/check/property.h"

namespace ordain {

// It is a goal that is always reached, so it decides no verdict and the model checker skips it.
class HealingAdviser final : public PropertyOf<HealingAdviser> {
 public:
  explicit HealingAdviser(std::unique_ptr<Property> inner) : inner_(std::move(inner)) {}
  HealingAdviser(const HealingAdviser& other) : PropertyOf(other), inner_(other.inner_->clone()) {}

  std::string_view name() const override { return "healing_adviser"; }
  PropertyKind kind() const override { return PropertyKind::eventually; }
  std::vector<const FactType*> facts() const override { return inner_->facts(); }
  bool wants_operations() const override { return inner_->wants_operations(); }
  void on_fact(const FactEvent& event, Report& /*report*/) override {
    inner_->on_fact(event, ignored_);
  }
  void on_operation(const OpRecord& record, Report& /*report*/) override {
    inner_->on_operation(record, ignored_);
  }
  void on_lifecycle(NodeId node, Lifecycle what, const FactEvent& at, Report& /*report*/) override {
    inner_->on_lifecycle(node, what, at, ignored_);
  }
  void on_heal(const std::vector<NodeId>& core) override { inner_->on_heal(core); }
  bool core_suffices(const std::vector<NodeId>& core) const override {
    return inner_->core_suffices(core);
  }
  // Names work that is still advancing, such as a long job. The cluster need not be idle yet.
  std::string progress(Time now) const override {
    return inner_->reached() ? "" : inner_->progress(now);
  }

 private:
  std::unique_ptr<Property> inner_;
  Report ignored_;
};

// Returns whether the property can fail a run after healing.
inline bool is_liveness_property(const Property& property) {
  return property.kind() == PropertyKind::eventually &&
         dynamic_cast<const HealingAdviser*>(&property) == nullptr;
}

}  // namespace ordain
