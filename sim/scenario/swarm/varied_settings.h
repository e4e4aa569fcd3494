// The values that the default swarm may give the settings that a table marks with varies().
#pragma once

#include <string>
#include <vector>

#include "sim/scenario/field_table.h"

namespace ordain::default_swarm {

struct VariedSetting {
  std::string pointer;        // below the table's object
  std::vector<Value> values;  // without the scenario's own; some may be invalid
  bool is_time = false;
};

// `written` is the scenario's object for the table, or null. A number or duration varies around its
// value there, unless an option has set it. Any other setting varies only if it is absent.
std::vector<VariedSetting> varied_settings(const AnyTable& table, const Value* written);

// Returns whether the value comes from an option such as --set.
inline bool is_by_option(const Value& value) {
  return value.place.line == 0 && value.place.column != 0;
}

}  // namespace ordain::default_swarm
