// The protocol of bank.h, with handlers alone. Its client draws the transactions of the bundled
// workload, but takes no requests from a story.
#pragma once

#include "tests/guide/bank/bank.h"

namespace ordain::bank::with_handlers {

BOOST_DEFINE_ENUM_CLASS(Phase, locking, voting, deciding, releasing)
BOOST_DEFINE_ENUM_CLASS(Timer, retry, timeout, think)
BOOST_DEFINE_ENUM_CLASS(Pick, think, shard, key, parts, part)

struct Run {
  Txn txn;
  Transaction parts;
};
struct Fate {
  Txn txn;
  bool commits = false;
  Transaction parts;
};
struct Acquire {
  Txn txn;
  Transaction parts;
};
struct Prepare {
  Txn txn;
  Transaction parts;
};
struct Vote {
  Txn txn;
  bool is_yes = false;
  Transaction parts;
};
struct Decide {
  Txn txn;
  bool commits = false;
};
struct Release {
  Txn txn;
};
struct Done {
  Txn txn;
  Phase phase = Phase::locking;
};
BOOST_DESCRIBE_STRUCT(Run, (), (txn, parts))
BOOST_DESCRIBE_STRUCT(Fate, (), (txn, commits, parts))
BOOST_DESCRIBE_STRUCT(Acquire, (), (txn, parts))
BOOST_DESCRIBE_STRUCT(Prepare, (), (txn, parts))
BOOST_DESCRIBE_STRUCT(Vote, (), (txn, is_yes, parts))
BOOST_DESCRIBE_STRUCT(Decide, (), (txn, commits))
BOOST_DESCRIBE_STRUCT(Release, (), (txn))
BOOST_DESCRIBE_STRUCT(Done, (), (txn, phase))

struct Round {
  Txn txn;
  Phase phase = Phase::locking;
  bool commits = true;
  Transaction parts{}, results{};
  NodeBits replied{};
};
BOOST_DESCRIBE_STRUCT(Round, (), (txn, phase, commits, parts, results, replied))

struct LockServer {
  using Ctx = Context<LockServer>;
  using Config = bank::Config;
  using Messages = std::variant<Acquire, Release>;
  using Area = bank::Area;
  using Records = std::variant<Locks>;
  Locks locks;
  BOOST_DESCRIBE_CLASS(LockServer, (), (locks), (), ())

  LockServer(const Config& /*config*/, NodeId /*self*/) {}
  static LockServer recover(const Config& config, NodeId self, const Durable& disk) {
    LockServer server(config, self);
    if (const auto* saved = disk.find<Locks>(Area::locks)) server.locks = *saved;
    return server;
  }
  void on(const Acquire& acquire, NodeId from, Ctx& ctx) {
    if (!locks.acquire(acquire.txn, acquire.parts, ctx.config())) return;
    ctx.put(Area::locks, locks);
    ctx.send(from, Done{acquire.txn, Phase::locking});
  }
  void on(const Release& release, NodeId from, Ctx& ctx) {
    locks.release(release.txn);
    ctx.put(Area::locks, locks);
    ctx.send(from, Done{release.txn, Phase::releasing});
  }
};

struct Shard {
  using Ctx = Context<Shard>;
  using Config = bank::Config;
  using Messages = std::variant<Run, Prepare, Vote, Decide, Done>;
  using Timer = with_handlers::Timer;
  using Area = bank::Area;
  using Records = std::variant<Data, Log>;
  Data data;
  Log log;
  std::map<uint64_t, Round> rounds;  // by the key of their timers
  BOOST_DESCRIBE_CLASS(Shard, (), (data, log, rounds), (), ())

  Shard(const Config& /*config*/, NodeId /*self*/) {}
  static Shard recover(const Config& config, NodeId self, const Durable& disk) {
    Shard shard(config, self);
    if (const auto* saved = disk.find<Data>(Area::data)) shard.data = *saved;
    if (const auto* saved = disk.find<Log>(Area::log)) shard.log = *saved;
    return shard;
  }

  void on(const Prepare& prepare, NodeId from, Ctx& ctx) {
    Vote vote{prepare.txn, false, prepare.parts};
    vote.is_yes = data.prepare(prepare.txn, vote.parts, ctx.self().value, ctx.servers() - 1);
    ctx.put(Area::data, data);
    ctx.send(from, vote);
  }
  void on(const Decide& decide, NodeId from, Ctx& ctx) {
    data.decide(decide.txn, decide.commits);
    ctx.put(Area::data, data);
    ctx.fact(Decided{decide.txn, decide.commits});
    ctx.send(from, Done{decide.txn, Phase::deciding});
  }

  void on(const Run& run, NodeId /*from*/, Ctx& ctx) {
    if (!log.begin(run.txn)) return;
    ctx.put(Area::log, log);
    Round& round = rounds[key_of(run.txn)] = {run.txn, {}, true, run.parts, run.parts};
    enter(round, Phase::locking, ctx);
  }
  void on(const Vote& vote, NodeId from, Ctx& ctx) {
    Round* round = find(vote.txn, Phase::voting);
    if (round == nullptr || round->replied.has(from)) return;
    round->commits &= vote.is_yes;
    merge(round->results, vote.parts, from.value, ctx.servers() - 1);
    round->replied.add(from);
    if (round->replied.count() == ctx.servers() - 1) decide(*round, ctx);
  }
  void on(const Done& done, NodeId from, Ctx& ctx) {
    Round* round = find(done.txn, done.phase);
    if (round == nullptr) return;
    round->replied.add(from);
    if (done.phase == Phase::locking) {
      enter(*round, Phase::voting, ctx);
    } else if (done.phase == Phase::releasing) {
      ctx.cancel_timer(Timer::retry, key_of(done.txn));
      log.commits.erase(done.txn);
      rounds.erase(key_of(done.txn));
    } else if (round->replied.count() == ctx.servers() - 1) {
      enter(*round, Phase::releasing, ctx);
    }
  }
  void on_timer(Timer timer, uint64_t key, Ctx& ctx) {
    Round& round = rounds.at(key);
    if (timer == Timer::retry) return ask(round, ctx);
    round.commits = round.phase == Phase::voting && ctx.config().broken(Mutant::commits_on_timeout);
    round.results = round.parts;
    decide(round, ctx);
  }
  void on_start(Ctx& ctx) {
    for (const auto& [txn, commits] : log.commits)
      enter(rounds[key_of(txn)] = {txn, {}, commits}, Phase::deciding, ctx);
  }

  static uint64_t key_of(Txn txn) { return txn.number << 16 | txn.client.value; }
  Round* find(Txn txn, Phase phase) {
    const auto found = rounds.find(key_of(txn));
    return found != rounds.end() && found->second.phase == phase ? &found->second : nullptr;
  }
  void decide(Round& round, Ctx& ctx) {
    if (round.commits) {
      log.commits[round.txn] = !ctx.config().broken(Mutant::forgets_commit);
      ctx.put(Area::log, log);
    }
    ctx.cancel_timer(Timer::timeout, key_of(round.txn));
    ctx.send(round.txn.client, Fate{round.txn, round.commits, round.results});
    enter(round, Phase::deciding, ctx);
  }
  static void enter(Round& round, Phase phase, Ctx& ctx) {
    round.phase = phase;
    round.replied = {};
    if (phase < Phase::deciding) ctx.set_timer(Timer::timeout, kTimeout, key_of(round.txn));
    if (phase == Phase::deciding && ctx.config().broken(Mutant::releases_early))
      ctx.send(ctx.servers<LockServer>().front(), Release{round.txn});
    ask(round, ctx);
  }
  static void ask(const Round& round, Ctx& ctx) {
    const NodeId locks = ctx.servers<LockServer>().front();
    if (round.phase == Phase::locking) ctx.send(locks, Acquire{round.txn, round.parts});
    if (round.phase == Phase::releasing) ctx.send(locks, Release{round.txn});
    for (const NodeId shard : ctx.servers<Shard>()) {
      if (round.replied.has(shard)) continue;
      if (round.phase == Phase::voting) ctx.send(shard, Prepare{round.txn, round.parts});
      if (round.phase == Phase::deciding) ctx.send(shard, Decide{round.txn, round.commits});
    }
    ctx.set_timer(Timer::retry, kRetry, key_of(round.txn));
  }
};

struct Client {
  using Ctx = Context<Client>;
  struct Config {
    uint64_t each = 0;
  };
  using Messages = std::variant<Fate>;
  using Timer = with_handlers::Timer;
  using Pick = with_handlers::Pick;
  uint64_t number = 0;
  uint64_t last;
  bool owes_commit = false;  // since healing
  std::optional<Transaction> open;
  Data::Values seen;
  BOOST_DESCRIBE_CLASS(Client, (), (number, last, owes_commit, open, seen), (), ())

  Client(const Config& config, NodeId /*self*/) : last(config.each) {}
  void on_start(Ctx& ctx) const { think(ctx); }
  void on_liveness_phase(Ctx& ctx) {
    owes_commit = true;
    last = number;
    if (!open) think(ctx);
  }
  void think(Ctx& ctx) const {
    if (number >= last && !owes_commit) return;
    ctx.set_timer(Timer::think, ctx.pick(Pick::think, milliseconds(10), milliseconds(150)));
  }
  void on_timer(Timer timer, Ctx& ctx) {
    if (timer == Timer::timeout) return complete(OpPhase::indeterminate, *open, ctx);
    ++number;
    open = draw(ctx);
    report(OpPhase::invoke, *open, ctx);
    const auto shards = ctx.servers<Shard>();
    ctx.send(shards[ctx.pick(Pick::shard, shards.size())], Run{{ctx.self(), number}, *open});
    ctx.set_timer(Timer::timeout, kLimit);
  }
  void on(const Fate& fate, NodeId /*from*/, Ctx& ctx) {
    if (!open || fate.txn.number != number) return;
    if (!fate.commits) return complete(OpPhase::failed, *open, ctx);
    for (const TransactionPart& part : fate.parts) {
      if (part.has_value) seen[part.key] = part.value;
    }
    owes_commit &= number <= last;
    complete(OpPhase::ok, fate.parts, ctx);
  }
  void complete(OpPhase phase, const Transaction& parts, Ctx& ctx) {
    report(phase, parts, ctx);
    open.reset();
    ctx.cancel_timer(Timer::timeout);
    think(ctx);
  }
  void report(OpPhase phase, const Transaction& parts, Ctx& ctx) const {
    ctx.operation({.phase = phase,
                   .function = Function::txn,
                   .number = number,
                   .body = Payload::make(parts)});
  }
  Transaction draw(Ctx& ctx) const {
    constexpr uint64_t kKeys = 8;
    const uint64_t first = ctx.pick(Pick::key, kKeys), count = 1 + ctx.pick(Pick::parts, 3);
    const auto value = static_cast<int64_t>(number << 16 | ctx.self().value);
    Transaction parts, writes;
    for (uint64_t i = 0; i < count; ++i) {
      const uint64_t key = (first + i) % kKeys, choice = ctx.pick(Pick::part, 3);
      const bool compares = choice == 2 && seen.contains(key) && !owes_commit;
      if (compares) parts.add({PartKind::compare, true, key, seen.at(key)});
      if (!compares && choice != 1) parts.add({PartKind::read, false, key, 0});
      if (choice != 0) writes.add({PartKind::write, true, key, value});
    }
    for (const TransactionPart& write : writes) parts.add(write);
    return parts;
  }
};

inline void register_protocol(Registry& registry) {
  Protocol protocol = make_protocol("handlers", "Two-phase commit.", Table<Config>("bank"));
  add_servers<Shard>(protocol, "shard");
  add_servers<LockServer>(protocol, "locks", 1);
  add_clients<Client>(protocol, {"transactions", "", nullptr}, [](const ClusterPlan& plan) {
    return Client::Config{plan.operations / plan.clients};
  });
  add_checks(protocol);
  registry.add(std::move(protocol));
}

}  // namespace ordain::bank::with_handlers
