// The table of all behaviours of old engines on which a saved failure or verdict can depend.
//
// To change such a behaviour, raise kEngineVersion, append it to kRuleVersions, and add a row that
// describes the old behaviour. A system call that was merely unsupported needs no row.
#pragma once

#include "sim/base/engine_rules.h"

namespace ordain {

// The values of a scenario's "fault_semantics". The first also stands for all earlier engines.
inline constexpr auto kRuleVersions =
    std::to_array<std::string_view>({"0.3", "0.4", "0.8", "0.10", "0.11"});
using EngineRules = RulesAmong<kRuleVersions>;

// The names are spelled like enumerators.
// NOLINTBEGIN(readability-identifier-naming)
namespace quirk {

constexpr Quirk ended_by(std::string_view version) { return EngineRules::ended_by(version); }

// This table lacks some of the engine's differences, so its seeds may now give other runs.
inline constexpr Quirk inexact_rules = ended_by("0.8");

// Faults and liveness

// The end of a fault also ends all others of its kind on that node.
inline constexpr Quirk faults_end_together = ended_by("0.4");
// A link or disk fault also resets the settings that it does not name.
inline constexpr Quirk faults_replace_settings = ended_by("0.4");
// A hold catches only the messages that are sent during it.
inline constexpr Quirk hold_misses_messages_in_flight = ended_by("0.4");
// Messages, timers and disk operations stay delayed after their fault, and after healing.
inline constexpr Quirk delays_outlast_faults = ended_by("0.4");
// A hold or link fault counts as injected even without a node at its other end.
inline constexpr Quirk empty_link_faults_count = ended_by("0.4");
// A swarm's network faults do not reach links that have a rule.
inline constexpr Quirk swarm_spares_ruled_links = ended_by("0.4");
// A campaign does not aim faults at facts.
inline constexpr Quirk no_aimed_faults = ended_by("0.8");
// A campaign aims no faults at steps, and mixes its kinds of run in other shares.
inline constexpr Quirk aims_only_at_facts = ended_by("0.11");
// A run that misses its liveness bound is not continued.
inline constexpr Quirk no_grace_period = ended_by("0.8");
// The grace period and the default swarm do not follow the protocol's timers.
inline constexpr Quirk fixed_time_scale = ended_by("0.10");
// The grace period follows no setting, and the default swarm only the longest time under "config".
inline constexpr Quirk settings_are_no_waits = ended_by("0.11");
// Clients issue no fresh operations after healing, and liveness requires no response.
inline constexpr Quirk liveness_without_requests = ended_by("0.8");
// A test may pass although no request is answered, or none succeeds before healing.
inline constexpr Quirk idle_tests_pass = ended_by("0.8");
// The limit on messages in flight does not depend on the number of nodes.
inline constexpr Quirk fixed_message_limit = ended_by("0.8");
// Liveness requires only a write and a read, and a kind of operation need never succeed.
inline constexpr Quirk liveness_of_writes_and_reads = ended_by("0.10");
// Neither the default swarm nor `explore` lets a crash interrupt a broadcast.
inline constexpr Quirk atomic_broadcasts = ended_by("0.10");
// A crash discards the facts that wait for a write, even if the write survives.
inline constexpr Quirk surviving_writes_unreported = ended_by("0.10");
// A run or a search may pass although it sent no message and checked nothing.
inline constexpr Quirk passes_without_input = ended_by("0.11");
// A sampled fault may get a target that it cannot affect, such as a node's link to itself.
inline constexpr Quirk ineffective_targets = ended_by("0.11");

// Scenarios

// The default swarm adds no clients to a scenario with groups.
inline constexpr Quirk groups_without_clients = ended_by("0.11");
// Any override turns off aimed faults, and the default swarm's ranges and time scales. A sample
// that lacks an override's node is sampled again.
inline constexpr Quirk overrides_limit_sampling = ended_by("0.11");
// `--nemesis process-kill` gives a C++ protocol power losses.
inline constexpr Quirk process_kills_lose_writes = ended_by("0.11");
// A key that both a fault's trigger and its action accept belongs to the action, and "drop": 1
// means every message.
inline constexpr Quirk ambiguous_faults_accepted = ended_by("0.11");
// A seed token's hash of its scenario depends on the order of keys and the spelling of values.
inline constexpr Quirk tokens_hash_spelling = ended_by("0.11");

// Bundled protocols

// A Raft leader does not report that it supports another candidate.
inline constexpr Quirk leaders_yield_silently = ended_by("0.10");
// A bank's history is searched for as many steps as a register's.
inline constexpr Quirk long_bank_search = ended_by("0.10");
// Raft and Multi-Paxos behave as their mutant retry_storm does.
inline constexpr Quirk retry_storms = ended_by("0.8");
// The mutant tp.reader_keeps_locks also votes no on a duplicate Prepare.
inline constexpr Quirk locking_reader_votes_twice = ended_by("0.11");
// A Multi-Paxos leader stalls if another server's decisions settle all of its open slots.
inline constexpr Quirk catch_up_stalls_leader = ended_by("0.11");
// Leases are timed by the clock that can jump.
inline constexpr Quirk leases_use_wall_clock = ended_by("0.8");
// A node that crashed before its first write halts as if it had lost its disk.
inline constexpr Quirk unused_disk_counts_as_lost = ended_by("0.8");
// A Raft leader answers its own node's read as if a follower had forwarded it.
inline constexpr Quirk own_reads_are_forwarded = ended_by("0.8");
// The leader of a replica group appends a no-op only if its configuration says so.
inline constexpr Quirk replicas_omit_no_op = ended_by("0.8");
// Raft behaves as its mutant ack_before_removal does.
inline constexpr Quirk acks_outlive_removal = ended_by("0.10");
// Raft behaves as its mutant snap_loop does, and no property objects.
inline constexpr Quirk snapshot_loops = ended_by("0.10");

// The host of a program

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
// A crash's error line counts only if the program's last step wrote it.
inline constexpr Quirk untimed_log_tail = ended_by("0.8");
// Only the uncaught errors of common runtimes tell two crashes with one exit status apart.
inline constexpr Quirk logged_errors_ignored = ended_by("0.10");
// The remark on a power loss does not name the files whose metadata is lost, and includes the
// changes in /dev/shm.
inline constexpr Quirk unnamed_metadata_loss = ended_by("0.10");
// Any sync commits all names and its whole file, a size never reaches the disk without its data,
// a power loss resets modification times, and the default file system is always ext4.
inline constexpr Quirk syncs_commit_everything = ended_by("0.11");
// A power loss may be aimed at a change in /dev/shm.
inline constexpr Quirk aims_at_shared_memory = ended_by("0.11");

// Tests of programs

// A counter that is too high has the fingerprint of one that is too low.
inline constexpr Quirk one_counter_failure = ended_by("0.10");
// A history is checked only at the end of the run.
inline constexpr Quirk no_prefix_checks = ended_by("0.8");
// Operations that do not fit the inferred model violate `well_formed`, and that model also checks
// the prefixes of a history.
inline constexpr Quirk model_required = ended_by("0.10");
// A failed set-up does not ask a server for its evidence, and omits a command's quiet refusals.
inline constexpr Quirk terse_setup_failures = ended_by("0.10");
// A run that waits only for an admin command ends before the trace has that command's success.
inline constexpr Quirk last_admin_success_untraced = ended_by("0.10");
// A client whose operations still fail after healing gets no more time.
inline constexpr Quirk fixed_recovery_time = ended_by("0.8");
// A cluster that stops working is undecided at its bound, and failing operations delay the final
// reads by at most 20 s.
inline constexpr Quirk stuck_clusters_undecided = ended_by("0.11");
// An update counts as free of faults if a server both crashes and restarts during it.
inline constexpr Quirk short_crashes_overlooked = ended_by("0.11");
// A restarted server need not log its ready line again.
inline constexpr Quirk restart_needs_no_ready_log = ended_by("0.8");
// Patterns are not matched against the unfinished last line of a server's log.
inline constexpr Quirk unfinished_lines_ignored = ended_by("0.8");
// Reported Raft and commit facts are not compared with the messages that were sent.
inline constexpr Quirk reports_without_messages = ended_by("0.8");
// Reported Raft facts get no allowance for recovery or unreported terms, and votes count only in
// terms in which the leader reported one.
inline constexpr Quirk strict_raft_reports = ended_by("0.8");
// The trace has no remark on a stale reply of seq-kv.
inline constexpr Quirk silent_stale_reads = ended_by("0.8");
// A fault during a shared boot takes its choices from the boot's seed.
inline constexpr Quirk faults_share_boot_seed = ended_by("0.11");
// --until-failure also stops at a run in which too few operations succeeded.
inline constexpr Quirk idle_run_ends_search = ended_by("0.11");
// A lab does not measure a cluster's start-up before it plans the faults.
inline constexpr Quirk labs_assume_startup = ended_by("0.11");
// A lab's test keeps its points although its runs together are undecided.
inline constexpr Quirk labs_ignore_campaign_rules = ended_by("0.11");

// The runner

// All programs start at one time, and the host's PATH and the way of starting affect a run.
inline constexpr Quirk startup_is_visible = ended_by("0.8");
// Runs that share a start seed get the same random bytes.
inline constexpr Quirk shared_random_bytes = ended_by("0.8");
// The kernel chooses addresses, with randomisation turned off.
inline constexpr Quirk kernel_memory_layout = ended_by("0.8");
// /tmp is the node's folder, and shows all files of the host's /tmp, read-only.
inline constexpr Quirk tmp_is_home = ended_by("0.8");
// Only servers get simulated files in /proc, /sys and /etc, and only a few.
inline constexpr Quirk few_host_files = ended_by("0.8");
// The variables and the file of the Antithesis SDKs are missing.
inline constexpr Quirk no_assertion_file = ended_by("0.8");
// Owners, access times, used blocks and a final slash on a new name are ignored.
inline constexpr Quirk coarse_file_metadata = ended_by("0.8");
// The seed does not vary the segmentation of TCP streams.
inline constexpr Quirk whole_tcp_segments = ended_by("0.8");
// Only servers' AF_UNIX streams have names, and are emulated; the kernel serves other such sockets.
inline constexpr Quirk emulated_local_sockets = ended_by("0.8");
// Only the watchdog finds a blocked write, and repeats it from its start.
inline constexpr Quirk blocked_writes_restart = ended_by("0.8");
// A shared futex wakes only waiters that have mapped it at the same address.
inline constexpr Quirk futexes_by_address = ended_by("0.8");
// pidfd_open fails unseen by the schedule. Runtimes probe it, and then wait in another way.
inline constexpr Quirk no_process_handles = ended_by("0.8");
// A process's blocked signal stays with one thread, even if another accepts it first.
inline constexpr Quirk signals_stay_with_thread = ended_by("0.8");
// Ended children remain although SIGCHLD is ignored, and ended orphans can be signalled.
inline constexpr Quirk lasting_zombies = ended_by("0.8");
// The crash of a child process does not end the program.
inline constexpr Quirk child_crashes_allowed = ended_by("0.8");
// Threads use no virtual CPU time, and loops that poll clocks or files are not sped up.
inline constexpr Quirk no_cpu_time = ended_by("0.8");
// A server's very short sleeps are always lengthened, and a Maelstrom node's never.
inline constexpr Quirk only_servers_nap = ended_by("0.8");
// select and ppoll do not store the time that is left.
inline constexpr Quirk timeouts_not_updated = ended_by("0.8");
// A program's end counts as a crash even if a refused call may have caused it.
inline constexpr Quirk gaps_excuse_nothing = ended_by("0.8");
// Bypassing the cache makes the data of a failed sync durable, holes and removed files need no
// space, and a full disk cuts a direct or aligned write at any byte.
inline constexpr Quirk forgiving_disk = ended_by("0.10");
// A kill never cuts a write short, and a thread does not wait after a write that crosses a page.
inline constexpr Quirk kills_cut_no_write = ended_by("0.11");
// A full disk counts bytes instead of blocks, and a directory needs no space.
inline constexpr Quirk disk_counts_bytes = ended_by("0.11");
// Reads and syncs of directories never fail, and "read_error" delays a program's restart.
inline constexpr Quirk reads_never_fail = ended_by("0.11");
// An O_DIRECT write needs no alignment, and F_GETFL does not show that flag.
inline constexpr Quirk unaligned_direct_writes = ended_by("0.11");
// A connection to a machine without power can only time out.
inline constexpr Quirk no_unreachable_hosts = ended_by("0.11");
// A power loss may tear a write between sectors that it does not change.
inline constexpr Quirk tears_at_any_sector = ended_by("0.10");
// A node's files have the group of root, whichever user it runs as.
inline constexpr Quirk files_of_root_group = ended_by("0.10");
// memfd_create and O_TMPFILE are refused.
inline constexpr Quirk no_unnamed_files = ended_by("0.10");
// Logs are searched with their colour codes, and C's library buffers a server's standard output.
inline constexpr Quirk raw_logs = ended_by("0.10");
// Touching the assertion file, and probing sendmmsg or recvmmsg without a socket, are refused.
// So are mincore, perf_event_open, setfsuid, setfsgid, IP_RECVTTL, and signals to a process from
// before a restart.
inline constexpr Quirk harmless_probes_refused = ended_by("0.10");
// A cluster's nodes see the project, the build and the packages only at the host's paths.
inline constexpr Quirk host_paths = ended_by("0.10");
// The name of a role with one node does not resolve.
inline constexpr Quirk roles_have_no_address = ended_by("0.11");
// Two readings of a clock may be equal in microseconds, or as a double.
inline constexpr Quirk short_clock_ticks = ended_by("0.10");
// Go's monitor thread wakes even if it has nothing to do.
inline constexpr Quirk eager_go_monitor = ended_by("0.10");
// A thread that keeps reading at the end of a stream never sleeps; the limit on calls ends its run.
inline constexpr Quirk no_naps_at_end_of_stream = ended_by("0.11");
// A spinning thread takes its lock again before the waiter that it has woken can run.
inline constexpr Quirk spinner_keeps_lock = ended_by("0.10");
// Two brief spins count as one endless loop, even if the thread sleeps between them.
inline constexpr Quirk separate_spins_add_up = ended_by("0.10");
// A sync that reports the error of an earlier one gets no remark.
inline constexpr Quirk silent_pending_errors = ended_by("0.10");
// A node has no name server, and looks up names only in /etc/hosts.
inline constexpr Quirk no_name_server = ended_by("0.11");
// glibc's malloc starts with its default thresholds, and so makes more mappings.
inline constexpr Quirk needless_stops = ended_by("0.10");

}  // namespace quirk
// NOLINTEND(readability-identifier-naming)
}  // namespace ordain
