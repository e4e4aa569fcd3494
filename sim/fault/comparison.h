// Evaluates the comparisons in conditions on facts and messages.
#pragma once

#include <array>

#include "sim/fault/fault_spec.h"

namespace ordain {

// By Comparison.
inline constexpr std::array<const char*, 6> kComparisonSigns{"=", "!=", "<", "<=", ">", ">="};

inline std::optional<Comparison> comparison_named(std::string_view sign) {
  for (size_t i = 0; i < kComparisonSigns.size(); ++i) {
    if (sign == kComparisonSigns[i]) return static_cast<Comparison>(i);
  }
  return std::nullopt;
}

inline bool holds(uint64_t value, Comparison comparison, uint64_t bound) {
  switch (comparison) {
    case Comparison::equal:
      return value == bound;
    case Comparison::not_equal:
      return value != bound;
    case Comparison::less:
      return value < bound;
    case Comparison::less_equal:
      return value <= bound;
    case Comparison::greater:
      return value > bound;
    case Comparison::greater_equal:
      return value >= bound;
  }
  return false;
}

}  // namespace ordain
