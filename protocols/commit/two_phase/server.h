// Two-phase commit: Gray, "Notes on Data Base Operating Systems", 1978; BHG 7.4. A site is
// coordinator of the transactions that clients bring to it, and participant in all that touch its
// data:
//
//   coordinator.cc  asks for votes, decides, and tells everybody until all know
//   participant.cc  votes, and then waits: it has given up its right to decide by itself
//   server.cc       starting, and recovering both roles from the DT log (7.4, "Recovery")
//
// The work before the vote is the site's own (protocols/commit/site.h).
#pragma once

#include <map>
#include <set>
#include <variant>

#include "protocols/commit/dt_log.h"
#include "protocols/commit/site.h"
#include "protocols/commit/two_phase/config.h"
#include "protocols/commit/two_phase/messages.h"

namespace ordain::two_phase {

using commit::Reason;
using commit::Standing;

// A transaction at its coordinator, from the request for votes until nobody needs to ask any more.
struct Ballot {
  Parties participants;
  std::set<NodeId> awaited;  // votes, then acknowledgements
  std::set<NodeId> yes;      // votes
  Standing standing = Standing::uncertain;
  BOOST_DESCRIBE_CLASS(Ballot, (), (participants, awaited, yes, standing), (), ())
};

// A participant's uncertainty: from its "yes" until it knows the decision.
struct Doubt {
  NodeId coordinator;
  Parties participants;
  LocalTime since;
  bool told = false;  // it was reported
  BOOST_DESCRIBE_CLASS(Doubt, (), (coordinator, participants, since, told), (), ())
};

struct Server {
  using Ctx = Context<Server>;
  using Config = two_phase::Config;
  using Messages = std::variant<kv::Request, commit::Execute, commit::Executed, commit::RollBack,
                                commit::Probe, Prepare, VoteCast, Decision, Acknowledged, Inquiry>;
  using Timer = commit::Timer;
  using Area = commit::Area;
  using Records = std::variant<commit::LifeRecord, commit::PreparedRecord, commit::EndedRecord,
                               CollectingRecord, DecidedRecord, ForgottenRecord>;

  commit::Site site;
  commit::DtLog log;
  std::map<Txn, Ballot> ballots;
  std::map<Txn, Doubt> doubts;
  BOOST_DESCRIBE_CLASS(Server, (), (site, log, ballots, doubts), (), ())

  Server(const Config& config, NodeId id);
  static Server recover(const Config& config, NodeId id, const Durable& disk);

  void on_start(Ctx& ctx);
  void on_action(const ActionCall&, Ctx& ctx) { site.on_action(ctx); }
  void on_timer(Timer timer, uint64_t txn, Ctx& ctx);
  // For a server that has this one in it (protocols/sharding/store): after a crash, a record of the
  // log; and the coordinator's request, once it has a timestamp for the transaction.
  void take_back(const Payload& record, const Config& config);
  void ask_for_votes(Txn txn, const Parties& participants, LocalTime at, Ctx& ctx);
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
  // coordinator.cc
  void handle(const commit::Executed& message, NodeId from, Ctx& ctx);
  void handle(const VoteCast& message, NodeId from, Ctx& ctx);
  void give_up_waiting(Txn txn, Ctx& ctx);
  void decide(Txn txn, Outcome outcome, Reason reason, Ctx& ctx);
  void write_decision(Txn txn, Outcome outcome, const std::set<NodeId>& told, Ctx& ctx);
  void tell(Txn txn, Ctx& ctx);
  void tell_presumed(Txn txn, NodeId participant, Ctx& ctx);
  void handle(const Acknowledged& message, NodeId from, Ctx& ctx);

  // participant.cc
  void handle(const Prepare& request, NodeId coordinator, Ctx& ctx);
  void vote(Txn txn, Vote vote, NodeId coordinator, Ctx& ctx);
  void handle(const Decision& decision, NodeId from, Ctx& ctx);
  void end_doubt(Txn txn, Outcome outcome, Reason reason, Ctx& ctx);
  void ask_for_decision(Txn txn, Ctx& ctx);
  void handle(const Inquiry& inquiry, NodeId from, Ctx& ctx);
  void help(const Inquiry& inquiry, NodeId from, Ctx& ctx);
};

// Whether participants acknowledge this outcome, and write it down by force: what is presumed they
// could also learn by asking.
constexpr bool acknowledges(Outcome outcome, Presumption presumption) {
  return presumption == Presumption::nothing ||
         (presumption == Presumption::abort) == (outcome == Outcome::commit);
}

}  // namespace ordain::two_phase
