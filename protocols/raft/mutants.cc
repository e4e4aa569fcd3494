#include "protocols/raft/mutants.h"

#include <iterator>

#include "protocols/kv/command.h"
#include "protocols/raft/config.h"
#include "protocols/raft/facts.h"
#include "protocols/raft/messages.h"
#include "sim/core/slip.h"

namespace ordain::raft {
namespace {

std::string_view needs_four_servers(const Config&, const MutantSetting& setting) {
  return setting.servers < 4 ? "it needs at least four servers" : "";
}
std::string_view needs_clients(const Config&, const MutantSetting& setting) {
  return setting.clients == 0 ? "it needs clients that retry" : "";
}
std::string_view needs_small_batches(const Config& config, const MutantSetting&) {
  return config.no_op && config.max_batch > 1
             ? "the leader's no-op is replicated together with the older entries: set no_op to "
               "false or max_batch to 1"
             : "";
}
std::string_view needs_no_no_op(const Config& config, const MutantSetting& setting) {
  if (setting.servers < 3) return "it needs at least three servers";
  return config.no_op
             ? "the leader's no-op makes the other candidates' logs out of date: set no_op to false"
             : "";
}
std::string_view needs_no_pipeline(const Config& config, const MutantSetting&) {
  return config.pipeline
             ? "a pipelining leader advances nextIndex when it sends: set pipeline to false"
             : "";
}
std::string_view needs_empty_heartbeats(const Config& config, const MutantSetting&) {
  return config.pipeline ? "" : "heartbeats must carry no entries: set pipeline to true";
}

void omit_prefix_truncation(EffectList& asked, NodeId /*node*/) {
  // An installed snapshot still replaces the log, which would otherwise have a gap.
  const auto is_taken = [](const Fact& fact) { return fact.is<SnapshotTaken>(); };
  if (std::none_of(asked.facts.begin(), asked.facts.end(), is_taken)) return;
  std::erase_if(asked.effects,
                [](const Effect& effect) { return effect.kind == EffectKind::truncate_before; });
}

std::string_view needs_snapshots(const Config& config, const MutantSetting& setting) {
  if (setting.servers < 2) return "it needs more than one server";
  return config.snapshot.every == 0 ? "it needs snapshots: set snapshot/every" : "";
}

bool changes_members(const Config& config) {
  for (const AdminStep& step : config.admin) {
    if (step.command != AdminCommand::transfer) return true;
  }
  return false;
}
std::string_view needs_changes(const Config& config, const MutantSetting&) {
  return changes_members(config) ? "" : "it needs membership changes: request them in admin";
}
std::string_view needs_removal_and_no_stickiness(const Config& config,
                                                 const MutantSetting& setting) {
  if (config.stickiness) return "the other servers ignore its RequestVote: set stickiness to false";
  if (config.demand.max_leaders == 0) return "no property detects it: set demand/max_leaders";
  return needs_changes(config, setting);
}
std::string_view needs_single(const Config& config, const MutantSetting& setting) {
  if (config.membership.rule != MembershipRule::single) {
    return "it needs single-server changes: set membership/rule to single";
  }
  return needs_changes(config, setting);
}
std::string_view needs_joint(const Config& config, const MutantSetting& setting) {
  if (config.membership.rule != MembershipRule::joint) {
    return "it needs joint consensus: set membership/rule to joint";
  }
  return needs_changes(config, setting);
}
std::string_view needs_learners(const Config& config, const MutantSetting&) {
  for (const AdminStep& step : config.admin) {
    if (step.command == AdminCommand::learner) return "";
  }
  return "it needs learners: request one in admin";
}
std::string_view needs_spares(const Config& config, const MutantSetting& setting) {
  return config.membership.voters.empty() || config.membership.voters.size() >= setting.servers
             ? "it needs non-voting servers: list fewer servers in membership/voters"
             : "";
}
std::string_view needs_identity(const Config& config, const MutantSetting&) {
  return config.membership.identity
             ? ""
             : "servers must record their identity on disk: set membership/identity";
}
std::string_view needs_changes_and_snapshots(const Config& config, const MutantSetting& setting) {
  const std::string_view hidden = needs_snapshots(config, setting);
  return hidden.empty() ? needs_changes(config, setting) : hidden;
}
std::string_view needs_reads_past_the_log(const Config& config, const MutantSetting& setting) {
  if (setting.clients == 0) return "it needs clients that read";
  return config.reads == Reads::log ? "reads go through the log: set reads to read_index" : "";
}
std::string_view needs_read_index(const Config& config, const MutantSetting& setting) {
  if (setting.clients == 0) return "it needs clients that read";
  return config.reads != Reads::read_index
             ? "reads do not use a heartbeat round: set reads to read_index"
             : "";
}
std::string_view needs_lease(const Config& config, const MutantSetting& setting) {
  if (setting.servers < 2) return "it needs more than one server";
  return config.reads != Reads::lease ? "there are no leases: set reads to lease" : "";
}
std::string_view needs_drift(const Config& config, const MutantSetting& setting) {
  if (const std::string_view none = needs_lease(config, setting); !none.empty()) return none;
  return config.clock_drift_ppm == 0
             ? "the configuration assumes no clock drift: set clock_drift_ppm"
             : "";
}
std::string_view needs_lease_and_transfer(const Config& config, const MutantSetting& setting) {
  if (const std::string_view none = needs_lease(config, setting); !none.empty()) return none;
  return config.admin.empty() ? "it needs a leadership transfer: request one in admin" : "";
}
std::string_view needs_transfer(const Config& config, const MutantSetting& setting) {
  if (setting.clients == 0) return "it needs clients whose requests are rejected";
  return config.admin.empty() ? "it needs a leadership transfer: request one in admin" : "";
}
std::string_view needs_pre_vote(const Config& config, const MutantSetting& setting) {
  if (setting.servers < 2) return "it needs more than one server";
  return config.pre_vote ? "" : "PreVote is off: set pre_vote to true";
}
std::string_view needs_stability_and_pre_vote(const Config& config, const MutantSetting& setting) {
  if (const std::string_view none = needs_pre_vote(config, setting); !none.empty()) return none;
  return config.demand.max_leaders == 0 ? "no property detects it: set demand/max_leaders" : "";
}
std::string_view needs_stickiness(const Config& config, const MutantSetting& setting) {
  if (setting.servers < 2) return "it needs more than one server";
  return config.stickiness ? ""
                           : "any candidate already deposes the leader: set stickiness to true";
}
std::string_view needs_check_quorum(const Config& config, const MutantSetting& setting) {
  if (setting.clients == 0) return "it needs clients";
  if (!config.check_quorum) return "CheckQuorum is already off: set check_quorum to true";
  return config.demand.max_outage <= Duration{} ? "no property detects it: set demand/max_outage"
                                                : "";
}
std::string_view needs_check_disk(const Config& config, const MutantSetting& setting) {
  if (setting.clients == 0) return "it needs clients";
  if (!config.check_disk) return "the disk check is already off: set check_disk to true";
  return config.demand.max_outage <= Duration{} ? "no property detects it: set demand/max_outage"
                                                : "";
}
std::string_view needs_follower_reads(const Config& config, const MutantSetting& setting) {
  if (setting.clients == 0) return "it needs clients that read";
  return config.follower_reads ? "" : "followers serve no reads: set follower_reads to true";
}
std::string_view needs_reading_learners(const Config& config, const MutantSetting& setting) {
  const std::string_view hidden = needs_follower_reads(config, setting);
  return hidden.empty() ? needs_learners(config, setting) : hidden;
}
std::string_view needs_pre_vote_and_transfer(const Config& config, const MutantSetting& setting) {
  if (config.admin.empty()) return "it needs a leadership transfer: request one in admin";
  return needs_pre_vote(config, setting);
}
std::string_view needs_pre_vote_or_stickiness(const Config& config, const MutantSetting& setting) {
  return config.stickiness ? needs_two_servers(config, setting) : needs_pre_vote(config, setting);
}
std::string_view needs_pipeline(const Config& config, const MutantSetting&) {
  return config.pipeline ? "" : "pipelining is off: set pipeline to true";
}

// A follower tells the leader of entries that its disk still writes.
void acknowledges_early(EffectList& asked, NodeId node) {
  for (Effect& effect : asked.effects) {
    if (effect.to == node || !effect.payload.is<AppendEntriesReply>()) continue;
    if (effect.payload.as<AppendEntriesReply>().success) effect.urgent = true;
  }
}
// A leader counts its own copy, and answers clients, while its disk still writes.
void applies_early(EffectList& asked, NodeId node) {
  for (Effect& effect : asked.effects) {
    const bool counts = effect.to == node && effect.payload.is<AppendEntriesReply>();
    if (counts || effect.payload.is<kv::Reply>()) effect.urgent = true;
  }
}

constexpr MutantInfo kMutants[] = {
    {forgotten<&HardState::voted_for>, "rf.vote_volatile",
     "votedFor is not persisted, so a restarted server can vote twice in a term", "vote_once",
     "Ongaro's thesis, 3.8; willemt/raft pull request 47",
     "a server that crashes and restarts during an election", &needs_two_servers},
    {&acknowledges_early, "rf.log_volatile",
     "a follower acknowledges entries before they are durable", "match_truth",
     "Ongaro's thesis, 3.8; etcd issue 14143", "a disk with write latency", &needs_two_servers},
    {Mutant::no_uptodate, "rf.no_uptodate",
     "a server votes for a candidate whose log is out of date", "leader_completeness",
     "Raft, 5.4.1", "servers that miss entries through crashes, partitions or message loss",
     &needs_two_servers},
    {Mutant::fig8, "rf.fig8", "a leader commits entries of earlier terms by counting replicas",
     "commit_own_term", "Raft, 5.4.2 and Figure 8; PySyncObj issue 169",
     "no_op off or max_batch 1, because a no-op sent with the older entries masks the bug",
     &needs_small_batches},
    {Mutant::revote, "rf.revote", "a server votes for every candidate in a term", "vote_once",
     "Camunda issue 5356, NebulaGraph issue 2405", "two candidates in one term",
     &needs_two_servers},
    {Mutant::truncate_always, "rf.truncate_always",
     "a follower truncates its log after prevLogIndex even without a conflict", "committed_kept",
     "RaftOS issue 26", "a network that reorders messages", &needs_two_servers},
    {Mutant::no_prevterm, "rf.no_prevterm",
     "a follower appends entries without checking prevLogTerm", "log_matching", "Raft, 5.3",
     "leaders that crash with unreplicated entries", &needs_two_servers},
    {Mutant::stale_vote_resp, "rf.stale_vote_resp", "a candidate counts votes from an earlier term",
     "election_safety", "Xraft issue 33, akka-raft issue 46",
     "split votes, and delays as long as election timeouts", &needs_two_servers},
    {Mutant::quorum_wrong, "rf.quorum_wrong",
     "a leader commits an entry that only n/3 + 1 servers store", "commit_truth",
     "akka-raft issue 42", "at least four servers", &needs_four_servers},
    {Mutant::fixed_timeout, "rf.fixed_timeout",
     "election timeouts are not randomized, so every election is a split vote",
     "leader_elected_in_core", "Ongaro's thesis, 9.3", "a constant network delay",
     &needs_two_servers},
    {Mutant::commit_min_lastlog, "rf.commit_min_lastlog",
     "a follower advances commitIndex to the end of its log instead of the last new entry",
     "state_machine_safety", "Scylla issue 9965", "heartbeats without entries (pipeline on)",
     &needs_empty_heartbeats},
    {Mutant::dup_votes, "rf.dup_votes", "a candidate counts a voter twice", "election_safety",
     "akka-raft issue 45", "at least four servers, and a network that duplicates messages",
     &needs_four_servers},
    {Mutant::no_sessions, "rx.no_sessions", "a retried client command is applied twice",
     "exactly_once", "Ongaro's thesis, Figure 6.2", "lost replies", &needs_clients},
    {Mutant::prev0_append, "rf.prev0_append",
     "a follower appends entries with prevLogIndex 0 at the start of its compacted log",
     "log_matching", "willemt/raft issue 118",
     "snapshots, and a network that duplicates or delays messages", &needs_snapshots},
    {Mutant::term_regress_snapshot, "rf.term_regress_snapshot",
     "InstallSnapshot sets currentTerm to the snapshot's lastIncludedTerm", "term_monotonic",
     "willemt/raft issue 118", "snapshots and leader changes", &needs_snapshots},
    {Mutant::snap_stale, "rx.snap_stale", "a delayed snapshot overwrites newer state",
     "state_machine_safety", "Raft, section 7; raft-rs issue 430",
     "snapshots, and delayed or duplicated messages", &needs_snapshots},
    {Mutant::snap_no_sessions, "rx.snap_no_sessions", "a snapshot omits the client sessions",
     "exactly_once", "Ongaro's thesis, 6.3; Atomix issue 417",
     "snapshots, lagging servers, and clients that retry", &needs_snapshots},
    {Mutant::snap_no_config, "rx.snap_no_config",
     "a snapshot holds the initial configuration instead of the latest", "config_matches_log",
     "canonical/raft issue 329", "snapshots and membership changes", &needs_changes_and_snapshots},
    {Mutant::single_change_no_noop, "rx.single_change_no_noop",
     "a leader starts a membership change before it has committed an entry of its own term",
     "quorum_intersection", "Ongaro, raft-dev, 10 July 2015",
     "two leaders that each start a membership change without finishing it", &needs_single},
    {Mutant::config_on_commit, "rx.config_on_commit",
     "a server adopts a configuration when it is committed instead of when it is appended",
     "config_matches_log", "etcd issues 7625 and 5004", "membership changes", &needs_changes},
    {Mutant::direct_switch, "rx.direct_switch",
     "a leader changes several servers at once without joint consensus", "quorum_intersection",
     "Ongaro's thesis, Figure 4.2", "a change in which the old and new majorities can be disjoint",
     &needs_joint},
    {Mutant::joint_union_majority, "rx.joint_union_majority",
     "joint consensus uses one majority of the union of both configurations", "commit_truth",
     "async-raft issue 62", "joint consensus while some servers are unreachable", &needs_joint},
    {Mutant::joint_leave_early, "rx.joint_leave_early",
     "a new leader appends C_new before C_old,new is committed", "quorum_intersection",
     "Camunda issue 60086", "leaders that crash during joint consensus", &needs_joint},
    {Mutant::new_leader_ignores_uncommitted_cfg, "rx.new_leader_ignores_uncommitted_cfg",
     "a new leader uses the last committed configuration instead of the latest in its log",
     "config_matches_log", "NuRaft issue 67", "a leader change during a membership change",
     &needs_changes},
    {Mutant::removed_disrupts, "rx.removed_disrupts",
     "a server that knows it was removed keeps starting elections", "leader_stable",
     "Ongaro's thesis, 4.2.3", "a removal, demand/max_leaders, and no stickiness",
     &needs_removal_and_no_stickiness},
    {Mutant::retire_too_early, "rx.retire_too_early",
     "a server stops voting and campaigning before its removal is committed",
     "leader_elected_in_core", "CCF issues 5973 and 5919",
     "a leader that crashes before a removal is committed", &needs_changes},
    {Mutant::learner_votes, "rx.learner_votes",
     "replicas on learners count toward a majority of the voters", "commit_truth",
     "Ongaro's thesis, 4.2.1", "learners", &needs_learners},
    {Mutant::member_reborn, "rx.member_reborn",
     "a server whose disk was wiped rejoins with its old identity and votes again", "vote_once",
     "RethinkDB issue 5289; Ongaro's thesis, 3.8", "a wiped disk, and membership/identity",
     &needs_identity},
    {Mutant::outsider_votes, "rf.outsider_votes",
     "a candidate counts votes from servers outside its configuration", "election_safety",
     "akka-raft issue 49", "non-voting servers", &needs_spares},
    {Mutant::snap_wal_order, "rx.snap_wal_order",
     "the log prefix is discarded before the snapshot is durable", "snapshot_durable",
     "etcd issue 12691", "snapshots, and crashes during disk writes", &needs_snapshots},
    {omit_prefix_truncation, "rx.snap_keeps_prefix",
     "the entries that a snapshot covers stay on disk", "log_bounded", "Raft paper, section 7",
     "snapshots", &needs_snapshots},
    {Mutant::snap_heartbeat_stop, "rx.snap_heartbeat_stop",
     "a leader stops sending heartbeats while it sends a snapshot", "core_converges",
     "SandTable, WRaft bug 8",
     "snapshots that take longer than an election timeout, and idle clients", &needs_snapshots},
    {Mutant::readindex_no_noop, "rx.readindex_no_noop",
     "a leader serves reads before it has committed an entry of its own term", "no_stale_read",
     "Ongaro's thesis, 6.4; etcd issue 7331, TiKV issue 9239",
     "reads set to read_index or lease, and leader changes", &needs_reads_past_the_log},
    {Mutant::read_no_round, "rx.read_no_round",
     "a leader serves reads without confirming its leadership with a quorum", "no_stale_read",
     "Kingsbury, Jepsen: etcd and Consul, 2014; Xraft issue 40",
     "reads set to read_index, and partitioned leaders", &needs_read_index},
    {Mutant::lease_drift, "rx.lease_drift",
     "a lease lasts a full election timeout, with no margin for clock drift", "lease_exclusion",
     "Ongaro's thesis, 6.4.1; TiKV issue 964, SOFAJRaft issue 34",
     "reads set to lease, clock drift within clock_drift_ppm, and partitioned leaders",
     &needs_drift},
    {Mutant::lease_survives_transfer, "rx.lease_survives_transfer",
     "a leader keeps its lease after it has sent TimeoutNow", "lease_exclusion",
     "TiKV issue 1593, etcd issue 12704, raft-rs issue 234",
     "reads set to lease, leadership transfers, and an old leader partitioned from the new one",
     &needs_lease_and_transfer},
    {Mutant::lease_no_stickiness, "rx.lease_no_stickiness",
     "servers vote for other candidates during a lease that they granted", "lease_exclusion",
     "Ongaro's thesis, 6.4.1",
     "reads set to lease, and early elections caused by crashes or partitions", &needs_lease},
    {Mutant::prevote_bumps_term, "rx.prevote_bumps_term",
     "a pre-candidate increments its term when it sends PreVote", "leader_stable",
     "Ongaro's thesis, 9.6",
     "pre_vote, demand/max_leaders, and a server that is partitioned repeatedly",
     &needs_stability_and_pre_vote},
    {Mutant::prevote_ignored_low_term, "rx.prevote_ignored_low_term",
     "a server ignores a PreVote request with a stale term instead of rejecting it",
     "leader_elected_in_core", "etcd issue 8243, canonical/raft issue 279, Openraft issue 1796",
     "pre_vote, and a server with a higher term and a shorter log than the others",
     &needs_pre_vote},
    {Mutant::prevote_mixed, "rx.prevote_mixed",
     "odd-numbered servers run an old release that neither sends nor answers PreVote",
     "leader_elected_in_core", "etcd issue 8501",
     "pre_vote, and a quorum that needs servers of both releases", &needs_pre_vote},
    {Mutant::checkquorum_no_help, "rx.checkquorum_no_help",
     "a server does not reply to a leader with a lower term", "leader_elected_in_core",
     "etcd pull requests 5451 and 5468",
     "stickiness without pre_vote, and a server that was partitioned", &needs_stickiness},
    {Mutant::no_checkquorum, "rx.no_checkquorum",
     "a leader does not step down when it loses contact with a quorum", "available",
     "Ongaro's thesis, 6.2",
     "check_quorum, demand/max_outage, and a leader that can send but not receive",
     &needs_check_quorum},
    {Mutant::no_checkdisk, "rx.no_checkdisk", "a leader does not step down when its disk hangs",
     "available",
     "Huang et al., Gray Failure: The Achilles' Heel of Cloud-Scale Systems, HotOS 2017",
     "check_disk, demand/max_outage, and a leader whose disk hangs", &needs_check_disk},
    {Mutant::transfer_stuck, "rx.transfer_stuck",
     "a deposed leader keeps its pending leadership transfer and rejects commands when it is "
     "re-elected",
     "operations_complete", "hashicorp/raft issue 696",
     "leadership transfers, and leaders that are re-elected", &needs_transfer},
    {Mutant::follower_read_local, "rx.follower_read_local",
     "a follower serves reads without getting a read index from the leader", "no_stale_read",
     "Ongaro's thesis, 6.4", "follower_reads", &needs_follower_reads},
    {Mutant::pipeline_no_rollback, "rx.pipeline_no_rollback",
     "a pipelining leader does not reset nextIndex after a message is lost", "core_converges",
     "PySyncObj issue 167", "pipeline, and a network that loses messages", &needs_pipeline},
    {Mutant::vote_nonatomic, "rf.vote_nonatomic",
     "currentTerm and votedFor are written separately, and the vote is sent after the first write",
     "vote_once", "hashicorp/raft issue 661", "a slow disk, and a crash between two writes",
     &needs_two_servers},
    {Mutant::forget_vote_stepdown, "rf.forget_vote_stepdown",
     "a candidate clears votedFor when it steps down within the same term", "vote_once",
     "akka-raft issue 56 (Scott, Fuzzing Raft for Fun and Profit)",
     "three candidates in one term, delays as long as election timeouts, and no_op off",
     &needs_no_no_op},
    {Mutant::match_regress, "rf.match_regress", "a stale AppendEntries reply decreases matchIndex",
     "match_monotonic", "RaftOS issue 25, PySyncObj issue 167",
     "a network that reorders or duplicates messages", &needs_two_servers},
    {&applies_early, "rf.apply_before_persist",
     "a leader counts its own replica of an entry, and replies, before the entry is durable",
     "linearizable", "etcd issue 14370", "a single server, a disk with write latency, and crashes",
     &needs_clients},
    {Mutant::leader_votes, "rf.leader_votes",
     "a leader votes for another candidate in its own term", "vote_once",
     "daos-stack/raft issue 70",
     "two candidates in one term, delays as long as election timeouts, and no_op off",
     &needs_no_no_op},
    {Mutant::zero_index, "rf.zero_index",
     "the consistency check treats index 1 as the empty prefix and skips its term", "log_matching",
     "akka-raft issue 58", "two leaders that write different first entries", &needs_two_servers},
    {Mutant::next_le_match, "rf.next_le_match",
     "a leader does not advance nextIndex with matchIndex", "next_gt_match",
     "PySyncObj issue 167, willemt/raft pull request 118", "pipeline off", &needs_no_pipeline},
    {Mutant::commit_scan_break, "rf.commit_scan_break",
     "a leader's search for entries to commit stops at the first entry of an earlier term",
     "operations_complete", "RaftOS issue 30", "a leader that crashes with uncommitted entries",
     &needs_clients},
    {Mutant::retry_empty, "rf.retry_empty",
     "a leader retries a rejected AppendEntries without entries but treats them as sent",
     "operations_complete", "willemt/raft pull request 118", "a network that loses messages",
     &needs_two_servers},
    {Mutant::nack_overwrites, "rf.nack_overwrites",
     "each rejected AppendEntries resets nextIndex to the end of the leader's log",
     "core_converges", "CCF issue 3723", "a follower that misses at least two entries",
     &needs_two_servers},
    {Mutant::nack_wrong_index, "rf.nack_wrong_index",
     "a follower with a conflicting log returns the end of its log as the nextIndex hint",
     "core_converges", "CCF issue 2835",
     "a server that crashes or is partitioned with unreplicated entries", &needs_two_servers},
    {Mutant::timer_reset_on_any_rv, "rf.timer_reset_on_any_rv",
     "a rejected RequestVote resets the election timer", "leader_elected_in_core",
     "Howard and others, Students' Guide to Raft (MIT 6.824)",
     "a narrow range of election timeouts, and a server whose log is out of date",
     &needs_two_servers},
    {Mutant::apply_uncommitted, "rf.apply_uncommitted",
     "a follower applies entries before they are committed", "state_machine_safety",
     "Raft, 5.3: an entry is applied once it is committed",
     "leaders that crash with uncommitted entries", &needs_two_servers},
    {Mutant::amnesia_restart, "rf.amnesia_restart",
     "a server restarts with its old identity but without its persistent state", "term_monotonic",
     "akka-raft issue 62", "a server that crashes and restarts", &needs_two_servers},
    {Mutant::apply_twice, "rf.apply_twice",
     "the persisted lastApplied is one behind the state that it describes", "state_machine_safety",
     "Ongaro's thesis, 3.8", "snapshots, and servers that crash", &needs_snapshots},
    {Mutant::lazy_leader_init, "rf.lazy_leader_init",
     "a re-elected leader reuses nextIndex and matchIndex from its previous term", "match_truth",
     "akka-raft issue 58; Raft, Figure 2: \"reinitialized after election\"",
     "leaders that are partitioned with unreplicated entries and later re-elected",
     &needs_two_servers},
    {Mutant::stale_ack, "rf.stale_ack",
     "a leader counts AppendEntries replies from an earlier term", "match_truth",
     "Howard and others, Students' Guide to Raft (MIT 6.824), \"Term confusion\"",
     "replies delayed for longer than a term, and leaders that are re-elected", &needs_two_servers},
    {Mutant::snap_drops_log, "rx.snap_drops_log",
     "InstallSnapshot discards the entries that follow the snapshot even if the log matches it",
     "snapshot_keeps_log", "Raft, Figure 13, step 6",
     "snapshots, and delayed or duplicated messages", &needs_snapshots},
    {Mutant::stale_refusal, "rx.stale_refusal",
     "a leader counts a rejection of an earlier term's request as a ReadIndex acknowledgement",
     "no_stale_read", "Ordain 0.3; Students' Guide to Raft (MIT 6.824), \"Term confusion\"",
     "reads set to read_index, requests delayed for longer than a term, and leaders that are "
     "re-elected",
     &needs_read_index},
    {Mutant::retry_storm, "rf.retry_storm",
     "a leader appends every retry of a command that it is already replicating",
     "operations_complete", "Ordain 0.8",
     "clients whose retries arrive faster than the leader commits", &needs_clients_of_two},
    {Mutant::sole_voter_ignores_reads, "rx.sole_voter_ignores_reads",
     "a leader that is the only voter ignores a learner's ReadIndex request", "operations_complete",
     "etcd issue 10589", "follower reads, one voter and a learner", &needs_reading_learners},
    {Mutant::transfer_prevotes, "rx.transfer_prevotes",
     "TimeoutNow starts a PreVote, which fails while the leader is alive", "admin_completes",
     "canonical/raft issue 203", "PreVote and a leadership transfer", &needs_pre_vote_and_transfer},
    {Mutant::leader_not_sticky, "rx.leader_not_sticky",
     "a leader grants votes and pre-votes although a quorum still replies", "leader_stickiness",
     "braft issue 366", "PreVote or stickiness, and a follower that misses heartbeats",
     &needs_pre_vote_or_stickiness},
    {Mutant::ack_before_removal, "rx.ack_before_removal",
     "a leader that adds a server again accepts replies from before its removal", "match_truth",
     "tikv/raft-rs issue 571; Ordain 0.9",
     "a server that is removed, wiped and added in one term without catch_up, and a delayed reply",
     &needs_changes},
    {Mutant::snap_loop, "rx.snap_loop",
     "a leader always discards the entries that a follower needs after installing a snapshot",
     "no_snapshot_loop", "hashicorp/consul issue 9609; Ordain 0.9",
     "steady writes, and a snapshot whose transfer takes longer than the interval between "
     "snapshots",
     &needs_snapshots},
};

}  // namespace

const std::vector<MutantInfo>& mutants() {
  static const std::vector<MutantInfo> table(std::begin(kMutants), std::end(kMutants));
  return table;
}

}  // namespace ordain::raft
