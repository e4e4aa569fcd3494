// Paxos Commit: Gray and Lamport, "Consensus on Transaction Commit", ACM TODS 2006. Whether a
// participant is prepared is settled by an instance of Paxos of its own, among acceptors that all
// instances of the transaction share; it commits if "prepared" is chosen in each of them. A site
// plays every role:
//
//   coordinator.cc  asks for votes, learns what is chosen in ballot 0, and tells everybody
//   participant.cc  votes in its own instance, and then waits for the outcome
//   acceptor.cc     remembers for all instances of a transaction
//   leader.cc       takes a transaction over by a higher ballot, when nothing else is heard of it
//   server.cc       starting, and recovering all roles from the DT log
//
// The work before the vote is the site's own (protocols/commit/site.h).
#pragma once

#include <map>
#include <variant>

#include "protocols/commit/dt_log.h"
#include "protocols/commit/paxos/config.h"
#include "protocols/commit/paxos/messages.h"
#include "protocols/commit/site.h"
#include "sim/base/node_bits.h"

namespace ordain::paxos_commit {

using commit::Reason;
using commit::Standing;

// A transaction at its coordinator, from the request for votes until nobody needs to be told.
struct Tally {
  Parties participants;
  NodeBits acceptors;  // that have accepted all votes in ballot 0
  Votes votes;         // as one of them knows them
  NodeBits awaited;    // participants that have not acknowledged the outcome
  Standing standing = Standing::uncertain;
  BOOST_DESCRIBE_CLASS(Tally, (), (participants, acceptors, votes, awaited, standing), (), ())
};

// A participant's uncertainty: from its "yes" until it knows the outcome.
struct Doubt {
  Roster roster;
  LocalTime since;
  bool told = false;  // it was reported
  BOOST_DESCRIBE_CLASS(Doubt, (), (roster, since, told), (), ())
};

// A transaction that this site leads by a ballot above 0.
struct Takeover {
  Roster roster;
  Ballot ballot;
  uint32_t attempts = 0;
  NodeBits promised;  // acceptors
  NodeBits accepted;  // acceptors
  Ballot highest;     // in which any of them had accepted something
  Votes votes;        // which is this; then all that is proposed
  NodeBits silent;    // participants of whom nothing was accepted
  BOOST_DESCRIBE_CLASS(Takeover, (),
                       (roster, ballot, attempts, promised, accepted, highest, votes, silent), (),
                       ())
};

struct Server {
  using Ctx = Context<Server>;
  using Config = paxos_commit::Config;
  using Messages = std::variant<kv::Request, commit::Execute, commit::Executed, commit::RollBack,
                                commit::Probe, Prepare, VoteCast, Acceptance, Claim, Promise,
                                Proposal, Refusal, Decision, Acknowledged>;
  using Timer = commit::Timer;
  using Area = commit::Area;
  using Records = std::variant<commit::LifeRecord, commit::PreparedRecord, commit::EndedRecord,
                               AcceptorRecord, ForgottenRecord>;

  commit::Site site;
  commit::DtLog log;
  std::map<Txn, Tally> tallies;
  std::map<Txn, Doubt> doubts;
  std::map<Txn, Acceptor> acceptors;
  std::map<Txn, Takeover> takeovers;
  uint64_t round = 0;  // the highest that it has used in this life, or heard of
  BOOST_DESCRIBE_CLASS(Server, (), (site, log, tallies, doubts, acceptors, takeovers, round), (),
                       ())

  Server(const Config& config, NodeId id);
  static Server recover(const Config& config, NodeId id, const Durable& disk);

  void on_start(Ctx& ctx);
  void on_action(const ActionCall&, Ctx& ctx) { site.on_action(ctx); }
  void on_timer(Timer timer, uint64_t txn, Ctx& ctx);
  template <class M>
  void on(const M& message, NodeId from, Ctx& ctx) {
    if (log.halted) return;
    if constexpr (requires { site.on(message, from, ctx); }) {
      site.on(message, from, ctx);
    } else {
      handle(message, from, ctx);
    }
  }

 private:
  // server.cc
  void take_back(const Payload& record);

  // coordinator.cc
  void handle(const commit::Executed& message, NodeId from, Ctx& ctx);
  void count_votes(const Acceptance& message, NodeId acceptor, Ctx& ctx);
  void give_up_waiting(Txn txn, Ctx& ctx);
  void decide(Txn txn, Outcome outcome, Reason reason, Ctx& ctx);
  void tell(Txn txn, Ctx& ctx);
  void handle(const Acknowledged& message, NodeId from, Ctx& ctx);
  void forget(Txn txn, Ctx& ctx);

  // participant.cc
  void handle(const Prepare& request, NodeId coordinator, Ctx& ctx);
  void vote(Txn txn, const Roster& roster, Vote vote, Reason objection, Ctx& ctx);
  void handle(const Decision& decision, NodeId from, Ctx& ctx);
  void end_doubt(Txn txn, Outcome outcome, Ctx& ctx);

  // acceptor.cc
  void handle(const VoteCast& cast, NodeId participant, Ctx& ctx);
  void handle(const Claim& claim, NodeId leader, Ctx& ctx);
  void handle(const Proposal& proposal, NodeId leader, Ctx& ctx);
  void accept(Txn txn, Ctx& ctx);
  void remember(Txn txn, Ctx& ctx);

  // leader.cc
  void wait_for_decision(Txn txn, const Roster& roster, Ctx& ctx);
  void take_over(Txn txn, Ctx& ctx);
  void lead(Txn txn, const Roster& roster, Ctx& ctx);
  void handle(const Promise& promise, NodeId acceptor, Ctx& ctx);
  void propose(Txn txn, Ctx& ctx);
  void handle(const Acceptance& message, NodeId acceptor, Ctx& ctx);
  void announce(Txn txn, Ctx& ctx);
  void handle(const Refusal& refusal, NodeId acceptor, Ctx& ctx);
};

// To the transaction's first so many acceptors.
void send_to_acceptors(const Payload& message, NodeId coordinator, uint32_t count,
                       Server::Ctx& ctx);

inline bool has(const Votes& votes, Vote vote) {
  for (const auto& [participant, cast] : votes) {
    if (cast == vote) return true;
  }
  return false;
}

// What comes of these votes, once they are chosen.
Outcome outcome_of(const Votes& votes, const Config& config);

}  // namespace ordain::paxos_commit
