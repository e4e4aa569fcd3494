// What a client asks for, each application's way, and what it learns from the answers.
#include <algorithm>
#include <array>

#include "protocols/kv/driver.h"

namespace ordain::kv {
namespace {

BOOST_DEFINE_FIXED_ENUM_CLASS(PartChoice, uint8_t, read, write, compare_and_write)
constexpr uint64_t kPartChoices = 3;
constexpr uint32_t kMaxTransactionKeys = Transaction::kMaxParts / 2;

bool draws_read(Fresh fresh, DriverCtx& ctx) {
  if (is_issued(fresh)) return fresh == Fresh::read;
  return ctx.config().reads.hit(ctx.pick(ClientPick::function, 0));
}

}  // namespace

Command Driver::draw_command(const Lane& lane, DriverCtx& ctx) {
  const auto& config = ctx.config();
  Command command;
  command.client = self;
  command.sequence = incarnation * kPerIncarnation + issued;
  command.body = ctx.draw_own();
  if (command.body) {
    command.function = Function::call;
    return command;
  }
  command.key = config.keys > 1 ? ctx.pick(ClientPick::key, config.keys) : 0;
  switch (config.service) {
    case Service::registers:
      draw_on_registers(lane.fresh, command, ctx);
      break;
    case Service::locks:
      draw_on_locks(lane.fresh, lane.hold, command, ctx);
      break;
    case Service::queues:
      draw_on_queues(lane.fresh, command, ctx);
      break;
    case Service::accounts:
      draw_on_accounts(lane.fresh, command, ctx);
      break;
  }
  return command;
}

// Each write of a run has a value of its own, small enough to be read in a story: with distinct
// values a checker sees which write a read saw.
int64_t Driver::unique_value(uint64_t sequence, const Config& config) const {
  return (config.story_clients > 0 ? kValuesBesideStory : 0) +
         static_cast<int64_t>(sequence * config.clients - (self.value - config.servers));
}

void Driver::draw_on_registers(Fresh fresh, Command& command, DriverCtx& ctx) {
  const auto& config = ctx.config();
  if (fresh == Fresh::txn) return draw_transaction(fresh, command, ctx);
  if (fresh == Fresh::cas) {
    // Values grow with time, so the highest is the most likely to be current.
    const auto latest = std::max_element(
        seen.begin(), seen.end(), [](const auto& a, const auto& b) { return a.second < b.second; });
    command.function = Function::cas;
    command.key = latest->first;
    command.value = latest->second;
    command.new_value = unique_value(command.sequence, config);
    return;
  }
  if (is_issued(fresh)) {
    const bool writes = fresh == Fresh::write;
    const int64_t value = writes ? unique_value(command.sequence, config) : 0;
    if (config.transactions.num < config.transactions.den) {
      command.function = writes ? config.write : config.read;
      command.value = value;
      return;
    }
    Transaction parts;  // the service may know nothing but transactions
    parts.add({writes ? PartKind::write : PartKind::read, writes, command.key, value});
    command.key = 0;
    command.function = Function::txn;
    command.body = Payload::make(parts);
    return;
  }
  if (config.transactions.num > 0 &&
      config.transactions.hit(ctx.pick(ClientPick::transaction, 0))) {
    return draw_transaction(fresh, command, ctx);
  }
  if (draws_read(fresh, ctx)) {
    command.function = config.read;
    return;
  }
  const auto known = seen.find(command.key);
  if (known != seen.end() && config.cas.hit(ctx.pick(ClientPick::cas, 0))) {
    command.function = Function::cas;
    command.value = known->second;
    command.new_value = unique_value(command.sequence, config);
    return;
  }
  command.function = config.write;
  command.value = unique_value(command.sequence, config);
}

// Over a few neighbouring keys, each read, written, or compared with what was last seen and then
// written. Reads and compares come first.
void Driver::draw_transaction(Fresh fresh, Command& command, DriverCtx& ctx) {
  const auto& config = ctx.config();
  const uint32_t most = std::min({config.transaction_keys, config.keys, kMaxTransactionKeys});
  const uint64_t count = 1 + ctx.pick(ClientPick::parts, most);
  const uint64_t first = command.key;
  std::array<PartChoice, kMaxTransactionKeys> choices{};
  Transaction parts;
  for (uint64_t i = 0; i < count; ++i) {
    choices[i] = static_cast<PartChoice>(ctx.pick(ClientPick::part, kPartChoices));
    if (choices[i] == PartChoice::write) continue;
    const uint64_t key = (first + i) % config.keys;
    const auto known = seen.find(key);
    const bool compares =
        choices[i] == PartChoice::compare_and_write && known != seen.end() && !is_issued(fresh);
    compares ? parts.add({PartKind::compare, true, key, known->second})
             : parts.add({PartKind::read, false, key, 0});
  }
  for (uint64_t i = 0; i < count; ++i) {
    if (choices[i] == PartChoice::read) continue;
    parts.add(
        {PartKind::write, true, (first + i) % config.keys, unique_value(command.sequence, config)});
  }
  command.key = 0;
  command.function = Function::txn;
  command.body = Payload::make(parts);
}

void Driver::draw_on_locks(Fresh fresh, const Hold& hold, Command& command, DriverCtx& ctx) {
  const auto& config = ctx.config();
  if (draws_read(fresh, ctx)) {
    command.function = Function::read;
    return;
  }
  if (hold.token == 0) {
    command.function = Function::acquire;
    command.value = config.lease.ns;
    return;
  }
  command.key = hold.lock;
  if (hold.writes == 0 || fresh == Fresh::release) {
    command.function = Function::release;
    command.value = static_cast<int64_t>(hold.token);
    return;
  }
  command.function = Function::write;
  command.value = unique_value(command.sequence, config);
  command.new_value = static_cast<int64_t>(hold.token);
}

void Driver::draw_on_queues(Fresh fresh, Command& command, DriverCtx& ctx) {
  if (draws_read(fresh, ctx)) {
    command.function = Function::dequeue;
    return;
  }
  command.function = Function::enqueue;
  command.value = unique_value(command.sequence, ctx.config());
}

// An audit of all accounts, or a transfer from one to another.
void Driver::draw_on_accounts(Fresh fresh, Command& command, DriverCtx& ctx) {
  constexpr uint64_t kMostMoved = 50;
  const auto& config = ctx.config();
  Transaction parts;
  if (draws_read(fresh, ctx)) {
    for (uint32_t key = 0; key < config.keys; ++key) parts.add({PartKind::read, false, key, 0});
  } else {
    const uint64_t from = command.key;
    const uint64_t to = (from + 1 + ctx.pick(ClientPick::part, config.keys - 1)) % config.keys;
    const auto amount = static_cast<int64_t>(1 + ctx.pick(ClientPick::parts, kMostMoved));
    parts.add({PartKind::add, true, from, -amount});
    parts.add({PartKind::add, true, to, amount});
  }
  command.key = 0;
  command.function = Function::txn;
  command.body = Payload::make(parts);
}

void Driver::learn(const OpEvent& event, Hold& hold, DriverCtx& ctx) {
  const auto& config = ctx.config();
  const bool ok = event.phase == OpPhase::ok;
  if (config.service == Service::accounts || event.function == Function::call) return;
  if (ok && event.function == Function::txn && event.body.is<Transaction>()) {
    for (const TransactionPart& part : event.body.as<Transaction>()) {
      if (part.has_value) seen[part.key] = part.value;
    }
    return;
  }
  if (config.service == Service::registers) {
    const bool known = ok && event.has_value;
    if (known) seen[event.key] = event.function == Function::cas ? event.new_value : event.value;
    return;
  }
  if (event.function == Function::acquire && ok) {
    hold = {static_cast<uint64_t>(event.value), event.key, config.writes};
  }
  if (event.function == Function::write && hold.writes > 0) --hold.writes;
  // Refused: the lock has passed on.
  const bool lost = event.function == Function::write && event.phase == OpPhase::failed;
  if (lost || event.function == Function::release) hold = {};
}

}  // namespace ordain::kv
