// RequestVote (Figure 2; sections 5.2 and 5.4.1).
#include <algorithm>

#include "protocols/raft/quorum.h"

namespace ordain::raft {

// Figure 2, receiver implementation: 1. refuse an old term; 2. grant if the vote is free and the
// candidate's log is at least as up-to-date. The vote is on disk before the answer leaves.
void Server::handle(const RequestVote& request, NodeId candidate, Ctx& ctx) {
  if (request.term < current_term) return refuse_vote(candidate, Refusal::old_term, ctx);
  if (has_retired(ctx)) return refuse_vote(candidate, Refusal::log_behind, ctx);
  if (!vote_is_free(candidate, ctx)) {
    return refuse_vote(candidate, Refusal::voted_for_another, ctx);
  }
  if (!may_lead(request, ctx)) return refuse_vote(candidate, Refusal::log_behind, ctx);
  give_vote(candidate, ctx);
  restart_election_timer(ctx);
}

void Server::give_vote(NodeId candidate, Ctx& ctx) {
  const bool late = ctx.config().broken(Mutant::vote_nonatomic);
  if (voted_for != candidate) {
    voted_for = candidate;
    if (!late) save_hard_state(ctx);
    ctx.fact(Voted{current_term, candidate});
  }
  ctx.send(candidate, RequestVoteReply{current_term, true});
  if (late) save_hard_state(ctx);
}

void Server::refuse_vote(NodeId candidate, Refusal reason, Ctx& ctx) {
  ctx.fact(VoteRefused{current_term, candidate, reason});
  ctx.send(candidate, RequestVoteReply{current_term, false});
  if (ctx.config().broken(Mutant::timer_reset_on_any_rv)) restart_election_timer(ctx);
}

// A server has only one vote per term (5.2).
bool Server::vote_is_free(NodeId candidate, const Ctx& ctx) const {
  const auto& config = ctx.config();
  if (role == Role::leader && config.broken(Mutant::leader_votes)) return true;
  return !voted_for.valid() || voted_for == candidate || config.broken(Mutant::revote);
}

// 5.4.1: logs are compared by the term of their last entry, and length breaks a tie.
bool Server::is_up_to_date(uint64_t last_log_index, uint64_t last_log_term) const {
  if (last_log_term != log.last_term()) return last_log_term > log.last_term();
  return last_log_index >= log.last_index();
}

bool Server::may_lead(const RequestVote& request, const Ctx& ctx) const {
  return is_up_to_date(request.last_log_index, request.last_log_term) ||
         ctx.config().broken(Mutant::no_uptodate);
}

// 5.2: the candidate becomes leader once a majority of all voters has voted for it in this term.
void Server::handle(const RequestVoteReply& reply, NodeId voter, Ctx& ctx) {
  const auto& config = ctx.config();
  if (role != Role::candidate || !reply.vote_granted) return;
  if (reply.term < current_term && !config.broken(Mutant::stale_vote_resp)) return;
  const auto voted = [this](NodeId server) {
    return std::find(votes.begin(), votes.end(), server) != votes.end();
  };
  if (!voted(voter) || config.broken(Mutant::dup_votes)) votes.push_back(voter);
  const bool any = config.broken(Mutant::dup_votes) || config.broken(Mutant::outsider_votes);
  const bool won =
      any ? votes.size() >= majority(configuration.voters.size()) : quorum_of(ctx, voted);
  if (won) become_leader(ctx);
}

}  // namespace ordain::raft
