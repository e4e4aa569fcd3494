// Checks declared invariants with `at_most` and `at_least`.
#pragma once

#include "sim/check/property.h"
#include "sim/program/declared_rule.h"

namespace ordain::hosting {

std::unique_ptr<Property> count_property(std::shared_ptr<const DeclaredRule> rule);

}  // namespace ordain::hosting
