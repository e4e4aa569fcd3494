// The client's fresh operations (fresh.h). They take the first lane that is free after healing, so
// a server never sees more than `outstanding` operations of a client.
#include <algorithm>

#include "protocols/kv/driver.h"
#include "sim/base/strings.h"

namespace ordain::kv {
namespace {

// Of a large cluster, each run checks a random sample.
std::vector<NodeId> servers_to_check(DriverCtx& ctx) {
  constexpr size_t kMostChecked = 7;
  std::vector<NodeId> servers = ctx.healthy_servers();
  if (const std::vector<NodeId>& targets = ctx.config().targets; !targets.empty())
    std::erase_if(servers, [&](NodeId server) { return !is_listed(server, targets); });
  while (servers.size() > kMostChecked) {
    servers[ctx.pick(ClientPick::part, servers.size())] = servers.back();
    servers.pop_back();
  }
  std::sort(servers.rbegin(), servers.rend());
  return servers;
}

// One client suffices for the further stages, whose cost then does not grow with the clients.
bool makes_further_checks(NodeId client, const ClientConfig& config) {
  return config.checks_whole_service && client.value == config.servers;
}

}  // namespace

void Driver::begin_checks(DriverCtx& ctx) {
  const Config& config = ctx.config();
  if (!config.checks_liveness) return;
  // A random incarnation may be below an earlier one, which would make every command stale.
  if (incarnation >= kCounted) incarnation += kCounted + kUncounted;
  ServerChecks checks;
  if (config.checks_every_server && makes_further_checks(self, config)) {
    checks.remaining = servers_to_check(ctx);
  }
  for (Lane& lane : lanes) {
    lane.fresh = Fresh::due;
    lane.checks = checks;
  }
  ctx.prepare();
  for (uint64_t i = 0; i < lanes.size(); ++i) {
    if (lanes[i].command.sequence != 0) continue;
    begin_fresh(i, Fresh::write, ctx);
    break;
  }
}

// Returns whether the workload could now issue an operation of this further stage.
bool Driver::has_stage(Fresh stage, const Hold& hold, const Config& config) const {
  const auto is_all = [](Ratio share) { return share.num >= share.den; };
  switch (stage) {
    case Fresh::cas:
      return config.service == Service::registers && config.cas.num > 0 && !seen.empty() &&
             !is_all(config.reads) && !is_all(config.transactions);
    case Fresh::txn:
      return config.uses_transactions();
    case Fresh::fenced_write:
      return hold.writes > 0;
    default:
      return hold.token != 0;
  }
}

// Returns the stage after `ended`. After the last one, the lane starts over at its next server.
Fresh Driver::advance_check(Fresh ended, Lane& lane, const Config& config) const {
  lane.checks.redirected = false;
  // A cas also reads, so it replaces the second client's read. Users' tests count on two fresh
  // operations for each client of the default workload.
  const bool is_second = config.checks_whole_service && self.value == config.servers + 1;
  if (is_second && ended == Fresh::write && has_stage(Fresh::cas, lane.hold, config)) {
    return Fresh::cas;
  }
  if (ended < Fresh::read || !makes_further_checks(self, config)) return next_stage(ended);
  for (const Fresh stage : {Fresh::cas, Fresh::txn, Fresh::fenced_write, Fresh::release}) {
    if (stage == Fresh::cas && config.clients > 1 && !lane.checks.current.valid()) continue;
    if (stage > ended && has_stage(stage, lane.hold, config)) return stage;
  }
  lane.checks.current = kNoNode;
  if (lane.checks.remaining.empty()) return Fresh::none;
  lane.checks.current = lane.checks.remaining.back();
  lane.checks.remaining.pop_back();
  return Fresh::write;
}

bool Driver::checks_liveness() const {
  return std::any_of(lanes.begin(), lanes.end(),
                     [](const Lane& lane) { return lane.fresh != Fresh::none; });
}

void Driver::begin_fresh(uint64_t lane, Fresh stage, DriverCtx& ctx) {
  lanes[lane].fresh = stage;
  for (Lane& other : lanes) {
    if (other.fresh != Fresh::due) continue;
    const bool retries = ctx.config().checks_whole_service && other.command.sequence != 0;
    other.fresh = retries ? Fresh::retry : Fresh::none;
  }
  if (stage == Fresh::none) return think(lane, ctx);
  ctx.cancel_timer(ClientTimer::think, lane);
  invoke(lane, ctx);
}

// An operation that was refused or given up is replaced after a random pause, so that clients that
// evict each other's sessions or abort each other's transactions do not stay in step.
void Driver::continue_fresh(uint64_t lane, const Lane& ended, const OpEvent& event,
                            DriverCtx& ctx) {
  if (ended.fresh == Fresh::retry) return think(lane, ctx);
  lanes[lane].checks = ended.checks;
  if (event.fresh || ended.fresh == Fresh::due) {
    return begin_fresh(lane, advance_check(ended.fresh, lanes[lane], ctx.config()), ctx);
  }
  if (ended.fresh > Fresh::read) lanes[lane].hold = ended.hold;
  lanes[lane].fresh = ended.fresh;
  lanes[lane].attempts = ended.attempts;
  const Duration longest = timeout_of_check(ended, ctx.config());
  ctx.set_timer(ClientTimer::think, ctx.pick(ClientPick::think_time, longest / 100, longest), lane);
}

// A correct service may refuse a cas, a transfer, a change of a lock or an author's own operation
// forever, but nothing else.
bool Driver::satisfies_check(const Lane& lane, OpPhase phase, Status status, const Config& config) {
  if (phase == OpPhase::ok) return is_issued(lane.fresh);
  if (phase != OpPhase::failed || !lane.sent || !is_issued(lane.fresh)) return false;
  if (lane.command.function == Function::call) return status == Status::mismatch;
  if (lane.fresh > Fresh::read) return lane.fresh != Fresh::txn;
  return lane.fresh == Fresh::write &&
         (config.service == Service::locks || config.service == Service::accounts);
}

// With one attempt, a late response is lost, so the timeout has to outgrow the latency.
Duration Driver::timeout_of_check(const Lane& lane, const Config& config) {
  const bool grows = config.backoff > 1 || config.attempts == 1;
  const Duration longest = std::max(config.timeout, grows ? config.max_timeout : Duration{});
  return fresh_timeout(config.timeout, longest, lane.attempts, config.servers);
}

}  // namespace ordain::kv
