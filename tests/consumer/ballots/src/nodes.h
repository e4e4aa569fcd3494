// Ballots: clients compete for numbered ballots, and at most one value wins each of them.
//
// A server votes for the first value that it is asked about in a ballot. A client wins if a whole
// majority has voted for its value. The protocol uses only the public headers.
#pragma once

#include <ordain/history.h>
#include <ordain/protocol.h>

#include <cassert>
#include <map>
#include <set>
#include <variant>

namespace app {

using ordain::NodeId;
using ordain::OpPhase;

BOOST_DEFINE_ENUM_CLASS(Mutant, forgets_votes, fails_assertion, ignores_votes, never_retries)

struct Config : ordain::Planted<Mutant> {
  ordain::Duration retry = ordain::milliseconds(200);
  bool rejoins = true;

  // The registration sets these for the clients.
  uint64_t ballots = 0;  // for which each of them competes
  uint32_t first_story_client = 0;
};

struct Vote {
  uint64_t ballot = 0;
  int64_t value = 0;
};
BOOST_DESCRIBE_STRUCT(Vote, (), (ballot, value))

// Messages
struct Ask {
  Vote vote;
};
struct Answer {
  Vote vote;
};
BOOST_DESCRIBE_STRUCT(Ask, (), (vote))
BOOST_DESCRIBE_STRUCT(Answer, (), (vote))

// Facts
struct Won {
  Vote vote;
};
struct Rejoined {};
BOOST_DESCRIBE_STRUCT(Won, (), (vote))
BOOST_DESCRIBE_STRUCT(Rejoined, (), ())

struct Votes {
  std::map<uint64_t, int64_t> values;  // by ballot
};
BOOST_DESCRIBE_STRUCT(Votes, (), (values))
BOOST_DEFINE_ENUM_CLASS(Area, votes)

struct Server {
  using Ctx = ordain::Context<Server>;
  using Config = app::Config;
  using Messages = std::variant<Ask>;
  using Area = app::Area;
  using Records = std::variant<Votes>;

  Votes votes;

  Server(const Config& /*config*/, NodeId /*self*/) {}
  static Server recover(const Config& config, NodeId self, const ordain::Durable& disk) {
    Server server(config, self);
    if (config.broken(Mutant::forgets_votes)) return server;
    if (const auto* saved = disk.find<Votes>(Area::votes)) server.votes = *saved;
    return server;
  }

  static void on_start(Ctx& ctx) {
    if (ctx.config().rejoins) ctx.fact(Rejoined{});
  }
  void on(const Ask& ask, NodeId from, Ctx& ctx) {
    const auto [vote, is_new] = votes.values.emplace(ask.vote.ballot, ask.vote.value);
    assert(is_new || !ctx.config().broken(Mutant::fails_assertion));
    if (is_new) ctx.put(Area::votes, votes);
    ctx.send(from, Answer{{vote->first, vote->second}});
  }
  BOOST_DESCRIBE_CLASS(Server, (), (votes), (), ())
};

BOOST_DEFINE_ENUM_CLASS(Timer, retry, next)

struct Client {
  using Ctx = ordain::Context<Client>;
  using Config = app::Config;
  using Messages = std::variant<Answer>;
  using Timer = app::Timer;

  uint64_t number = 0;  // of its latest operation
  uint64_t last = 0;    // the number at which it stops
  Vote wanted, won;
  bool is_waiting = false, is_outvoted = false;
  std::set<NodeId> answers;

  Client(const Config& config, NodeId self)
      : last(self.value < config.first_story_client ? config.ballots : 0) {}

  void on_start(Ctx& ctx) { compete_in_next_ballot(ctx); }
  void on_timer(Timer timer, Ctx& ctx) {
    if (timer == Timer::next) return compete_in_next_ballot(ctx);
    if (!ctx.config().broken(Mutant::never_retries)) ask(ctx);
  }
  void on_liveness_phase(Ctx& ctx) {
    if (ctx.self().value >= ctx.config().first_story_client) return;
    last = number + 1;
    compete_in_next_ballot(ctx);
  }
  void on_action(const ordain::ActionCall& call, Ctx& ctx) { compete(call.as<Vote>(), ctx); }
  void on_action_timeout(Ctx& ctx) { end(OpPhase::indeterminate, ctx); }

  void on(const Answer& answer, NodeId from, Ctx& ctx) {
    if (!is_waiting || answer.vote.ballot != wanted.ballot) return;
    is_outvoted |= answer.vote.value != wanted.value;
    answers.insert(from);
    if (answers.size() <= ctx.servers() / 2) return;
    const bool wins = !is_outvoted || ctx.config().broken(Mutant::ignores_votes);
    if (wins) ctx.fact(Won{won = wanted});
    end(wins ? OpPhase::ok : OpPhase::failed, ctx);
    ordain::finish_action(ctx, {.status = wins ? "ok" : "lost"});
  }

  void compete_in_next_ballot(Ctx& ctx) {
    if (!is_waiting && number < last) compete({number + 1, ctx.self().value}, ctx);
  }
  void compete(Vote vote, Ctx& ctx) {
    ++number;
    wanted = vote;
    is_waiting = true;
    is_outvoted = false;
    answers.clear();
    report(OpPhase::invoke, ctx);
    ask(ctx);
  }
  void ask(Ctx& ctx) const {
    ctx.broadcast(Ask{wanted});
    ctx.set_timer(Timer::retry, ctx.config().retry);
  }
  void end(OpPhase phase, Ctx& ctx) {
    is_waiting = false;
    report(phase, ctx);
    ctx.cancel_timer(Timer::retry);
    if (number < last) ctx.set_timer(Timer::next, ordain::milliseconds(100));
  }
  // In the history, a ballot that is won is a unique ID.
  void report(OpPhase phase, Ctx& ctx) const {
    ordain::check::NamedCall call{.f = "generate"};
    if (phase == OpPhase::ok) call.value = static_cast<int64_t>(wanted.ballot);
    ordain::OpEvent event = ordain::own_operation(phase, number, call);
    event.fresh = phase == OpPhase::failed;  // a lost ballot is a response too
    ctx.operation(event);
  }
  BOOST_DESCRIBE_CLASS(Client, (), (number, last, wanted, won, is_waiting, is_outvoted, answers),
                       (), ())
};

}  // namespace app
