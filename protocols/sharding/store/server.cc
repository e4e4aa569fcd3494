#include "protocols/sharding/store/server.h"

#include <utility>

#include "protocols/sharding/store/facts.h"

namespace ordain::sharded_store {

Server::Server(const Config& config, NodeId id) : transactions(config, id) {
  site().placement = config.first_placement();
}

// One log tells both of transactions and of shards: what was written to a shard and when it came or
// went is right in this order only.
Server Server::recover(const Config& config, NodeId id, const Durable& disk) {
  Server server(config, id);
  commit::DtLog& log = server.transactions.log;
  log.read(disk, [&](const Payload& record) { server.take_back(record, config); });
  server.site().begin_life(disk, log);
  return server;
}

void Server::take_back(const Payload& record, const Config& config) {
  if (record.is<Configuration>()) {
    take_up(record.as<Configuration>());
  } else if (record.is<Handover>()) {
    take_in(record.as<Handover>(), config);
  } else if (record.is<TakenOver>()) {
    let_go();
  } else {
    transactions.take_back(record, config);
  }
}

void Server::on_start(Ctx& ctx) {
  two_phase::Server::Ctx inner(ctx);
  transactions.on_start(inner);
  if (transactions.log.halted) return;
  if (site().incarnation > 0) ctx.fact(ConfigurationTakenUp{number(), site().incarnation});
  if (gives()) report_left(ctx);
  if (ctx.config().balance.ns > 0) ctx.set_timer(Timer::report, ctx.config().balance);
  go_on(ctx);
}

void Server::on_timer(Timer timer, uint64_t key, Ctx& ctx) {
  const commit::Txn txn(key);
  switch (timer) {
    case Timer::hand_over:
      sent = false;
      break;
    case Timer::commit_wait:
      wait_out(txn, ctx);
      break;
    case Timer::read:
      if (readings.count(txn) > 0) wait_for(Timer::read, txn, readings.at(txn).as_of, ctx);
      break;
    case Timer::report:
      report_load(ctx);
      break;
    default: {
      two_phase::Server::Ctx inner(ctx);
      transactions.on_timer(static_cast<commit::Timer>(timer), key, inner);
    }
  }
  go_on(ctx);
}

// What may have waited for the step that has just been taken.
void Server::go_on(Ctx& ctx) {
  const bool early = ctx.config().broken(Mutant::write_after_copy);
  if (gives() && !sent && (early || !site().owes_writes(move.keys))) hand_over(ctx);
  std::erase_if(readings,
                [&](const auto& entry) { return answer(entry.first, entry.second, ctx); });
}

// Whoever coordinates a transaction need not hold any of its keys. But a client that comes here
// with one that begins elsewhere has an old map.
void Server::handle(const kv::Request& request, NodeId client, Ctx& ctx) {
  const Payload& body = request.command.body;
  const bool astray = body.is<Transaction>() &&
                      site().placement.site_of(body.as<Transaction>().begin()->key) != site().self;
  if (astray) ctx.send(client, site().placement);
  if (astray && ctx.config().in_story && request.command.session == site().incarnation) {
    const uint64_t key = body.as<Transaction>().begin()->key;
    if (!commit::is_pinned(key)) ctx.fact(Forwarded{key, site().placement.site_of(key)});
  }
  pass_on(request, client, ctx);
}

// A coordinator that takes this group for the owner of something else has an old map, or this group
// has: the site refuses the work, and whoever is behind learns why.
void Server::handle(const commit::Execute& work, NodeId coordinator, Ctx& ctx) {
  const auto& parts = work.parts.as<Transaction>();
  if (ctx.config().balance.ns > 0) count_load(parts);
  if (!work.as_of) {
    if (!site().holds(parts)) ctx.send(coordinator, configuration());
    return pass_on(work, coordinator, ctx);
  }
  readings[work.txn] = {coordinator, work.parts, *work.as_of};
  wait_for(Timer::read, work.txn, *work.as_of, ctx);
}

void Server::count_load(const Transaction& parts) {
  const commit::Placement& placement = site().placement;
  for (const TransactionPart& part : parts) {
    const commit::Shard& shard = placement.shards[placement.shard_of(part.key)];
    if (shard.site == site().self && !commit::is_pinned(part.key)) ++load.by_shard[shard.first];
  }
}

void Server::report_load(Ctx& ctx) {
  ctx.send(kController, std::exchange(load, {}));
  ctx.set_timer(Timer::report, ctx.config().balance);
}

}  // namespace ordain::sharded_store
