#include "protocols/raft/properties/probes.h"

#include "protocols/raft/config.h"

namespace ordain::raft {
namespace {

bool split_vote(const Fact& fact) {
  return fact.as<VoteRefused>().reason == Refusal::voted_for_another;
}
bool log_behind(const Fact& fact) { return fact.as<VoteRefused>().reason == Refusal::log_behind; }
bool joint(const Fact& fact) { return !fact.as<Configured>().outgoing.empty(); }
bool leader_deposed(const Fact& fact) { return fact.as<SteppedDown>().led; }
bool quorum_lost(const Fact& fact) {
  return fact.as<SteppedDown>().reason == StepDown::quorum_lost;
}
bool leader_heard(const Fact& fact) {
  return fact.as<VoteRefused>().reason == Refusal::hears_a_leader;
}
bool admin_done(const Fact& fact) { return fact.as<AdminEnded>().done; }
bool torn(const Fact& fact) { return fact.as<Recovered>().cut > 0; }
bool repeated(const Fact& fact) {
  const auto applied = fact.as<Applied>();
  return applied.client.valid() && applied.sequence == 0;
}

const Config& of(const void* config) { return *static_cast<const Config*>(config); }
bool snapshots(const void* config) { return of(config).snapshot.every > 0; }
bool asks_before(const void* config) { return of(config).pre_vote; }
bool checks_quorum(const void* config) { return of(config).check_quorum; }
bool sticks(const void* config) { return of(config).stickiness; }
bool reads_past_log(const void* config) { return of(config).reads != Reads::log; }
bool leases(const void* config) { return of(config).reads == Reads::lease; }
bool has_operator(const void* config) { return !of(config).admin.empty(); }
bool joins(const void* config) {
  return has_operator(config) && of(config).membership.rule == MembershipRule::joint;
}

}  // namespace

const std::vector<ProbeInfo>& probes() {
  static const std::vector<ProbeInfo> all = {
      {"leader_elected", "a leader was elected", &kFactType<Elected>},
      {"leader_deposed", "a leader saw a higher term and stepped down", &kFactType<SteppedDown>,
       leader_deposed},
      {"vote_split", "a server denied a vote because it had voted for another candidate",
       &kFactType<VoteRefused>, split_vote},
      {"vote_refused_log", "a server denied a vote because its own log ruled it out",
       &kFactType<VoteRefused>, log_behind},
      {"log_truncated", "a follower truncated conflicting entries", &kFactType<Truncated>},
      {"conflict_backoff", "a leader retried after a rejected AppendEntries",
       &kFactType<BackedOff>},
      {"server_recovered", "a server recovered from a crash", &kFactType<Recovered>},
      {"torn_tail_cut", "a server truncated a torn record at the end of its log",
       &kFactType<Recovered>, torn},
      {"configuration_changed", "a membership change was committed", &kFactType<ConfigCommitted>,
       nullptr, has_operator},
      {"joint_configuration", "a server used a joint configuration", &kFactType<Configured>, joint,
       joins},
      {"server_caught_up", "a new server caught up before it was added", &kFactType<CaughtUp>,
       nullptr, has_operator},
      {"snapshot_taken", "a server compacted its log", &kFactType<SnapshotTaken>, nullptr,
       snapshots},
      {"snapshot_installed", "a follower installed a snapshot from the leader",
       &kFactType<SnapshotInstalled>, nullptr, snapshots},
      {"snapshot_loaded", "a server recovered from its own snapshot", &kFactType<SnapshotLoaded>,
       nullptr, snapshots},
      {"server_halted", "a server halted because its disk was unreadable", &kFactType<Halted>},
      {"command_repeated", "a duplicate command in the log was detected and skipped",
       &kFactType<Applied>, repeated},
      {"pre_votes_asked", "a server sent PreVote requests", &kFactType<AskedForPreVotes>, nullptr,
       asks_before},
      {"quorum_lost", "a leader stepped down because it lost contact with a quorum",
       &kFactType<SteppedDown>, quorum_lost, checks_quorum},
      {"vote_refused_leader", "a server denied a vote because it had a current leader",
       &kFactType<VoteRefused>, leader_heard, sticks},
      {"read_served", "a read was served without a log entry", &kFactType<ReadServed>, nullptr,
       reads_past_log},
      {"lease_held", "a leader held a lease", &kFactType<LeaseHeld>, nullptr, leases},
      {"leadership_handed_over", "a leader sent TimeoutNow to transfer leadership",
       &kFactType<HandedOver>, nullptr, has_operator},
      {"transfer_given_up", "a leader aborted a leadership transfer", &kFactType<TransferGivenUp>,
       nullptr, has_operator},
      {"admin_done", "an operator request completed", &kFactType<AdminEnded>, admin_done,
       has_operator},
  };
  return all;
}

}  // namespace ordain::raft
