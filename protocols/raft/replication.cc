// AppendEntries, the leader's side: section 5.3, and section 10.2.1 of the thesis for pipelining
// and for writing to the leader's own disk in parallel.
//
// A pipelining leader sends a follower what it has not sent yet and moves next_index on without
// waiting. What got lost shows at the next heartbeat, whose prev_log_index is the last entry sent:
// the follower rejects it, and the leader goes back to where their logs part. Rejections may come
// in groups (each message behind a gap is rejected); `round` tells those that have been dealt with.
//
// A follower that has rejected something is probed (Following): it gets one message at a time until
// it accepts one. Otherwise, where the network reorders, most of a long queue is rejected for
// coming too early, and those answers drown the one that tells where the logs part.
//
// Entries and snapshot chunks are not resent while they may be in flight: on a slow link the copies
// would queue without bound. Heartbeats are empty, and a reply to one that was sent after the data
// (`waiting_for`) shows that the data or its reply was lost.
#include <algorithm>

#include "protocols/raft/server.h"

namespace ordain::raft {
namespace {

// Whether the follower refused the request for its term; any other refusal names an index. Such a
// reply carries the follower's term, which the receiver may lead by now, but the round of a request
// from an earlier term. It acknowledges nothing.
bool refuses_old_term(const AppendEntriesReply& reply) {
  return !reply.success && reply.index == 0;
}

// Whether a follower that needs a snapshot gets a piece instead of this heartbeat: none is in
// flight, or a small one is and no heartbeat has followed it. One cheap retry hides most losses.
bool piece_is_due(const Progress& to, const Config& config) {
  constexpr uint64_t kFewItems = 16;
  if (to.state != Following::snapshot || to.waiting_for == 0) return true;
  const uint64_t left = to.sending.as<Snapshot>().machine.items() - to.sent_items;
  return to.backed_off < to.waiting_for &&
         std::min<uint64_t>(left, config.snapshot.chunk) <= kFewItems;
}

}  // namespace

void Progress::encode(Encoder& out) const {
  const auto add = [&](const auto&... fields) { (ordain::encode(out, fields), ...); };
  constexpr uint64_t kExtended = ~uint64_t{0};  // never a next_index
  if ((first_round | last_snapshot | log_allowance) != 0) {
    add(kExtended, first_round, last_snapshot, log_allowance);
  }
  add(next_index, match_index, state, waiting_for, backed_off, acknowledged_round, acknowledged_at,
      heard_at, sending, sent_items);
}

void Server::append_as_leader(const kv::Command& command, Ctx& ctx) {
  append_entry(Payload::make(Entry{current_term, command.stamped(ctx.now())}), ctx);
}

void Server::append_entry(Payload entry, Ctx& ctx) {
  log.append(entry);
  const uint64_t index = log.last_index();
  ctx.append_payload(Area::log, index, std::move(entry));
  if (progress[self.value].match_index + 1 == index) watch_disk(ctx);
  if (log.holds_configuration(index)) configuration_appended(index, ctx);
  collect(ctx);
  ctx.fact(Appended{index, current_term, log.prefix_hash(index)});
  // Arrives once the entry is on its own disk.
  ctx.send(self, AppendEntriesReply{current_term, round, true, index, 0, {}});
}

// Sends at once, or waits a little for more to send with it: until the batch is full or the delay
// is over. The leader's own disk does not wait.
void Server::collect(Ctx& ctx) {
  const auto& config = ctx.config();
  if (config.batch_delay <= Duration{} || log.last_index() - sent >= config.max_batch) {
    return replicate(ctx);
  }
  if (!collecting) ctx.set_timer(Timer::batch, config.batch_delay);
  collecting = true;
}

void Server::replicate(Ctx& ctx) {
  if (collecting) ctx.cancel_timer(Timer::batch);
  collecting = false;
  sent = log.last_index();
  ++round;
  SharedAppend shared;
  const ServerSet to = recipients();
  to.for_each([&](NodeId follower) {
    if (follower != self) replicate_to(follower, shared, ctx);
  });
}

Progress Server::fresh_progress(const Ctx& ctx) const {
  Progress fresh;
  fresh.next_index = log.last_index() + 1;
  if (ctx.config().notes_contact()) fresh.heard_at = ctx.config().clock(ctx);
  return fresh;
}

void Server::replicate_to(NodeId follower, SharedAppend& shared, Ctx& ctx) {
  const auto& config = ctx.config();
  Progress& to = progress[follower.value];
  if (to.next_index <= log.base_index()) {  // it needs what this log has forgotten
    if (to.state != Following::snapshot) send_snapshot(follower, ctx);
    return;
  }
  while (uint64_t entries = sendable(to, config)) {
    if (entries > 1 && ctx.buggify(Pick::short_batch)) entries /= 2;
    send_append(follower, entries, shared, ctx);
    if (sends_ahead(to, config)) {
      to.next_index += entries;
    } else {
      to.waiting_for = round;
    }
  }
}

bool Server::sends_ahead(const Progress& follower, const Config& config) {
  return config.pipeline && follower.state == Following::replicate;
}

// How many entries may go to this follower now.
uint64_t Server::sendable(const Progress& follower, const Config& config) const {
  if (follower.next_index > sent) return 0;
  const uint64_t unsent = sent + 1 - follower.next_index;
  if (!sends_ahead(follower, config)) {
    return follower.waiting_for != 0 ? 0 : std::min<uint64_t>(unsent, config.max_batch);
  }
  const uint64_t unanswered = follower.next_index - 1 - follower.match_index;
  const uint64_t window = unanswered < config.inflight ? config.inflight - unanswered : 0;
  return std::min({unsent, uint64_t{config.max_batch}, window});
}

// 5.2: at regular intervals, the leader sends empty AppendEntries as heartbeats. Without
// pipelining, they carry unacknowledged entries if none are in flight.
void Server::send_heartbeats(Ctx& ctx) {
  const auto& config = ctx.config();
  report_lease(ctx);
  ++round;
  SharedAppend shared;
  const ServerSet recipient = recipients();
  for (uint32_t i = 0; i < ctx.servers(); ++i) {
    if (NodeId(i) == self || !recipient.contains(NodeId(i))) continue;
    Progress& to = progress[i];
    if (to.next_index <= log.base_index()) {
      if (config.broken(Mutant::snap_heartbeat_stop)) break;
      if (piece_is_due(to, config)) {
        send_snapshot(NodeId(i), ctx);
        to.waiting_for = round;
      } else {
        send_append(NodeId(i), 0, shared, ctx);
      }
      to.backed_off = round;  // the snapshot deals with every rejection so far
      continue;
    }
    const uint64_t again = config.pipeline ? 0 : sendable(to, config);
    send_append(NodeId(i), again, shared, ctx);
    if (again > 0) to.waiting_for = round;
  }
  ctx.set_timer(Timer::heartbeat, config.heartbeat);
}

// Urgent: an entry may reach the followers' disks before the leader's own, which counts as one of
// the quorum only once it is durable there too.
void Server::send_append(NodeId follower, uint64_t entries, SharedAppend& shared, Ctx& ctx) {
  // A heartbeat to a follower that needs a snapshot names the snapshot's last entry.
  const uint64_t next = std::max(progress[follower.value].next_index, log.base_index() + 1);
  if (!shared.message || shared.next_index != next || shared.entries != entries) {
    AppendEntries request{current_term, next - 1, log.term_at(next - 1), commit_index, round,
                          {},           {}};
    if (ctx.config().reads == Reads::lease) request.sent_at = ctx.config().clock(ctx);
    request.entries.reserve(entries);
    for (uint64_t i = 0; i < entries; ++i) request.entries.push_back(log.payload(next + i));
    shared = {next, entries, Payload::make(std::move(request))};
  }
  ctx.send_payload_urgent(follower, shared.message);
}

// The follower's log is known to hold what this one holds up to `index`.
void Server::matched(NodeId follower, uint64_t index, Ctx& ctx) {
  const auto& config = ctx.config();
  Progress& to = progress[follower.value];
  to.match_index = config.broken(Mutant::match_regress) ? index : std::max(to.match_index, index);
  if (!config.broken(Mutant::next_le_match)) to.next_index = std::max(to.next_index, index + 1);
  const bool snapshot_arrived =
      to.state == Following::snapshot && to.match_index >= to.sending.as<Snapshot>().last_index;
  if (snapshot_arrived) to.probe();
  report_match(follower, ctx);
}

void Server::report_match(NodeId follower, Ctx& ctx) const {
  if (!configuration.votes(follower)) return;  // a learner may begin again at any time
  const Progress& its = progress[follower.value];
  const uint64_t index = its.match_index;
  const uint64_t prefix = index > log.last_index() ? kNoPrefix : log.prefix_hash(index);
  ctx.fact(Matched{follower, index, its.next_index, current_term, prefix});
}

void Server::handle(const AppendEntriesReply& reply, NodeId follower, Ctx& ctx) {
  const auto& config = ctx.config();
  if (role != Role::leader) return;
  if (reply.term < current_term && !config.broken(Mutant::stale_ack)) return;
  if (refuses_old_term(reply) && !config.broken(Mutant::stale_refusal)) return;
  Progress& from = progress[follower.value];
  if (reply.round < from.first_round) return;
  heard_from(from, reply, ctx);
  if (reply.round >= from.waiting_for) from.waiting_for = 0;
  if (!reply.success) return back_off(reply, follower, ctx);
  if (from.state == Following::probe) from.state = Following::replicate;

  if (reply.index > from.match_index || config.broken(Mutant::match_regress)) {
    matched(follower, reply.index, ctx);
    if (follower == self) watch_disk(ctx);
    advance_commit_index(ctx);
    if (role != Role::leader) return;  // it has committed its own removal
  }
  if (!configuration.votes(follower)) outsider_matched(reply, follower, ctx);
  if (follower == transfer_to) hand_over_if_caught_up(ctx);
  serve_reads(ctx);
  if (follower == self || from.next_index > sent) return;
  ++round;
  SharedAppend shared;
  replicate_to(follower, shared, ctx);
}

// 5.3: after a refusal, the leader tries again further back in its log, by a whole term at a time
// where the follower names the term that conflicts.
void Server::back_off(const AppendEntriesReply& reply, NodeId follower, Ctx& ctx) {
  const auto& config = ctx.config();
  Progress& from = progress[follower.value];
  serve_reads(ctx);  // who refuses to append acknowledges the leader all the same
  if (reply.round <= from.backed_off || from.state == Following::snapshot) return;
  if (ctx.config().broken(Mutant::pipeline_no_rollback)) return;
  uint64_t next = reply.index;
  if (reply.conflict_term != 0) {
    if (const uint64_t last = log.last_index_of_term(reply.conflict_term)) next = last + 1;
  }
  if (config.broken(Mutant::nack_overwrites)) next = log.last_index();
  from.next_index = std::clamp(next, from.match_index + 1, from.next_index);
  from.backed_off = round;
  from.probe();
  ctx.fact(BackedOff{follower, from.next_index});
  ++round;
  SharedAppend shared;
  if (config.broken(Mutant::retry_empty)) {
    send_append(follower, 0, shared, ctx);
    from.next_index = log.last_index() + 1;
  }
  replicate_to(follower, shared, ctx);
}

}  // namespace ordain::raft
