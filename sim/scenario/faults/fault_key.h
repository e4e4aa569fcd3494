// The kind of a fault rule that is still JSON.
#pragma once

#include "sim/fault/fault_table.h"
#include "sim/scenario/value.h"

namespace ordain {

// Requires the standard form. Returns null if no key of the rule names a fault.
inline const FaultRow* fault_row_in(const Value& rule) {
  for (const Key& key : rule.keys) {
    if (const FaultRow* row = find_fault_row(key.name)) return row;
  }
  return nullptr;
}

}  // namespace ordain
