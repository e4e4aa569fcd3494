// Log compaction: section 7 and chapter 5 of the thesis. A server decides for itself when to
// compact, and never compacts an uncommitted entry.
#include "protocols/raft/snapshot.h"

#include "protocols/raft/server.h"

namespace ordain::raft {

// If a transfer takes longer than the interval between snapshots, the entries behind the snapshot
// are gone when it arrives, and the follower needs the next one (hashicorp/consul issue 9609). With
// each further snapshot that it sends, the leader therefore lets its log grow at least twice as
// long. The follower keeps this allowance for the term, in case it falls behind again. It is
// finite, so a follower that has crashed cannot stop compaction.
bool Server::postpone_compaction() {
  if (role != Role::leader) return false;
  bool postpone = false;
  recipients().for_each([&](NodeId follower) {
    Progress& its = progress[follower.value];
    const bool caught_up = its.match_index > its.last_snapshot && its.next_index > last_applied;
    if (caught_up) its.last_snapshot = 0;
    const bool needs_log = !caught_up || its.state != Following::replicate;
    if (needs_log && last_applied - log.base_index() < its.log_allowance) postpone = true;
  });
  return postpone;
}

// The snapshot is on disk before the entries that it stands for are gone from there: two writes, in
// this order. A crash between them leaves both, and recovery finishes the work.
void Server::compact(Ctx& ctx) {
  if (postpone_compaction()) return;
  const auto& config = ctx.config();
  Snapshot taken = take_snapshot(ctx);
  const uint64_t configured = taken.configuration_index;
  const uint64_t end = taken.last_index;
  snapshot = Payload::make(std::move(taken));
  log.compact_to(end);
  if (config.broken(Mutant::snap_wal_order)) {
    ctx.truncate_before(Area::log, end + 1);
    ctx.flush();
    ctx.put_payload(Area::snapshot, snapshot);
  } else {
    ctx.put_payload(Area::snapshot, snapshot);
    ctx.flush();
    ctx.truncate_before(Area::log, end + 1);
  }
  ctx.fact(SnapshotTaken{last_applied, log.prefix_hash(last_applied), machine.hash, configured});
}

// A snapshot records the configuration that was in force at its last index. The index goes with the
// state, in one write: of a persistent state machine the last applied index must be persistent, too
// (thesis, 3.8), or a server that comes back applies an entry again.
Snapshot Server::take_snapshot(const Ctx& ctx) const {
  const auto& config = ctx.config();
  Snapshot out;
  out.last_index = config.broken(Mutant::apply_twice) ? last_applied - 1 : last_applied;
  out.last_term = log.term_at(out.last_index);
  out.prefix_hash = log.prefix_hash(out.last_index);
  out.configuration = config.broken(Mutant::snap_no_config)
                          ? initial_configuration(ctx)
                          : configuration_at(out.last_index, out.configuration_index, ctx);
  out.machine = machine;
  if (config.broken(Mutant::snap_no_sessions)) out.machine.sessions.clear();
  return out;
}

}  // namespace ordain::raft
