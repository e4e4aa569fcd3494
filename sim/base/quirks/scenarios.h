// Old behaviours of the reading of scenarios and seed tokens; see sim/base/quirks.h.
#pragma once

#include "sim/base/rule_versions.h"

// NOLINTBEGIN(readability-identifier-naming): the names are spelled like enumerators
namespace ordain::quirk {

// The tables lack some of the engine's differences, so its seeds may now give other runs.
inline constexpr Quirk inexact_rules = ended_by("0.8");
// The default swarm adds no clients to a scenario with groups.
inline constexpr Quirk groups_without_clients = ended_by("0.11");
// The default swarm's clock faults ignore the scenario's own bound on drift.
inline constexpr Quirk default_drift_unbounded = ended_by("0.13");
// Any override turns off aimed faults, and the default swarm's ranges and time scales. A sample
// that lacks an override's node is sampled again.
inline constexpr Quirk overrides_limit_sampling = ended_by("0.11");
// `--nemesis process-kill` gives a C++ protocol power losses.
inline constexpr Quirk process_kills_lose_writes = ended_by("0.11");
// `test --nemesis` has its own runs, and its `kill` cuts the power, except in a cluster. After a
// kill, a Maelstrom program gets `topology` again, and none of the messages that came meanwhile.
inline constexpr Quirk kills_unlike_maelstrom = ended_by("0.15");
// In a group with a mutant, the invariants with `needs_simulator` are checked only on request, so
// they end no run.
inline constexpr Quirk mutants_hide_fact_checks = ended_by("0.15");
// A seed token's hash of its scenario depends on the order of keys and the spelling of values.
inline constexpr Quirk tokens_hash_spelling = ended_by("0.11");
// A story's keys "7", "007" and "k7" are the same, and its results call that key "k7".
inline constexpr Quirk keys_compared_as_numbers = ended_by("0.12");
// An expected "ok" is a status, even if a later entry writes it as a value.
inline constexpr Quirk status_hides_later_value = ended_by("0.12");
// A story's "where" compares the stored numbers, as that of "faults" does, and its "node" may be
// one that cannot report the fact.
inline constexpr Quirk untyped_conditions = ended_by("0.12");
// The default swarm crashes no client without a disk, and healing restarts every client.
inline constexpr Quirk clients_never_die = ended_by("0.15");
// A swarm's faults and sampled links may be better than --delay and --loss.
inline constexpr Quirk swarms_improve_links = ended_by("0.15");

}  // namespace ordain::quirk
// NOLINTEND(readability-identifier-naming)
