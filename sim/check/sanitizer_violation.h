// A sanitizer's check counts as an assertion that the compiler has added. Unlike an exit, its
// failure shows a bug whatever the set-up and the faults are.
#pragma once

#include "sim/check/property.h"

namespace ordain {

// SIM_ASSERT violates no_exception instead.
inline bool is_sanitizer_report(const Violation& violation) {
  return violation.kind == ViolationKind::assertion && violation.property == "no_crash";
}

}  // namespace ordain
