// A coordinator, before the vote: the work goes to where the data lies.
#include "protocols/commit/site.h"

#include <algorithm>

#include "sim/base/small_map.h"

namespace ordain::commit {
namespace {

// The sites' answers, in the order in which the client asked. Each has answered in that order, too,
// and no key was asked of two: so the next part is with the site whose next answer is about its
// key, wherever that lies by now.
kv::Result result_of(const Coordination& ended) {
  Transaction read;
  SmallMap<NodeId, uint32_t> next;
  for (const TransactionPart& part : ended.command.body.as<Transaction>()) {
    for (const auto& [site, answer] : ended.parts) {
      const auto& parts = answer.as<Transaction>();
      uint32_t& place = next[site];
      if (place == parts.size() || parts.begin()[place].key != part.key) continue;
      read.add(parts.begin()[place++]);
      break;
    }
  }
  return {kv::Status::ok, false, 0, Payload::make(read)};
}

// Of what had been done before nobody knows the answer any more. The number says which life of the
// site it was that has aborted the transaction.
kv::Result refusal(Reason reason, uint64_t incarnation) {
  const bool forgotten = reason == Reason::done_before;
  return {forgotten ? kv::Status::stale : kv::Status::aborted,
          false,
          static_cast<int64_t>(incarnation),
          {}};
}

// A conflict usually ends within a few attempts. One that lasts has a blocked lock holder, so the
// delay then doubles with each attempt, up to the work timeout.
Duration restart_delay(Txn txn, const SiteConfig& config) {
  constexpr uint64_t kPromptAttempts = 40;
  Duration delay = config.restart;
  for (uint64_t i = kPromptAttempts; i < attempt_of(txn) && delay < config.work_timeout; ++i)
    delay = std::min(delay * 2, config.work_timeout);
  return delay;
}

}  // namespace

bool reads_without_locks(const Transaction& parts, const SiteConfig& config) {
  return config.clock_error.ns > 0 &&
         std::all_of(parts.begin(), parts.end(),
                     [](const TransactionPart& part) { return part.kind == PartKind::read; });
}

void Site::encode(Encoder& out) const {
  for_each_field(*this, [&](std::string_view name, const auto& field) {
    if (name != "votes_no" || votes_no) ordain::encode(out, field);
  });
}

void Site::on_action(Ctx ctx) {
  votes_no = true;
  finish_action(ctx);
}

void Site::begin_life(const Durable& disk, DtLog& log) {
  const auto* last = disk.find<LifeRecord>(Area::incarnation);
  if (last != nullptr) {
    incarnation = last->number + 1;
  } else if (disk.area(static_cast<uint8_t>(Area::incarnation)).single.value) {
    log.halted = true;
  }
}

bool Site::start(DtLog& log, uint64_t in_doubt, Ctx ctx) {
  if (log.halted) {
    ctx.fact(log.halt);
    return false;
  }
  log.tidy(ctx);
  ctx.put(Area::incarnation, LifeRecord{incarnation});
  if (incarnation > 0) ctx.fact(Recovered{incarnation, in_doubt});
  return true;
}

// A client asks once. What comes again is a copy; and one that comes after a crash, which has made
// the site forget what it was asked, is taken only if its client still waits for it.
void Site::on(const kv::Request& request, NodeId client, Ctx ctx) {
  const kv::Command& command = request.command;
  if (command.session == kPollSession) list_locks(ctx);
  if (command.session != incarnation) {
    const kv::Result confirm{kv::Status::confirm, true, static_cast<int64_t>(incarnation), {}};
    return ctx.send(client, kv::Reply{command.sequence, confirm, self});
  }
  if (!command.body.is<Transaction>() || !is_new(command)) return;
  const SiteConfig& config = ctx.config();
  const uint64_t operation =
      operation_number(command.client, command.sequence, config.sites, config.clients);
  begin(txn_of(operation, 0, incarnation), command, ctx.now(), ctx);
}

bool Site::is_new(const kv::Command& command) {
  Seen& of_client = seen[command.client];
  of_client.floor = std::max(of_client.floor, command.floor);
  std::set<uint64_t>& sequences = of_client.sequences;
  sequences.erase(sequences.begin(), sequences.lower_bound(of_client.floor));
  return command.sequence >= of_client.floor && sequences.insert(command.sequence).second;
}

void Site::begin(Txn txn, const kv::Command& command, LocalTime received, Ctx ctx) {
  const SiteConfig& config = ctx.config();
  Coordination& begun = coordinated[txn];
  begun = {command, {}, {}, {}, received};
  const auto& asked = command.body.as<Transaction>();
  std::optional<LocalTime> as_of;
  if (reads_without_locks(asked, config)) as_of = ctx.now() + config.clock_error;
  for (const TransactionPart& part : asked) begun.parts[site_of(part.key, config)] = {};
  for (auto& [site, parts] : begun.parts) {
    Transaction there;
    for (const TransactionPart& part : asked) {
      if (site_of(part.key, config) == site) there.add(part);
    }
    parts = Payload::make(there);
    ctx.send(site, Execute{txn, parts, as_of});
  }
  ctx.set_timer(Timer::work, config.work_timeout, txn.value);
}

bool Site::executed(const Executed& message, NodeId site, Ctx ctx) {
  const auto found = coordinated.find(message.txn);
  if (found == coordinated.end() || !found->second.working()) return false;
  if (message.reason != Reason::none) {
    give_up(message.txn, message.reason, ctx);
    return false;
  }
  Coordination& at_work = found->second;
  const auto asked = at_work.parts.find(site);
  if (asked == at_work.parts.end() || find(at_work.done, site) != nullptr) return false;
  if (!message.parts.is<Transaction>()) return false;
  asked->second = message.parts;
  at_work.done.push_back({site, message.incarnation, message.writes});
  if (at_work.working()) return false;
  ctx.cancel_timer(Timer::work, message.txn.value);
  return true;
}

// Before anybody has voted. What was in the way of others, or went to where its data had been, is
// tried again, as old as it was. It is not retried once its client has timed out: abandoned
// transactions would pile up, and each of them is older than those that clients still wait for.
void Site::give_up(Txn txn, Reason reason, Ctx ctx) {
  const auto found = coordinated.find(txn);
  const Coordination given_up = std::move(found->second);
  coordinated.erase(found);
  for (const auto& [site, parts] : given_up.parts) ctx.send(site, RollBack{txn});
  ctx.cancel_timer(Timer::work, txn.value);
  const bool again =
      reason == Reason::in_the_way || reason == Reason::deadlock || reason == Reason::moved;
  const Duration timeout = ctx.config().client_timeout;
  const bool abandoned = timeout.ns > 0 && ctx.now() - given_up.received >= timeout;
  if (!again || abandoned || attempt_of(txn) == kMaxAttempts)
    return reply(given_up, refusal(reason, incarnation), ctx);
  if (ctx.config().broken(Mutant::no_retry)) return;
  const Txn next(txn.value + 1);
  coordinated[next] = {given_up.command, {}, {}, {}, given_up.received};
  ctx.set_timer(Timer::restart, restart_delay(next, ctx.config()), next.value);
}

void Site::answer(Txn txn, Outcome outcome, Reason reason, Ctx ctx) {
  const auto found = coordinated.find(txn);
  if (found == coordinated.end()) return;
  const bool committed = outcome == Outcome::commit;
  reply(found->second, committed ? result_of(found->second) : refusal(reason, incarnation), ctx);
  coordinated.erase(found);
}

void Site::reply(const Coordination& to, kv::Result result, Ctx ctx) {
  ctx.send(to.command.client, kv::Reply{to.command.sequence, std::move(result), self});
}

void Site::on_timer(Timer timer, Txn txn, Ctx ctx) {
  const auto begun = coordinated.find(txn);
  const auto share = shares.find(txn);
  if (timer == Timer::restart && begun != coordinated.end()) {
    const kv::Command command = begun->second.command;
    return begin(txn, command, begun->second.received, ctx);
  }
  if (timer == Timer::work && begun != coordinated.end()) {
    for (const auto& [site, parts] : begun->second.parts) {
      if (find(begun->second.done, site) == nullptr) ctx.fact(Suspected{txn, site});
    }
    return give_up(txn, Reason::silent, ctx);
  }
  if (share == shares.end()) return;
  if (timer == Timer::idle && !share->second.prepared) refuse(txn, Reason::silent, ctx);
  if (timer == Timer::probe && !share->second.done) look_for_circles(txn, ctx);
}

}  // namespace ordain::commit
