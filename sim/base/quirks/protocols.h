// Old behaviours of the bundled protocols; see sim/base/quirks.h.
#pragma once

#include "sim/base/rule_versions.h"

// NOLINTBEGIN(readability-identifier-naming): the names are spelled like enumerators
namespace ordain::quirk {

// A bank's history is searched for as many steps as a register's.
inline constexpr Quirk long_bank_search = ended_by("0.10");
// The mutant tp.reader_keeps_locks also votes no on a duplicate Prepare.
inline constexpr Quirk locking_reader_votes_twice = ended_by("0.11");
// A site of three-phase commit counts its own Absent as that of another site.
inline constexpr Quirk absent_site_counts_twice = ended_by("0.12");
// A Multi-Paxos leader stalls if another server's decisions settle all of its open slots.
inline constexpr Quirk catch_up_stalls_leader = ended_by("0.11");
// A story passes its RDD jobs directly to the driver, and the cluster has no client.
inline constexpr Quirk rdd_jobs_without_client = ended_by("0.12");
// A 3PC coordinator whose own part has just been rolled back leaves its client without an outcome.
inline constexpr Quirk wounded_coordinator_drops_request = ended_by("0.12");
// RDD's properties count a partition as lost if and only if the driver reports it so.
inline constexpr Quirk reported_losses_trusted = ended_by("0.12");
// Two of RDD's mutants also commit an attempt again when its report is repeated.
inline constexpr Quirk repeated_results_commit = ended_by("0.12");
// The sharded store's owners and moved writes are checked only when a shard arrives.
inline constexpr Quirk moves_checked_on_arrival = ended_by("0.12");
// Raft's leader_completeness is checked only at elections, and Multi-Paxos's safe_at only at
// proposals. Paxos's agreement does not compare learned values with chosen ones, and Multi-Paxos
// counts no votes for a ballot's second value. Neither quorum_intersection looks at a configuration
// that follows the commit, and a Multi-Paxos snapshot is not compared with later states.
inline constexpr Quirk partial_consensus_checks = ended_by("0.12");
// Healing may stop Multi-Paxos servers that a story's unfinished join or leave needs. It also
// ignores the servers that a property requires if that property is switched off.
inline constexpr Quirk healing_ignores_requested_members = ended_by("0.12");
// A MapReduce worker keeps requesting map output although the master sends no more orders.
inline constexpr Quirk fetches_outlive_jobs = ended_by("0.12");
// The mutant mr.combiner_nonassoc also ignores "fails_at".
inline constexpr Quirk combiner_mutant_never_fails = ended_by("0.12");
// Leases are timed by the clock that can jump.
inline constexpr Quirk leases_use_wall_clock = ended_by("0.8");
// A node that crashed before its first write halts as if it had lost its disk.
inline constexpr Quirk unused_disk_counts_as_lost = ended_by("0.8");
// A Raft leader answers its own node's read as if a follower had forwarded it.
inline constexpr Quirk own_reads_are_forwarded = ended_by("0.8");
// The leader of a replica group appends a no-op only if its configuration says so.
inline constexpr Quirk replicas_omit_no_op = ended_by("0.8");
// A user's protocol has `strict_campaigns` and the completion check only if it asks for them, and
// the latter exempts a story's clients. A malformed history or a misused context ends no run.
inline constexpr Quirk checks_on_request = ended_by("0.15");
// A job reads an input although it is in doubt. A table's first or last row that may be data is
// read as data, and an RDD function skips the elements that it cannot read.
inline constexpr Quirk doubtful_inputs_read = ended_by("0.15");
// The ring store and CASPaxos never compact their logs.
inline constexpr Quirk logs_grow = ended_by("0.15");

}  // namespace ordain::quirk
// NOLINTEND(readability-identifier-naming)
