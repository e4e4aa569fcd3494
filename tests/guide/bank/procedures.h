// The protocol of bank.h, with procedures.
#pragma once

#include "tests/guide/bank/bank.h"

namespace ordain::bank::with_procedures {

struct Done {};
struct Vote {
  bool is_yes = false;
  Transaction parts;
};
struct Fate {
  bool commits = false;
  Transaction parts;
};
struct Run {
  using Reply = Fate;
  Txn txn;
  Transaction parts;
};
struct Acquire {
  using Reply = Done;
  Txn txn;
  Transaction parts;
};
struct Prepare {
  using Reply = Vote;
  Txn txn;
  Transaction parts;
};
struct Decide {
  using Reply = Done;
  Txn txn;
  bool commits = false;
};
struct Release {
  using Reply = Done;
  Txn txn;
};
BOOST_DESCRIBE_STRUCT(Done, (), ())
BOOST_DESCRIBE_STRUCT(Vote, (), (is_yes, parts))
BOOST_DESCRIBE_STRUCT(Fate, (), (commits, parts))
BOOST_DESCRIBE_STRUCT(Run, (), (txn, parts))
BOOST_DESCRIBE_STRUCT(Acquire, (), (txn, parts))
BOOST_DESCRIBE_STRUCT(Prepare, (), (txn, parts))
BOOST_DESCRIBE_STRUCT(Decide, (), (txn, commits))
BOOST_DESCRIBE_STRUCT(Release, (), (txn))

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
  std::optional<Done> on(const Acquire& acquire, NodeId /*from*/, Ctx& ctx) {
    if (!locks.acquire(acquire.txn, acquire.parts, ctx.config())) return std::nullopt;
    ctx.put(Area::locks, locks);
    return Done{};
  }
  Done on(const Release& release, NodeId /*from*/, Ctx& ctx) {
    locks.release(release.txn);
    ctx.put(Area::locks, locks);
    return Done{};
  }
};

struct Shard {
  using Ctx = Context<Shard>;
  using Config = bank::Config;
  using Messages = std::variant<Run, Prepare, Decide>;
  using Area = bank::Area;
  using Records = std::variant<Data, Log>;
  Data data;
  Log log;
  Procedures procedures;
  BOOST_DESCRIBE_CLASS(Shard, (), (data, log, procedures), (), ())

  Shard(const Config& /*config*/, NodeId /*self*/) {}
  static Shard recover(const Config& config, NodeId self, const Durable& disk) {
    Shard shard(config, self);
    if (const auto* saved = disk.find<Data>(Area::data)) shard.data = *saved;
    if (const auto* saved = disk.find<Log>(Area::log)) shard.log = *saved;
    return shard;
  }

  Vote on(const Prepare& prepare, NodeId /*from*/, Ctx& ctx) {
    Vote vote{false, prepare.parts};
    vote.is_yes = data.prepare(prepare.txn, vote.parts, ctx.self().value, ctx.servers() - 1);
    ctx.put(Area::data, data);
    return vote;
  }
  Done on(const Decide& decide, NodeId /*from*/, Ctx& ctx) {
    data.decide(decide.txn, decide.commits);
    ctx.put(Area::data, data);
    ctx.fact(Decided{decide.txn, decide.commits});
    return Done{};
  }

  static Procedure<std::optional<Fate>> on(const Run& run, NodeId /*from*/, Flow<Shard>& flow) {
    if (!flow.call(&Shard::begin, run.txn)) co_return std::nullopt;
    const Fate fate = co_await vote(flow, run.txn, run.parts);
    if (fate.commits) flow.call(&Shard::commit, run.txn);
    flow.start<finish>(run.txn, fate.commits);
    co_return fate;
  }
  static Procedure<Fate> vote(Flow<Shard>& flow, Txn txn, const Transaction& parts) {
    const Timeout timeout{kTimeout, kRetry};
    const NodeId locks = flow.servers<LockServer>().front();
    if (!co_await flow.ask(locks, Acquire{txn, parts}, timeout)) co_return Fate{false, parts};
    const auto votes = co_await flow.all(flow.servers<Shard>(), Prepare{txn, parts}, timeout);
    if (!votes) co_return Fate{flow.config().broken(Mutant::commits_on_timeout), parts};
    Fate fate{true, parts};
    for (size_t shard = 0; shard < votes->size(); ++shard) {
      fate.commits &= (*votes)[shard].is_yes;
      merge(fate.parts, (*votes)[shard].parts, shard, votes->size());
    }
    co_return fate;
  }
  static Procedure<> finish(Flow<Shard>& flow, Txn txn, bool commits) {
    const NodeId locks = flow.servers<LockServer>().front();
    if (flow.config().broken(Mutant::releases_early)) flow.send(locks, Release{txn});
    co_await flow.all(flow.servers<Shard>(), Decide{txn, commits}, Retry{kRetry});
    co_await flow.ask(locks, Release{txn}, Retry{kRetry});
    flow.call(&Shard::forget, txn);
  }
  void on_start(Ctx& /*ctx*/) {
    for (const auto& [txn, commits] : log.commits) procedures.start<finish>(txn, commits);
  }

  bool begin(Txn txn, Ctx& ctx) {
    if (!log.begin(txn)) return false;
    ctx.put(Area::log, log);
    return true;
  }
  void commit(Txn txn, Ctx& ctx) {
    log.commits[txn] = !ctx.config().broken(Mutant::forgets_commit);
    ctx.put(Area::log, log);
  }
  void forget(Txn txn) { log.commits.erase(txn); }
};

struct Client {
  using Config = bank::Config;
  static Procedure<Outcome> perform(Flow<Client>& flow, const Operation& operation) {
    const auto shards = flow.servers<Shard>();
    const Run run{{operation.client, operation.number}, operation.parts};
    const auto fate = co_await flow.ask(shards[flow.pick(shards.size())], run, Timeout{kLimit});
    if (!fate) co_return Outcome::indeterminate();
    co_return fate->commits ? Outcome::ok(fate->parts) : Outcome::failed();
  }
};

inline void register_protocol(Registry& registry) {
  Protocol protocol = make_protocol("procedures", "Two-phase commit.", Table<Config>("bank"));
  add_servers<Shard>(protocol, "shard");  // the rest of the scenario's "nodes"
  add_servers<LockServer>(protocol, "locks", 1);
  add_clients<Client>(protocol, Workload::transactions);
  add_checks(protocol);
  registry.add(std::move(protocol));
}

}  // namespace ordain::bank::with_procedures
