// Old behaviours of the runner; see sim/base/quirks.h.
#pragma once

#include "sim/base/rule_versions.h"

// NOLINTBEGIN(readability-identifier-naming): the names are spelled like enumerators
namespace ordain::quirk {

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
// A node has no name server, and looks up names only in /etc/hosts.
inline constexpr Quirk no_name_server = ended_by("0.11");
// glibc's malloc starts with its default thresholds, and so makes more mappings.
inline constexpr Quirk needless_stops = ended_by("0.10");
// A sanitizer's report fails no run, UBSan prints no stacks, and threads stall within a runtime.
inline constexpr Quirk sanitizers_ignored = ended_by("0.13");
// Folders are listed in sorted order, modes refuse nothing, the host's files show their real
// inodes, make sees one date for the whole project, and a working directory is only a path.
inline constexpr Quirk sorted_folders = ended_by("0.15");
// A lone command fails even if the random delays of its threads have used up its timeout.
inline constexpr Quirk delays_excuse_nothing = ended_by("0.14");
// Threads that read the clock and contend for a lock make a system call at each release.
inline constexpr Quirk lock_convoys_last = ended_by("0.14");
// While a switch holds a thread, the others' arrivals at sites do not count as turns.
inline constexpr Quirk spins_outlast_holds = ended_by("0.15");
// Each process has its own latest clock reading, and a timerfd ends with its first descriptor. A
// parent hears of no stop, its death sends no signal, a session is a process group, and a peer's
// port modulo their count selects among the listeners of a port. A poll that does not wait lets no
// signal through its mask.
inline constexpr Quirk unrelated_processes = ended_by("0.15");

}  // namespace ordain::quirk
// NOLINTEND(readability-identifier-naming)
