#include "protocols/cluster/final_phase.h"

#include <algorithm>
#include <utility>

#include "protocols/cluster/host_resources.h"
#include "sim/base/assert.h"
#include "sim/base/quirks/program_tests.h"
#include "sim/check/named_call.h"

namespace ordain::cluster {

void FinalPhase::heal(const HostConfig& config, Ctx& ctx) {
  healed_ = true;
  healed_at_ = ctx.monotonic();
  recovery_ = config.recovery;
  ctx.set_timer(HostTimer::final_reads, recovery_);
}

void FinalPhase::on(const ExtendRecovery& request, Ctx& ctx) {
  const Duration waited = ctx.monotonic() - healed_at_;
  if (waited >= recovery_ || request.recovery <= recovery_) return;
  recovery_ = request.recovery;
  ctx.set_timer(HostTimer::final_reads, recovery_ - waited);
}

// A cluster that has only just recovered gets a moment to replicate its data.
void FinalPhase::on(const HoldFinalReads& notice, const HostConfig& config, Ctx& ctx) {
  is_held_ = notice.holds;
  if (is_held_ || !due_at_) return;
  ctx.set_timer(HostTimer::final_reads,
                std::min({ctx.monotonic() - *due_at_, config.recovery, seconds(2)}));
}

std::string FinalPhase::on_timer(const HostConfig& config, Ctx& ctx) {
  if (config.host.rules.has(quirk::stuck_clusters_undecided)) return "final\n";
  const bool has_rounds = has_request_ && has_offer_;
  if (!due_at_) {
    due_at_ = ctx.monotonic();
    ctx.fact(FinalReadsDue{});
    ctx.set_timer(HostTimer::final_reads, Duration{1});  // any HoldFinalReads arrives before it
    return "";
  }
  if (is_held_) {  // the property needs events to see that time passes
    ctx.set_timer(HostTimer::final_reads, seconds(1) + (ctx.monotonic() - *due_at_) / 8);
    const bool is_news = has_rounds && ctx.monotonic() - *due_at_ >= seconds(1) &&
                         !std::exchange(has_sent_delay_, true);
    return is_news ? "delayed\n" : "";
  }
  paused_until_ = {};
  completions_ = failures_ = 0;
  has_sent_final_ = true;
  if (!has_rounds) return "final\n";
  round_ = Round::running;
  return "final rounds\n";
}

void FinalPhase::request_rounds(const TakesRounds& request, const HostConfig& config, Ctx& ctx) {
  if (has_sent_final_ || config.host.rules.has(quirk::recovery_by_function)) return;
  if (!std::exchange(has_request_, true)) ctx.fact(request);
}

void FinalPhase::end_round(Ctx& ctx) {
  SIM_ASSERT(is_in_round());
  round_ = Round::ended;
  ctx.fact(RoundEnded{});
}

bool FinalPhase::begin_round() {
  if (round_ != Round::ended) return false;
  round_ = Round::running;
  return true;
}

void FinalPhase::on_operation(const OpEvent& op, const HostConfig& config, Ctx& ctx) {
  if (op.phase == OpPhase::invoke) {
    ++open_;
    return;
  }
  --open_;
  ++completions_;
  failures_ += op.phase == OpPhase::ok || check::named_call(op)->is_probe ? 0 : 1;
  if (config.host.rules.has(quirk::stuck_clusters_undecided))
    extend_recovery_of_old_engine(op, config, ctx);
}

// Minutes of attempts would be slow to simulate, and their unknown outcomes slow to check. Several
// attempts follow each pause, because the pause itself may have ended a connection or a session.
void FinalPhase::pace(Ctx& ctx) {
  constexpr Duration kWithoutPauses = seconds(5), kLongestPause = seconds(15);
  constexpr uint64_t kFailuresInARow = 3, kOperationsInARow = 20;
  if (!due_at_ || open_ > 0) return;
  const LocalTime now = ctx.monotonic();
  const bool is_enough =
      failures_ >= kFailuresInARow || (is_held_ && completions_ >= kOperationsInARow);
  if (is_enough && now - *due_at_ >= kWithoutPauses) {
    paused_until_ = now + std::min((now - *due_at_) / 8, kLongestPause);
    completions_ = failures_ = 0;
  }
  if (now < paused_until_) ctx.set_timer(HostTimer::wake, paused_until_ - now);
}

void FinalPhase::extend_recovery_of_old_engine(const OpEvent& op, const HostConfig& config,
                                               Ctx& ctx) {
  constexpr Duration kExtension = seconds(2), kLeastNotice = milliseconds(500),
                     kMostAdded = seconds(20);
  if (op.phase == OpPhase::failed && op.body.name() == "cas") return;
  const bool was_failing = std::exchange(is_failing_, op.phase != OpPhase::ok);
  if (!healed_ || !is_failing_ || config.host.rules.has(quirk::fixed_recovery_time)) return;
  if ((!was_failing && op.phase == OpPhase::failed) || config.layout->recovery_deadline.ns > 0)
    return;
  const Duration left = recovery_ - (ctx.monotonic() - healed_at_);
  if (left < kLeastNotice || left > kExtension || recovery_ >= config.recovery + kMostAdded) return;
  for (uint32_t i = 0; i < config.clients; ++i) {
    ctx.send(NodeId(config.first_client + i), ExtendRecovery{recovery_ + kExtension});
  }
}

}  // namespace ordain::cluster
