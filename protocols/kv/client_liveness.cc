// The client's fresh operations (fresh.h). They take the first lane that is free after healing, so
// a server never sees more than `outstanding` operations of a client.
#include <algorithm>

#include "protocols/kv/client.h"

namespace ordain::kv {

void Client::on_liveness_phase(Ctx& ctx) {
  const Config& config = ctx.config();
  if (!config.checks_liveness) return;
  // A random incarnation may be below an earlier one, which would make every command stale.
  if (incarnation >= kCounted) incarnation += kCounted + kUncounted;
  for (Lane& lane : lanes) lane.fresh = Fresh::due;
  if (needs_session(ctx)) care_for(Function::open_session, ctx);
  for (uint64_t i = 0; i < lanes.size(); ++i) {
    if (lanes[i].command.sequence == 0) return begin_fresh(i, Fresh::write, ctx);
  }
  if (config.backoff == 1 && config.timeout == timeout_of_check({}, config)) return;
  for (uint64_t i = 0; i < lanes.size(); ++i) {
    lanes[i].attempts = 1;
    wait(lanes[i], i, ctx);
  }
}

bool Client::checks_liveness() const {
  return std::any_of(lanes.begin(), lanes.end(),
                     [](const Lane& lane) { return lane.fresh != Fresh::none; });
}

void Client::begin_fresh(uint64_t lane, Fresh stage, Ctx& ctx) {
  for (Lane& each : lanes) each.fresh = Fresh::none;
  if (stage == Fresh::none) return think(lane, ctx);
  lanes[lane].fresh = stage;
  ctx.cancel_timer(Timer::think, lane);
  invoke(lane, ctx);
}

// An operation that was refused or given up is replaced after a random pause, so that clients that
// evict each other's sessions or abort each other's transactions do not stay in step.
void Client::continue_fresh(uint64_t lane, const Lane& ended, const OpEvent& event, Ctx& ctx) {
  if (event.fresh || ended.fresh == Fresh::due) {
    return begin_fresh(lane, next_stage(ended.fresh), ctx);
  }
  lanes[lane].fresh = ended.fresh;
  lanes[lane].attempts = ended.attempts;
  const Duration longest = timeout_of_check(ended, ctx.config());
  ctx.set_timer(Timer::think, ctx.pick(Pick::think_time, longest / 100, longest), lane);
}

// A correct service may refuse a lock or a transfer forever, but no other operation.
bool Client::satisfies_check(const Lane& lane, OpPhase phase, const Config& config) {
  if (phase == OpPhase::ok) return is_issued(lane.fresh);
  return phase == OpPhase::failed && lane.sent && lane.fresh == Fresh::write &&
         (config.service == Service::locks || config.service == Service::accounts);
}

// With one attempt, a late response is lost, so the timeout has to outgrow the latency.
Duration Client::timeout_of_check(const Lane& lane, const Config& config) {
  const bool grows = config.backoff > 1 || config.attempts == 1;
  const Duration longest = std::max(config.timeout, grows ? config.max_timeout : Duration{});
  return fresh_timeout(config.timeout, longest, lane.attempts, config.servers);
}

}  // namespace ordain::kv
