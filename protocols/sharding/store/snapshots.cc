// Timestamps by clocks that are wrong by no more than a bound: Corbett et al., "Spanner: Google's
// Globally-Distributed Database", OSDI 2012, section 4.
//
// A transaction takes place at a moment between that at which it held all of its locks and that at
// which anybody can see anything of it: so timestamps are in the order in which things happen
// (external consistency), and who reads everything as of one moment, without locks, sees what had
// happened by then. All of it rests on the bound.
#include <algorithm>

#include "protocols/sharding/store/facts.h"
#include "protocols/sharding/store/server.h"

namespace ordain::sharded_store {
namespace {

using commit::Executed;
using commit::LockMode;
using commit::Outcome;
using commit::Reason;
using commit::Txn;

// TT.after: the moment has passed, by every clock there is.
bool is_over(LocalTime moment, const ordain::Ctx& ctx, const Config& config) {
  return ctx.now() - config.clock_error > moment;
}

}  // namespace

// All sites have done their part. The timestamp is at least the upper bound of a TrueTime reading
// taken after that (4.1.2, Start).
void Server::handle(const Executed& message, NodeId from, Ctx& ctx) {
  if (!site().executed(message, from, ctx)) return;
  const Txn txn = message.txn;
  const Config& config = ctx.config();
  const commit::Coordination& ready = site().coordinated.at(txn);
  if (commit::reads_without_locks(ready.command.body.as<Transaction>(), config))
    return site().answer(txn, Outcome::commit, Reason::none, ctx);
  timestamps[txn] = config.clock_error.ns > 0 ? ctx.now() + config.clock_error : LocalTime{};
  wait_out(txn, ctx);
}

// Commit wait (4.1.2): nobody sees anything of the transaction before its timestamp has passed.
// Here that is over before the vote: so readers, too, keep their locks until then, and a
// coordinator that crashes meanwhile has decided nothing.
void Server::wait_out(Txn txn, Ctx& ctx) {
  const auto found = timestamps.find(txn);
  if (found == timestamps.end()) return;
  const LocalTime at = found->second;
  const Config& config = ctx.config();
  const bool timed = config.clock_error.ns > 0;
  if (timed && !is_over(at, ctx, config) && !config.broken(Mutant::no_commit_wait))
    return wait_for(Timer::commit_wait, txn, at, ctx);
  timestamps.erase(found);
  if (timed) ctx.fact(Timestamped{txn, at});
  two_phase::Server::Ctx inner(ctx);
  transactions.ask_for_votes(txn, site().coordinated.at(txn).done, at, inner);
}

// A clock that stands still is looked at again now and then.
void Server::wait_for(Timer timer, Txn txn, LocalTime moment, Ctx& ctx) {
  if (is_over(moment, ctx, ctx.config())) return;
  const Duration rest = moment + ctx.config().clock_error - ctx.now() + nanoseconds(1);
  ctx.set_timer(timer, std::max(rest, milliseconds(1)), txn.value);
}

// Nobody waits for its answer any more; or it is no reading.
void Server::handle(const commit::RollBack& message, NodeId coordinator, Ctx& ctx) {
  if (readings.erase(message.txn) == 0) pass_on(message, coordinator, ctx);
}

// Whether it has got its answer: once no transaction can take place any more at that moment or
// before it (t_safe, 4.1.3).
bool Server::answer(Txn txn, const Reading& reading, Ctx& ctx) {
  const Config& config = ctx.config();
  const auto& asked = reading.parts.as<Transaction>();
  if (!site().holds(asked) && !config.broken(Mutant::removed_replica_readable)) {
    ctx.send(reading.coordinator, configuration());
    ctx.send(reading.coordinator, Executed{txn, Reason::moved, site().incarnation, false, {}});
    return true;
  }
  const bool settled =
      is_over(reading.as_of, ctx, config) &&
      std::none_of(asked.begin(), asked.end(), [&](const TransactionPart& part) {
        return site().arriving.has(part.key) || may_change(part.key, reading.as_of, config);
      });
  if (!settled) return false;
  Transaction read = asked;
  for (TransactionPart& part : read) {
    const std::optional<int64_t> value = site().versions.read(part.key, reading.as_of);
    part.has_value = value.has_value();
    part.value = value.value_or(0);
  }
  ctx.send(reading.coordinator,
           Executed{txn, Reason::none, site().incarnation, false, Payload::make(read)});
  return true;
}

// By a transaction that has all of its locks here: it may have them everywhere, and a timestamp.
// One that still works will have a later one.
bool Server::may_change(uint64_t key, LocalTime as_of, const Config& config) const {
  const auto lock = site().locks.by_key.find(key);
  if (lock == site().locks.by_key.end()) return false;
  const auto& holders = lock->second.holders;
  return std::any_of(holders.begin(), holders.end(), [&](const commit::LockRequest& holder) {
    const commit::Share& share = site().shares.at(holder.txn);
    if (holder.mode != LockMode::exclusive || !share.done) return false;
    if (!share.prepared) return true;
    return share.at <= as_of && !config.broken(Mutant::fractured_commit);
  });
}

}  // namespace ordain::sharded_store
