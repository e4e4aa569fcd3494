// Tells the scenario layer about a protocol's properties, from its table of them.
#pragma once

#include <string>
#include <vector>

#include "sim/check/hears.h"
#include "sim/scenario/protocol.h"

namespace ordain {

// `setting_of` makes from a plan what the properties are made from.
template <class Setting>
void add_properties(const std::vector<PropertyRow<Setting>>& rows,
                    Setting (*setting_of)(const ClusterPlan&), std::vector<PropertyEntry>& to) {
  for (const PropertyRow<Setting>& row : rows) {
    to.push_back(
        {std::string(row.text.name), std::string(row.text.about), row.text.kind,
         [make = row.make, setting_of](const ClusterPlan& plan) { return make(setting_of(plan)); },
         row.text.needs_simulator, false, row.advises_healing});
  }
}

}  // namespace ordain
