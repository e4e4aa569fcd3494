// The key of a fault rule in Evidence::faults.
#pragma once

#include <string>

#include "sim/fault/fault_spec.h"

namespace ordain {

// Returns "/faults/2 (crash)".
inline std::string fault_rule_label(bool of_swarm, size_t place, const FaultRule& rule) {
  return (of_swarm ? "/swarm/faults/" : "/faults/") + std::to_string(place) + " (" +
         std::string(rule.action.text().name) + ")";
}

}  // namespace ordain
