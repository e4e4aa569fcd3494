// Three-phase commit: Skeen, "Nonblocking Commit Protocols", SIGMOD 1981; BHG 7.5. Between the
// votes and the decision everybody learns that all have voted "yes" (PRE-COMMIT). So nobody commits
// while another is uncertain, and those that are left when a coordinator crashes can end the
// transaction by what they know.
//
//   coordinator.cc  asks for votes, brings everybody to pre-committed, decides
//   participant.cc  votes, and then follows whoever leads
//   termination.cc  takes over from a coordinator that is silent (rules TR1 to TR4; with a quorum,
//                   those of Keidar and Dolev)
//   recovery.cc     asks how it ended, after a crash
//   server.cc       starting, and what the DT log tells
//
// All sites of a transaction vote, its coordinator too where it holds none of the data. Hence a
// site that knows nothing of a transaction has not voted, and can abort it by itself; and a
// coordinator that has crashed cannot lead the same transaction again without noticing.
//
// The work before the vote is the site's own (protocols/commit/site.h).
#pragma once

#include <map>
#include <set>
#include <variant>

#include "protocols/commit/dt_log.h"
#include "protocols/commit/site.h"
#include "protocols/commit/three_phase/config.h"
#include "protocols/commit/three_phase/messages.h"

namespace ordain::three_phase {

using commit::Reason;
using commit::Standing;

// What a coordinator, the first or one that has taken over, waits for.
BOOST_DEFINE_FIXED_ENUM_CLASS(Phase, uint8_t, votes, states, acknowledgements)

struct Lead {
  Election election;
  Parties participants;
  Phase phase = Phase::votes;
  std::set<NodeId> awaited;
  uint64_t answers = 0;               // in this phase
  Position furthest;                  // of the states: that of the latest attempt
  Outcome outcome = Outcome::commit;  // of the acknowledgements: what everybody is ready for
  BOOST_DESCRIBE_CLASS(Lead, (),
                       (election, participants, phase, awaited, answers, furthest, outcome), (), ())
};

// What a site knows of a transaction from its "yes" until the decision.
struct Doubt {
  Parties participants;
  Position position;
  LocalTime since;
  bool told = false;             // it was reported
  bool absent = false;           // has crashed since it voted, and so has no say (with `all`)
  std::set<NodeId> also_absent;  // as it has heard
  BOOST_DESCRIBE_CLASS(Doubt, (), (participants, position, since, told, absent, also_absent), (),
                       ())
};

struct Server {
  using Ctx = Context<Server>;
  using Config = three_phase::Config;
  using Messages = std::variant<kv::Request, commit::Execute, commit::Executed, commit::RollBack,
                                commit::Probe, VoteRequest, VoteCast, PreDecision, Acknowledged,
                                Decision, StateRequest, StateReport, Superseded, Inquiry, Absent>;
  using Timer = commit::Timer;
  using Area = commit::Area;
  using Records =
      std::variant<commit::LifeRecord, commit::PreparedRecord, commit::EndedRecord, PositionRecord>;

  commit::Site site;
  commit::DtLog log;
  std::map<Txn, Lead> leads;
  std::map<Txn, Doubt> doubts;
  BOOST_DESCRIBE_CLASS(Server, (), (site, log, leads, doubts), (), ())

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
  void take_back(const Payload& record, const Config& config);

  // coordinator.cc
  void handle(const commit::Executed& message, NodeId from, Ctx& ctx);
  void handle(const VoteCast& message, NodeId from, Ctx& ctx);
  void handle(const Acknowledged& message, NodeId from, Ctx& ctx);
  Lead* awaiting(Txn txn, Phase phase, const Election& election);
  void ask_all(Txn txn, Phase phase, const Payload& question, Ctx& ctx);
  void count(Txn txn, NodeId from, Ctx& ctx);
  void go_on(Txn txn, Ctx& ctx);
  void pre_decide(Txn txn, Outcome outcome, Ctx& ctx);
  void give_up_waiting(Txn txn, Ctx& ctx);
  void decide(Txn txn, Outcome outcome, Reason reason, Ctx& ctx);

  // participant.cc
  void handle(const VoteRequest& request, NodeId coordinator, Ctx& ctx);
  void handle(const PreDecision& message, NodeId coordinator, Ctx& ctx);
  void handle(const Decision& decision, NodeId from, Ctx& ctx);
  bool heeds(Txn txn, const Election& election, Ctx& ctx);
  bool tells_decision(Txn txn, NodeId to, Ctx& ctx);
  void follow(Txn txn, const Election& election, Ctx& ctx);
  void write_position(Txn txn, Ctx& ctx);
  void learn(Txn txn, Outcome outcome, Reason reason, Ctx& ctx);
  void end(Txn txn, Outcome outcome, Reason reason, Ctx& ctx);

  // termination.cc
  void wait_for_word(Txn txn, Ctx& ctx);
  void lose_patience(Txn txn, Ctx& ctx);
  void report_doubt(Txn txn, Ctx& ctx);
  void take_over(Txn txn, Ctx& ctx);
  void handle(const StateRequest& request, NodeId coordinator, Ctx& ctx);
  void handle(const StateReport& report, NodeId from, Ctx& ctx);
  void judge(Txn txn, Ctx& ctx);
  void handle(const Superseded& message, NodeId from, Ctx& ctx);

  // recovery.cc
  void ask_for_decision(Txn txn, Ctx& ctx);
  void handle(const Inquiry& inquiry, NodeId from, Ctx& ctx);
  void handle(const Absent& message, NodeId from, Ctx& ctx);
  void end_if_all_absent(Txn txn, Ctx& ctx);
};

}  // namespace ordain::three_phase
