// Old behaviours of stories; see sim/base/quirks.h.
#pragma once

#include "sim/base/rule_versions.h"

// NOLINTBEGIN(readability-identifier-naming): the names are spelled like enumerators
namespace ordain::quirk {

// Every pattern counts from the latest action or fault without "when", and a name matches nothing
// until its entry has a server.
inline constexpr Quirk patterns_count_from_cause = ended_by("0.12");
// An entry may miss some of its targets, and polls while it waits. A name stands for one server,
// and an action outlives the crash of its performer.
inline constexpr Quirk entries_act_in_part = ended_by("0.12");
// Under a swarm, a wrong value is a violation, and any other unmet expectation is undecided.
// Every seed has the swarm, and background clients excuse nothing.
inline constexpr Quirk expectations_judge_swarms = ended_by("0.12");
// A fact matches only the roles that its reporter has after it.
inline constexpr Quirk facts_match_new_role_only = ended_by("0.13");
// Two patterns are equal only if they are written the same, apart from the order of keys and nodes.
inline constexpr Quirk spellings_make_patterns_differ = ended_by("0.13");
// In a message's lists, maps and payloads, "where" takes each value literally and as a whole.
inline constexpr Quirk where_compares_whole_values = ended_by("0.13");
// A drawn story may repeat each value of an action but its last, unless it `needs_new_value`.
inline constexpr Quirk drawn_writes_repeat = ended_by("0.15");

}  // namespace ordain::quirk
// NOLINTEND(readability-identifier-naming)
