// Old behaviours of faults, swarms and the liveness phase; see sim/base/quirks.h.
#pragma once

#include "sim/base/rule_versions.h"

// NOLINTBEGIN(readability-identifier-naming): the names are spelled like enumerators
namespace ordain::quirk {

// The end of a fault also ends all others of its kind on that node.
inline constexpr Quirk faults_end_together = ended_by("0.4");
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
// The default swarm does not follow the protocol's timers.
inline constexpr Quirk fixed_time_scale = ended_by("0.10");
// The grace period follows no setting, and the default swarm only the longest time under "config".
inline constexpr Quirk settings_are_no_waits = ended_by("0.11");
// Clients issue no fresh operations after healing, and liveness requires no response.
inline constexpr Quirk liveness_without_requests = ended_by("0.8");
// Liveness requires only a write and a read, and a kind of operation need never succeed.
inline constexpr Quirk liveness_of_writes_and_reads = ended_by("0.10");
// The default swarm lets no crash interrupt a broadcast.
inline constexpr Quirk atomic_broadcasts = ended_by("0.10");
// A crash discards the facts that wait for a write, even if the write survives.
inline constexpr Quirk surviving_writes_unreported = ended_by("0.10");
// A node that restarts at the instant of its crash receives its earlier messages to itself.
inline constexpr Quirk own_messages_survive_crashes = ended_by("0.12");
// An exception that is not a std::exception violates no_crash, as an abort does.
inline constexpr Quirk foreign_exceptions_abort = ended_by("0.13");
// Properties believe a restarted node that reports no open vote, or a lost disk.
inline constexpr Quirk recovery_reports_trusted = ended_by("0.13");
// A sampled fault may get a target that it cannot affect, such as a node's link to itself.
inline constexpr Quirk ineffective_targets = ended_by("0.11");
// A twin lacks the timers that its server set before it became Byzantine.
inline constexpr Quirk twins_lack_earlier_timers = ended_by("0.13");

}  // namespace ordain::quirk
// NOLINTEND(readability-identifier-naming)
