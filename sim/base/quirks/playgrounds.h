// Old behaviours of the bundled playgrounds; see sim/base/quirks.h.
#pragma once

#include "sim/base/rule_versions.h"

// NOLINTBEGIN(readability-identifier-naming): the names are spelled like enumerators
namespace ordain::quirk {

// Raft's playground has five servers, and no spare.
inline constexpr Quirk playground_without_spare = ended_by("0.12");

}  // namespace ordain::quirk
// NOLINTEND(readability-identifier-naming)
