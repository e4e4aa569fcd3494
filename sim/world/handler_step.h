// A step: one call of a node's handler, seen before its effects are applied.
#pragma once

#include <string_view>

#include "sim/core/node_table.h"

namespace ordain {

class World;

struct HandlerStep {
  enum class Cause : uint8_t { message, timer, start, restart };

  Cause cause = Cause::start;
  uint8_t timer = 0;
  NodeId node;
  const Payload* message = nullptr;
  const NodeTable* table = nullptr;
  const EffectList* effects = nullptr;

  // Returns the name of the message's type or of the timer, or "start" or "restart".
  std::string_view name() const;
  // Counts the puts, appends and truncations, without unforced ones that no other write follows.
  uint32_t writes() const;
};

namespace detail {
// The calls for a story's action and for the liveness phase are no steps.
class OtherCallObserver {
 public:
  virtual ~OtherCallObserver() = default;
  virtual void on_other_call(const EffectList& /*effects*/) {}
};
}  // namespace detail

class StepObserver : public detail::OtherCallObserver {
 public:
  ~StepObserver() override = default;
  // A rule that it adds with World::add_step_rule() can already match this step.
  virtual void on_step(World& world, const HandlerStep& step) = 0;
};

// A copy of a world has another future, which the observer must not see.
struct StepObserverSlot {
  StepObserverSlot() = default;
  StepObserverSlot(const StepObserverSlot& /*other*/) noexcept {}
  StepObserverSlot& operator=(const StepObserverSlot& other) noexcept {
    if (this != &other) observer = nullptr;
    return *this;
  }
  ~StepObserverSlot() = default;

  StepObserver* observer = nullptr;
};

}  // namespace ordain
