// Checks declared invariants with `eventually`.
#pragma once

#include "sim/check/property.h"
#include "sim/program/declared_rule.h"

namespace ordain::hosting {

std::unique_ptr<Property> obligation_property(std::shared_ptr<const DeclaredRule> rule);

}  // namespace ordain::hosting
