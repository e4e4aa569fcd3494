#include "protocols/paxos/multi/mutants.h"

#include "protocols/paxos/multi/config.h"

namespace ordain::multi_paxos {
namespace {

std::string_view needs_a_window(const Config& config, const MutantSetting& setting) {
  if (setting.clients == 0) return "it needs clients";
  return config.inflight < 2 || !config.pipeline
             ? "it needs several slots in flight: set pipeline to true and inflight to 2 or more"
             : "";
}
std::string_view needs_leases(const Config& config, const MutantSetting& setting) {
  if (setting.clients == 0) return "it needs clients that read";
  return !config.leases() ? "there are no leases: set reads to \"lease\"" : "";
}
std::string_view needs_local_reads(const Config& config, const MutantSetting& setting) {
  if (setting.clients == 0) return "it needs clients that read";
  return config.reads != Reads::local ? "only the leader serves reads: set reads to \"local\"" : "";
}
std::string_view needs_quorum_reads(const Config& config, const MutantSetting& setting) {
  if (setting.clients == 0) return "it needs clients that read";
  return config.reads != Reads::quorum ? "reads do not wait for a quorum: set reads to \"quorum\""
                                       : "";
}
std::string_view needs_a_change(const Config& config, const MutantSetting&) {
  if (!config.reconfigures()) return "the configuration must change: set reconfigure";
  return config.inflight < 2 ? "slots must be in flight: set inflight to 2 or more" : "";
}
std::string_view needs_snapshots(const Config& config, const MutantSetting& setting) {
  if (setting.clients == 0) return "it needs clients";
  return config.snapshot.every == 0 ? "there are no snapshots: set snapshot/every" : "";
}

}  // namespace

const std::vector<MutantInfo>& mutants() {
  static const std::vector<MutantInfo> table = {
      {Mutant::gap_stall, "mp.gap_stall", "a new leader does not fill gaps in the log with no-ops",
       "core_converges", "Paxos Made Simple, section 3",
       "a leader that crashes with several slots in flight", &needs_a_window},
      {Mutant::gap_noop_overwrites, "mp.gap_noop_overwrites",
       "a new leader proposes no-ops in slots for which promises reported accepted values",
       "safe_at", "Paxos Made Simple, section 3; PMMC, 2.3", "a leader change with slots in flight",
       &needs_a_window},
      {Mutant::exec_with_hole, "mp.exec_with_hole",
       "a replica executes a chosen slot before the earlier slots are chosen", "prefix_execution",
       "PMMC, 2.1", "several slots in flight, and a network that reorders messages",
       &needs_a_window},
      {Mutant::lease_clock, "mp.lease_clock",
       "a leader starts its lease when the reply arrives instead of when it sent the request",
       "lease_exclusion", "Paxos Made Live, 5.2; TiKV issue 964",
       "lease reads, a partitioned leader, and delays or pauses", &needs_leases},
      {Mutant::lease_not_blocking, "mp.lease_not_blocking",
       "an acceptor promises other ballots during a lease that it granted", "lease_exclusion",
       "Paxos Made Live, 5.2", "lease reads and a partitioned leader", &needs_leases},
      {Mutant::empty_disk_rejoins, "mp.empty_disk_rejoins",
       "a server that lost its disk votes again immediately", "safe_at", "Paxos Made Live, 5.1",
       "a wiped disk", &needs_two_servers},
      {Mutant::reconfig_no_alpha, "mp.reconfig_no_alpha",
       "a new configuration takes effect in the next slot, although later slots are already in "
       "flight",
       "quorum_intersection", "Reconfiguring a State Machine, section 3; PMMC, 4.1",
       "reconfigure, with slots in flight", &needs_a_change},
      {Mutant::snapshot_handle, "mp.snapshot_handle",
       "the journal is truncated before the snapshot is durable", "durability",
       "Paxos Made Live, 5.5", "snapshots, slow disks and crashes", &needs_snapshots},
      {Mutant::no_retransmit, "mp.no_retransmit",
       "Prepare and Accept messages are never retransmitted", "core_converges",
       "Liu, Chand and Stoller, Moderately Complex Paxos Made Simple, 2019",
       "a network that loses messages", &needs_two_servers},
      {Mutant::commit_on_subset, "mp.commit_on_subset",
       "a leader executes a slot before every replica with a read lease has accepted it",
       "fresh_reads", "Ceph issue 7736", "local reads, and links with different latencies",
       &needs_local_reads},
      {Mutant::epoch_unchecked, "mp.epoch_unchecked",
       "a re-elected leader completes a read that it started in an earlier ballot", "fresh_reads",
       "Paxos Made Live, 5.4", "quorum reads, and a leader that is preempted and re-elected",
       &needs_quorum_reads},
      {Mutant::restamp, "mp.restamp",
       "a new leader replaces the timestamp of a value that may have been chosen", "safe_at",
       "Ongaro's thesis, 6.3; Paxos Made Simple, section 3",
       "time-dependent commands, and a leader change with slots in flight", &needs_a_window},
      {Mutant::retry_storm, "mp.retry_storm",
       "a leader queues every retry of a command that it is already replicating",
       "operations_complete", "Ordain 0.8",
       "clients whose retries arrive faster than the leader commits", &needs_clients_of_two},
  };
  return table;
}

}  // namespace ordain::multi_paxos
