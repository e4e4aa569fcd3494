// Old behaviours of the host of a program; see sim/base/quirks.h.
#pragma once

#include "sim/base/rule_versions.h"

// NOLINTBEGIN(readability-identifier-naming): the names are spelled like enumerators
namespace ordain::quirk {

// An fsync does not park its thread; the node's later messages and facts wait for the disk.
inline constexpr Quirk sync_returns_at_once = ended_by("0.8");
// A Maelstrom node's files are stored as one record, at each sync.
inline constexpr Quirk only_synced_files_survive = ended_by("0.8");
// A power loss chooses the lost sectors of unsynced writes independently.
inline constexpr Quirk independent_tears = ended_by("0.8");
// Programs have no failing system calls, file damage or allowed exits; a write error stops the
// node.
inline constexpr Quirk no_program_machine = ended_by("0.8");
// Uptime, modification times and lingering ports do not survive a kill.
inline constexpr Quirk kill_resets_kernel = ended_by("0.8");
// The seed of every restarted program depends on the time.
inline constexpr Quirk restart_seeds_by_time = ended_by("0.8");
// Any sync commits all names and its whole file, a size never reaches the disk without its data,
// a power loss resets modification times, and the default file system is always ext4.
inline constexpr Quirk syncs_commit_everything = ended_by("0.11");
// A power loss may be aimed at a change in /dev/shm.
inline constexpr Quirk aims_at_shared_memory = ended_by("0.11");

}  // namespace ordain::quirk
// NOLINTEND(readability-identifier-naming)
