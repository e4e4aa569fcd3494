#include "protocols/paxos/multi/properties/probes.h"

#include "protocols/paxos/multi/config.h"

namespace ordain::multi_paxos {
namespace {

bool deposed(const Fact& fact) { return fact.as<Preempted>().led; }
bool duelled(const Fact& fact) { return !fact.as<Preempted>().led; }
bool reported(const Fact& fact) { return fact.as<Elected>().reported > 0; }
bool torn(const Fact& fact) { return fact.as<Recovered>().cut > 0; }
bool repeated(const Fact& fact) {
  const auto applied = fact.as<Applied>();
  return applied.client.valid() && applied.sequence == 0;
}

const Config& of(const void* config) { return *static_cast<const Config*>(config); }
bool snapshots(const void* config) { return of(config).snapshot.every > 0; }
bool leases(const void* config) { return of(config).leases(); }
bool reads_by_quorum(const void* config) { return of(config).reads == Reads::quorum; }
bool reads_locally(const void* config) { return of(config).reads == Reads::local; }
bool changes(const void* config) { return of(config).reconfigures(); }

}  // namespace

const std::vector<ProbeInfo>& probes() {
  static const std::vector<ProbeInfo> all = {
      {"leader_elected", "a leader was elected", &kFactType<Elected>},
      {"leader_deposed", "a leader was preempted by a higher ballot", &kFactType<Preempted>,
       deposed},
      {"scouts_duelled", "a scout was preempted by a higher ballot in phase 1",
       &kFactType<Preempted>, duelled},
      {"values_reported", "a leader found values that may have been chosen", &kFactType<Elected>,
       reported},
      {"gap_filled", "a leader filled a gap with a no-op", &kFactType<GapFilled>},
      {"replica_caught_up", "a replica requested decisions that it had missed",
       &kFactType<CaughtUp>},
      {"snapshot_taken", "a replica took a snapshot", &kFactType<SnapshotTaken>, nullptr,
       snapshots},
      {"snapshot_installed", "a replica caught up by installing a snapshot",
       &kFactType<SnapshotInstalled>, nullptr, snapshots},
      {"lease_acquired", "a leader acquired a lease", &kFactType<LeaseAcquired>, nullptr, leases},
      {"promise_withheld", "an acceptor withheld a Promise because of a lease",
       &kFactType<PromiseWithheld>, nullptr, leases},
      {"read_served", "a leader with a lease served a read from its local state",
       &kFactType<ReadServed>, nullptr, leases},
      {"read_confirmed", "a leader served a read after a quorum confirmed its leadership",
       &kFactType<ReadConfirmed>, nullptr, reads_by_quorum},
      {"read_by_replica", "a replica other than the leader served a read",
       &kFactType<ReadByReplica>, nullptr, reads_locally},
      {"reconfigured", "a new configuration was decided", &kFactType<Reconfigured>, nullptr,
       changes},
      {"leader_retired", "a leader stepped down because a new configuration excluded it",
       &kFactType<Retired>, nullptr, changes},
      {"server_recovered", "a server recovered from a crash", &kFactType<Recovered>},
      {"torn_tail_cut", "a server truncated a torn record at the end of its journal",
       &kFactType<Recovered>, torn},
      {"disk_lost", "a server restarted without its persistent state", &kFactType<DiskLost>},
      {"server_rejoined", "a server that had lost its disk rejoined as an acceptor",
       &kFactType<Rejoined>},
      {"command_repeated", "a command that was chosen twice was executed only once",
       &kFactType<Applied>, repeated},
  };
  return all;
}

}  // namespace ordain::multi_paxos
