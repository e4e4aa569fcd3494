// Section 5.1, Figure 4: the roles and what leads from one to another.
#include "protocols/raft/server.h"

namespace ordain::raft {

// On meeting a higher term: the server adopts it and becomes a follower at once.
void Server::become_follower(uint64_t term, Ctx& ctx) {
  const Role before = role;
  const uint64_t term_before = current_term;
  role = Role::follower;
  leader = kNoNode;
  go_to_term(term, ctx);
  drop_reads();
  if (before == Role::follower || before == Role::pre_candidate) return;
  ctx.fact(SteppedDown{term_before, before == Role::leader, StepDown::higher_term});
  if (before == Role::leader) stop_leading(ctx);
}

void Server::go_to_term(uint64_t term, Ctx& ctx) {
  current_term = term;
  voted_for = kNoNode;
  save_hard_state(ctx);
  ctx.fact(TermAdvanced{term});
}

// Within its term.
void Server::step_down(StepDown reason, Ctx& ctx) {
  role = Role::follower;
  leader = kNoNode;
  drop_reads();
  const SteppedDown told{current_term, true, reason};
  reason == StepDown::disk_hangs ? ctx.fact_urgent(told) : ctx.fact(told);
  stop_leading(ctx);
}

void Server::stop_leading(Ctx& ctx) {
  ctx.cancel_timer(Timer::heartbeat);
  ctx.cancel_timer(Timer::batch);
  if (ctx.config().check_disk) ctx.cancel_timer(Timer::disk);
  end_transfer(ctx);
  draw_election_timeout(ctx);
  restart_election_timer(ctx);
}

// The election timer has fired: no leader was heard from for so long.
void Server::stand(Ctx& ctx) {
  leader = kNoNode;
  heard_at = kNever;
  drop_reads();
  if (!may_stand(ctx)) return;
  asks_first(ctx.config()) ? become_pre_candidate(ctx) : become_candidate(Cause::timeout, ctx);
}

// 5.2: the server becomes a candidate in the next term, takes its own vote, and asks the others for
// theirs. Its own vote counts once it is on disk: it reaches the candidate as a message from
// itself.
void Server::become_candidate(Cause cause, Ctx& ctx) {
  role = Role::candidate;
  leader = kNoNode;
  drop_reads();
  ++current_term;
  voted_for = self;
  votes.clear();
  save_hard_state(ctx);
  ctx.fact(TermAdvanced{current_term});
  ctx.fact(BecameCandidate{current_term, cause == Cause::transfer});
  ctx.fact(Voted{current_term, self});
  ctx.send(self, RequestVoteReply{current_term, true});
  const uint64_t last = log.last_index();
  ask_voters(
      Payload::make(RequestVote{current_term, last, log.last_term(), cause == Cause::transfer}),
      ctx);
  draw_election_timeout(ctx);
  restart_election_timer(ctx);
}

void Server::ask_voters(const Payload& request, Ctx& ctx) {
  electorate(ctx).for_each([&](NodeId voter) {
    if (voter != self) ctx.send_payload(voter, request);
  });
}

// 5.3: next_index starts just after the leader's last entry, match_index at 0.
Leadership Server::new_leadership(const Ctx& ctx) const {
  Leadership next;
  next.progress.assign(ctx.servers(), fresh_progress(ctx));
  next.sent = log.last_index();
  next.settled_round = settled_round;  // it is set before it is used, but saved digests include it
  if (ctx.config().broken(Mutant::transfer_stuck)) next.transfer_to = transfer_to;
  if (ctx.config().broken(Mutant::lazy_leader_init) && !progress.empty()) {
    next.progress = progress;  // only its indices: an earlier term's rounds would stall replication
    for (Progress& its : next.progress) its.waiting_for = its.first_round = 0;
  }
  return next;
}

// The leader's own log is matched like any other, by its answer to itself once it is durable.
void Server::become_leader(Ctx& ctx) {
  role = Role::leader;
  leader = self;
  static_cast<Leadership&>(*this) = new_leadership(ctx);
  ctx.fact(Elected{current_term, log.last_index(), NodeBits::of(votes)});
  inherit_configuration(ctx);
  for (uint32_t i = 0; i < ctx.servers(); ++i) {  // what it begins with, should it be anything
    if (progress[i].match_index > 0) report_match(NodeId(i), ctx);
  }
  ctx.cancel_timer(Timer::election);
  ctx.send(self, AppendEntriesReply{current_term, 0, true, log.last_index(), 0, {}});
  watch_disk(ctx);
  // An entry of its own lets it commit what earlier leaders left (section 8; thesis, 6.4).
  if (ctx.config().no_op) {
    append_as_leader(kv::Command{}, ctx);
    ctx.set_timer(Timer::heartbeat, ctx.config().heartbeat);
  } else {
    send_heartbeats(ctx);
  }
  leave_joint(ctx);
}

void Server::save_hard_state(Ctx& ctx) {
  ctx.put(Area::hard_state, HardState{current_term, voted_for});
}

// 5.2: timeouts are random, so that servers seldom stand together and split the vote. A timeout is
// drawn for each wait for a leader, and each message of the leader starts it again.
void Server::draw_election_timeout(Ctx& ctx) {
  const auto& config = ctx.config();
  election_timeout =
      config.broken(Mutant::fixed_timeout)
          ? config.election_low
          : ctx.pick(Pick::election_timeout, config.election_low, config.election_high);
}

void Server::restart_election_timer(Ctx& ctx) { ctx.set_timer(Timer::election, election_timeout); }

}  // namespace ordain::raft
