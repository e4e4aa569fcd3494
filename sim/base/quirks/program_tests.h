// Old behaviours of tests of programs and servers, and of labs; see sim/base/quirks.h.
#pragma once

#include "sim/base/rule_versions.h"

// NOLINTBEGIN(readability-identifier-naming): the names are spelled like enumerators
namespace ordain::quirk {

// A client whose operations still fail after healing gets no more time.
inline constexpr Quirk fixed_recovery_time = ended_by("0.8");
// A cluster that stops working is undecided at its bound, and failing operations delay the final
// reads by at most 20 s.
inline constexpr Quirk stuck_clusters_undecided = ended_by("0.11");
// A function has recovered once it succeeds for any key at any server. Clients get no rounds of
// probes, and an operation is a poll if its name starts with "await".
inline constexpr Quirk recovery_by_function = ended_by("0.12");
// A restarted server need not log its ready line again.
inline constexpr Quirk restart_needs_no_ready_log = ended_by("0.8");
// Patterns are not matched against the unfinished last line of a server's log.
inline constexpr Quirk unfinished_lines_ignored = ended_by("0.8");
// A fault during a shared boot takes its choices from the boot's seed.
inline constexpr Quirk faults_share_boot_seed = ended_by("0.11");
// A scenario without "workload_version": 2 has the first workloads, with no closing operations.
// With that key, a lab counts those operations as progress.
inline constexpr Quirk first_workloads = ended_by("0.15");
// Only a story's clients read at other servers than their own.
inline constexpr Quirk clients_read_one_server = ended_by("0.15");
// --faults auto kills a server only if its cluster file lists that fault.
inline constexpr Quirk auto_ignores_files = ended_by("0.15");

}  // namespace ordain::quirk
// NOLINTEND(readability-identifier-naming)
