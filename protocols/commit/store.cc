// A participant: strict two-phase locking (BHG 3.2), with writes that nobody sees before the
// transaction has committed.
#include <algorithm>
#include <utility>

#include "protocols/commit/site.h"

namespace ordain::commit {
namespace {

bool writes(const TransactionPart& part) {
  return part.kind == PartKind::write || part.kind == PartKind::add;
}

LockMode mode_for(uint64_t key, const Transaction& parts) {
  const bool written = std::any_of(parts.begin(), parts.end(), [&](const TransactionPart& part) {
    return part.key == key && writes(part);
  });
  return written ? LockMode::exclusive : LockMode::shared;
}

// What a key holds for the transaction: its own last write, or what has committed.
std::optional<int64_t> value_of(uint64_t key, const Transaction& written,
                                const kv::Values& values) {
  std::optional<int64_t> out;
  if (const auto found = values.find(key); found != values.end()) out = found->second;
  for (const TransactionPart& part : written) {
    if (part.key == key) out = part.value;
  }
  return out;
}

// Fills in what the part reads, or adds to what is to be written. False: it asks for what cannot
// be.
bool work_out_part(TransactionPart& part, const kv::Values& values, Transaction& written) {
  const std::optional<int64_t> now = value_of(part.key, written, values);
  switch (part.kind) {
    case PartKind::read:
      part.has_value = now.has_value();
      part.value = now.value_or(0);
      return true;
    case PartKind::compare:
      return part.has_value ? now == part.value : !now;
    case PartKind::write:
      written.add(part);
      return true;
    case PartKind::add: {
      const int64_t sum = now.value_or(kOpening) + part.value;
      if (sum >= 0) written.add({PartKind::write, true, part.key, sum});
      return sum >= 0;
    }
  }
  return false;
}

}  // namespace

void Site::on(const Execute& work, NodeId coordinator, Ctx ctx) {
  if (shares.count(work.txn) > 0) return;
  if (standing_of(work.txn)) return;  // a late copy
  if (!may_vote(work.txn)) {
    return ctx.send(coordinator, Executed{work.txn, Reason::done_before, incarnation, false, {}});
  }
  if (!holds(work.parts.as<Transaction>())) {
    return ctx.send(coordinator, Executed{work.txn, Reason::moved, incarnation, false, {}});
  }
  shares[work.txn] = {coordinator, work.parts, 0, false, {}, false, {}};
  ctx.fact(WorkBegan{work.txn, coordinator});
  // Also while it waits for locks: its coordinator may have crashed, or its RollBack been lost.
  ctx.set_timer(Timer::idle, ctx.config().work_timeout * 2, work.txn.value);
  go_on(work.txn, ctx);
}

// As far as it gets without waiting. Others may wound it meanwhile, so it is looked up each time.
void Site::go_on(Txn txn, Ctx ctx) {
  while (true) {
    const auto found = shares.find(txn);
    if (found == shares.end() || found->second.done) return;
    if (found->second.locked == found->second.parts.as<Transaction>().size())
      return work_out(txn, found->second, ctx);
    if (!lock_next(txn, ctx)) return;
  }
}

bool Site::lock_next(Txn txn, Ctx ctx) {
  const Deadlocks rule = ctx.config().deadlocks;
  const auto& parts = shares.at(txn).parts.as<Transaction>();
  const uint64_t key = parts.begin()[shares.at(txn).locked].key;
  if (arriving.has(key)) return false;  // resume_work() comes back to it
  const LockRequest request{txn, mode_for(key, parts)};
  if (rule == Deadlocks::wound_wait) {
    wound_younger(txn, key, request.mode, ctx);
    if (shares.count(txn) == 0) return false;
  }
  const std::vector<Txn> holders = locks.in_the_way(key, request);
  const bool dies = rule == Deadlocks::wait_die &&
                    std::any_of(holders.begin(), holders.end(), [&](Txn h) { return h < txn; });
  if (dies) {
    refuse(txn, Reason::in_the_way, ctx);
    return false;
  }
  if (locks.acquire(key, request, rule)) {
    ++shares.at(txn).locked;
    return true;
  }
  if (!holders.empty()) ctx.fact(LockAwaited{txn, key, holders.front()});
  look_for_circles(txn, ctx);
  return false;
}

// What has voted "yes" cannot be undone here, and does not wait: so that one may be waited for.
void Site::wound_younger(Txn txn, uint64_t key, LockMode mode, Ctx ctx) {
  while (true) {
    const std::vector<Txn> holders = locks.in_the_way(key, {txn, mode});
    const auto younger = std::find_if(holders.begin(), holders.end(), [&](Txn holder) {
      return txn < holder && !shares.at(holder).prepared;
    });
    if (younger == holders.end()) return;
    refuse(*younger, Reason::in_the_way, ctx);
  }
}

void Site::work_out(Txn txn, Share& share, Ctx ctx) {
  Transaction parts = share.parts.as<Transaction>();
  Transaction written;
  const bool possible = std::all_of(parts.begin(), parts.end(), [&](TransactionPart& part) {
    return work_out_part(part, values, written);
  });
  if (!possible) return refuse(txn, Reason::refused, ctx);
  share.done = true;
  if (written.size() > 0) share.writes = Payload::make(written);
  ctx.cancel_timer(Timer::probe, txn.value);
  ctx.set_timer(Timer::idle, ctx.config().work_timeout * 2, txn.value);
  const uint64_t life = ctx.config().broken(Mutant::stale_incarnation) ? 0 : incarnation;
  ctx.send(share.coordinator,
           Executed{txn, Reason::none, life, written.size() > 0, Payload::make(parts)});
  const bool early = !share.writes && ctx.config().broken(Mutant::readonly_release_early);
  if (early) release(txn, ctx);  // though the others may still be locking
}

void Site::refuse(Txn txn, Reason reason, Ctx ctx) {
  ctx.send(shares.at(txn).coordinator, Executed{txn, reason, incarnation, false, {}});
  undo(txn, reason, ctx);
}

void Site::on(const RollBack& message, NodeId, Ctx ctx) {
  const auto share = shares.find(message.txn);
  if (share == shares.end()) {  // it has overtaken the request, which comes to nothing
    if (!standing_of(message.txn)) note(message.txn, Standing::aborted);
  } else if (!share->second.prepared) {
    undo(message.txn, Reason::none, ctx);
  }
}

// A late copy of the request must not begin it again.
void Site::undo(Txn txn, Reason reason, Ctx ctx) {
  note(txn, Standing::aborted);
  ctx.fact(RolledBack{txn, reason});
  let_go(txn, ctx);
}

void Site::let_go(Txn txn, Ctx ctx) {
  shares.erase(txn);
  ctx.cancel_timer(Timer::idle, txn.value);
  ctx.cancel_timer(Timer::probe, txn.value);
  release(txn, ctx);
}

void Site::release(Txn txn, Ctx ctx) {
  for (const Txn next : locks.release(txn)) go_on(next, ctx);
}

void Site::list_locks(Ctx ctx) const {
  uint64_t entries = 0;
  for (const auto& [key, lock] : locks.by_key) entries += lock.holders.size() + lock.queue.size();
  if (entries == 0) ctx.fact(LockListed{});
  uint64_t place = 0;
  for (const auto& [key, lock] : locks.by_key) {
    for (const LockRequest& holder : lock.holders)
      ctx.fact(LockListed{key, holder.txn, ++place, entries});
    for (const LockRequest& waiter : lock.queue)
      ctx.fact(LockListed{key, waiter.txn, ++place, entries});
  }
}

Vote Site::prepare(Txn txn, uint64_t life, Ctx ctx) {
  const auto share = shares.find(txn);
  const bool able = may_vote(txn) && share != shares.end() && share->second.done &&
                    life == incarnation && !std::exchange(votes_no, false);
  note(txn, able ? Standing::uncertain : Standing::aborted);
  if (!able) return Vote::no;
  share->second.prepared = true;
  const Vote vote = share->second.writes ? Vote::yes : Vote::read_only;
  if (ctx.config().broken(Mutant::locks_at_prepare)) release(txn, ctx);
  return vote;
}

// One attempt at an operation may be voted for; when it has aborted, a later one.
bool Site::may_vote(Txn txn) const {
  const auto found = fates.find(operation_of(txn));
  if (found == fates.end()) return true;
  const Fate& fate = found->second;
  return fate.standing == Standing::aborted && fate.txn < txn && fate.refused < txn;
}

std::optional<Standing> Site::standing_of(Txn txn) const {
  const auto found = fates.find(operation_of(txn));
  if (found == fates.end()) return std::nullopt;
  const Fate& fate = found->second;
  if (txn == fate.txn) return fate.standing;
  if (txn < fate.txn || txn <= fate.refused) return Standing::aborted;
  return std::nullopt;
}

void Site::note(Txn txn, Standing standing) {
  Fate& fate = fates[operation_of(txn)];
  if (txn == fate.txn || (fate.txn < txn && fate.standing == Standing::aborted)) {
    fate.txn = txn;
    fate.standing = standing;
  } else {
    fate.refused = std::max(fate.refused, txn);
  }
}

void Site::finish(Txn txn, Outcome outcome, Ctx ctx) {
  const auto share = shares.find(txn);
  const bool commits = outcome == Outcome::commit;
  note(txn, commits ? Standing::committed : Standing::aborted);
  if (share == shares.end()) return;
  if (commits) {
    carry_out(txn, share->second);
    report_writes(txn, share->second, ctx);
  }
  if (!share->second.prepared) return undo(txn, Reason::none, ctx);
  let_go(txn, ctx);
}

void Site::carry_out(Txn txn, const Share& share) {
  if (!share.writes) return;
  for (const TransactionPart& part : share.writes.as<Transaction>()) {
    values[part.key] = part.value;
    if (placement.number > 0 && !is_pinned(part.key))
      versions.add(part.key, {txn, share.at, part.value});
  }
}

// Readers need no lock any more: a transaction is prepared only when all of its work is done.
void Site::restore(const PreparedRecord& record) {
  shares[record.txn] = {record.coordinator, {}, 0, true, record.writes, true, record.at};
  note(record.txn, Standing::uncertain);
  if (!record.writes) return;
  for (const TransactionPart& part : record.writes.as<Transaction>())
    locks.acquire(part.key, {record.txn, LockMode::exclusive}, Deadlocks::detect);
}

void Site::restore(const EndedRecord& record) {
  const auto share = shares.find(record.txn);
  if (share != shares.end()) {
    if (record.outcome == Outcome::commit) carry_out(record.txn, share->second);
    shares.erase(share);
    locks.release(record.txn);
  }
  note(record.txn, record.outcome == Outcome::commit ? Standing::committed : Standing::aborted);
}

}  // namespace ordain::commit
