// A liveness property of programs that follows the clock, and has a say in when the faults end.
#pragma once

#include "sim/check/property.h"

namespace ordain {

class TimedProperty : public Property {
 public:
  // The last enumerator that any property returns applies.
  enum class Healing : uint8_t { as_planned, now, not_early };

  PropertyKind kind() const final { return PropertyKind::eventually; }
  // Called after each step, and at the end of each phase. `event` is the trace's last one.
  virtual void on_time(Time /*now*/, uint64_t /*event*/, Report& /*report*/) {}
  virtual Healing healing() const = 0;
};

}  // namespace ordain
