// Old behaviours of campaigns; see sim/base/quirks.h.
#pragma once

#include "sim/base/rule_versions.h"

// NOLINTBEGIN(readability-identifier-naming): the names are spelled like enumerators
namespace ordain::quirk {

// Clients that do not follow a slower time scale stay active throughout its long runs. Only a seed
// token depends on this, because a repro holds its expanded swarm.
inline constexpr Quirk unpaced_clients = ended_by("0.12");
// A livelock is no storm, and a run that exceeds its CPU time ends only its own swarm.
inline constexpr Quirk unrecognised_livelocks = ended_by("0.14");

}  // namespace ordain::quirk
// NOLINTEND(readability-identifier-naming)
