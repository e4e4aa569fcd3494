#include "protocols/commit/client.h"

#include <algorithm>
#include <iterator>

#include "protocols/commit/facts.h"
#include "protocols/commit/messages.h"
#include "protocols/commit/placement.h"
#include "sim/core/liveness_keys.h"

namespace ordain::commit {

static_assert(kFirstPinnedKey == kFirstLivenessKey);
namespace {

constexpr Duration kPollInterval = milliseconds(250);
constexpr uint32_t kPollsPerTry = 4;  // a later reply still counts

// Returns as many of the sites as one transaction can cover.
NodeBits next_batch(NodeBits sites) {
  NodeBits out;
  sites.for_each([&](NodeId site) {
    if (out.count() < Transaction::kMaxParts) out.add(site);
  });
  return out;
}

}  // namespace

void LivenessCheck::encode(Encoder& out) const {
  for_each_field(*this, [&](std::string_view name, const auto& field) {
    if (name != "unread" || !unread.empty()) ordain::encode(out, field);
  });
}

void LivenessCheck::begin(const kv::Client& client, const kv::ClientConfig& config,
                          NodeBits data_sites, Ctx& ctx) {
  if (client.self.value != config.servers) return;
  sites = data_sites;
  // Neighbouring keys often share a shard, so a sample is spread evenly.
  unread.resize(std::min(config.liveness_keys, config.keys));
  const bool is_sample = !unread.empty() && unread.size() < config.keys;
  const uint64_t first = is_sample ? ctx.pick(kv::ClientPick::key, config.keys) : 0;
  for (size_t i = 0; i < unread.size(); ++i)
    unread[i] = (first + i * config.keys / unread.size()) % config.keys;
  poll_sequence = last_try =
      client.incarnation * kv::kPerIncarnation + std::max(config.share(0), client.issued) + 1;
  ctx.fact_urgent(LivenessCheckBegan{sites});  // a restarted client may still wait for its disk
  poll(ctx);
}

void LivenessCheck::cancel(kv::Client& client, Ctx& ctx) {
  if (sites.empty()) return;
  client.issued = last_try - client.incarnation * kv::kPerIncarnation;
  ctx.cancel_timer(kv::ClientTimer::retry, kTimerKey);
  *this = {};
}

void LivenessCheck::poll(Ctx& ctx) const {
  kv::Command command;
  command.client = ctx.self();
  command.sequence = poll_sequence;
  command.session = kPollSession;
  sites.for_each([&](NodeId site) { ctx.send(site, kv::Request{command}); });
  ctx.set_timer(kv::ClientTimer::retry, kPollInterval, kTimerKey);
}

void LivenessCheck::on(const kv::Reply& reply, NodeId from, Ctx& ctx) {
  if (reply.result.status == kv::Status::confirm) {
    uint64_t& session = sessions[from];
    session = std::max(session, static_cast<uint64_t>(reply.result.value));
    if (sessions.size() == sites.count() && chosen != sites) return choose_sites(ctx);
  }
  if (!has_transaction() || reply.sequence < first_try) return;
  if (reply.result.status == kv::Status::ok) return committed(ctx);
  if (reply.sequence == last_try) polls_left = 0;
}

void LivenessCheck::on_timer(Ctx& ctx) {
  poll(ctx);
  if (sessions.size() > chosen.count()) return choose_sites(ctx);
  if (polls_left > 0) --polls_left;
  if (polls_left == 0 && has_transaction()) try_transaction(ctx);
}

// Starts over with all sites that have replied so far.
void LivenessCheck::choose_sites(Ctx& ctx) {
  for (const auto& [site, session] : sessions) chosen.add(site);
  remaining = chosen;
  writes = true;
  first_try = last_try + 1;
  try_transaction(ctx);
}

void LivenessCheck::committed(Ctx& ctx) {
  if (reads_workload()) unread.pop_back();
  next_batch(remaining).for_each([this](NodeId site) { remaining.remove(site); });
  if (writes ? remaining.empty() : !has_transaction()) {
    ctx.fact(FreshCommitted{chosen, writes});
    if (!writes) return;
    remaining = chosen;
    writes = false;
  }
  first_try = last_try + 1;
  try_transaction(ctx);
}

// Each try has its own keys and the next coordinator, so an earlier try cannot block it.
void LivenessCheck::try_transaction(Ctx& ctx) {
  const uint64_t number = ++last_try - poll_sequence;
  Transaction parts;
  next_batch(remaining).for_each([&](NodeId site) {
    const uint64_t key = pinned_key(number, site, ctx.servers());
    parts.add({writes ? PartKind::write : PartKind::read, writes, key, 0});
  });
  if (reads_workload()) parts.add({PartKind::read, false, unread.back(), 0});
  const auto coordinator =
      std::next(sessions.begin(), static_cast<std::ptrdiff_t>(number % sessions.size()));
  kv::Command command;
  command.function = Function::txn;
  command.client = ctx.self();
  command.sequence = last_try;
  command.body = Payload::make(parts);
  command.session = coordinator->second;
  ctx.send(coordinator->first, kv::Request{command});
  polls_left = kPollsPerTry;
}

Client Client::recover(const Config& config, NodeId id, const Durable& disk) {
  Client out(config, id);
  static_cast<kv::Client&>(out) = kv::Client::recover(config, id, disk);
  return out;
}

void Client::encode(Encoder& out) const {
  ordain::encode(out, static_cast<const kv::Client&>(*this));
  ordain::encode(out, liveness_check);
}

void Client::on_start(Ctx& ctx) {
  kv::Client::Ctx inner(ctx);
  kv::Client::on_start(inner);
}

void Client::on(const kv::Reply& reply, NodeId from, Ctx& ctx) {
  if (liveness_check.owns(reply)) return liveness_check.on(reply, from, ctx);
  kv::Client::Ctx inner(ctx);
  kv::Client::on(reply, from, inner);
}

void Client::on_timer(Timer timer, uint64_t lane, Ctx& ctx) {
  if (lane == LivenessCheck::kTimerKey) return liveness_check.on_timer(ctx);
  kv::Client::Ctx inner(ctx);
  kv::Client::on_timer(timer, lane, inner);
}

void Client::on_action(const ActionCall& call, Ctx& ctx) {
  liveness_check.cancel(*this, ctx);
  kv::Client::Ctx inner(ctx);
  kv::Client::on_action(call, inner);
}

void Client::on_action_timeout(Ctx& ctx) {
  kv::Client::Ctx inner(ctx);
  kv::Client::on_action_timeout(inner);
}

void Client::on_liveness_phase(Ctx& ctx) {
  liveness_check.begin(*this, ctx.config(), NodeBits::first(ctx.servers()), ctx);
}

}  // namespace ordain::commit
