#include "protocols/cluster/setup.h"

#include <utility>

#include "sim/core/shared_boot.h"

namespace ordain::cluster {
namespace {

constexpr Duration kPollInterval = milliseconds(50);
constexpr Duration kRetryInterval = milliseconds(500);  // of a command, which costs a start
constexpr Duration kReadyTimeout = seconds(20);         // after healing

}  // namespace

void Setup::on_start(Ctx& ctx) {
  const Config& config = ctx.config();
  for (uint32_t i = 0; i < config.servers.size(); ++i) {
    if (config.servers[i] != nullptr && !config.servers[i]->is_job) awaited_.insert(NodeId(i));
  }
  if (!config.shares_boot()) return advance(ctx);
  ctx.fact(SharedBootBegan{config.seeds_per_boot});
  ctx.set_timer(Timer::poll, Duration{});
}

void Setup::on(const Frame& frame, NodeId /*from*/, Ctx& ctx) {
  if (has_started_clients_) return administrator_.on(frame, ctx);
  if (!host_.accepts(frame, ctx.config(), ctx)) return;
  carry_out(host_.step({.packets = {frame.packet}}, ctx), ctx);
}

void Setup::on(const Ready& /*ready*/, NodeId from, Ctx& ctx) {
  administrator_.on_ready(from);
  if (awaited_.erase(from) == 0 || !awaited_.empty()) return;
  ctx.cancel_timer(Timer::poll);
  advance(ctx);
}

void Setup::on(const ServerEvidence& evidence, NodeId from, Ctx& ctx) {
  peer_evidence_ =
      "\nThe last server that the set-up contacted is " + ctx.config().name(from) + evidence.text;
}

void Setup::on_timer(Timer timer, Ctx& ctx) {
  if (timer == Timer::poll) return advance(ctx);
  if (timer == Timer::overdue) return give_up(ctx);
  if (timer == Timer::recovery_deadline) return ctx.fact(DeadlinePassed{});
  if (timer == Timer::wake && !has_started_clients_) return carry_out(host_.step({}, ctx), ctx);
  administrator_.on_timer(timer, ctx);
}

void Setup::on_liveness_phase(Ctx& ctx) {
  if (!has_started_clients_) ctx.set_timer(Timer::overdue, kReadyTimeout);
  administrator_.on_liveness_phase(ctx);
  if (const Duration deadline = ctx.config().layout->recovery_deadline; deadline.ns > 0) {
    ctx.fact(FaultsEnded{});
    ctx.set_timer(Timer::recovery_deadline, deadline + kRestartProbeInterval);
  }
}

void Setup::advance(Ctx& ctx) {
  const Config& config = ctx.config();
  if (awaited_.empty() && next_step_ < config.layout->setup.size()) {
    host_ = {};
    ProgramStart how = host_.prepare(config, ctx);
    how.node = config.layout->setup[next_step_].id;
    if (config.shares_boot()) host_.join_boot(ctx);
    return carry_out(host_.start(std::move(how), ctx), ctx);
  }
  if (awaited_.empty() && config.clients_start.ns > 0) {
    const Duration left{config.clients_start.ns - ctx.monotonic().ns};
    if (left.ns > 0) return ctx.set_timer(Timer::poll, left);
  }
  if (awaited_.empty() && !std::exchange(has_started_clients_, true)) {
    ctx.cancel_timer(Timer::overdue);
    if (config.shares_boot()) ctx.fact(SharedBootEnded{});
    ctx.fact(ClientsStarted{});
    administrator_.take_over(ctx);
    for (uint32_t i = 0; i < config.clients; ++i) awaited_.insert(NodeId(config.first_client + i));
    for (uint32_t i = 0; i < config.servers.size(); ++i) {
      if (config.servers[i] != nullptr && config.servers[i]->is_job) awaited_.insert(NodeId(i));
    }
  }
  for (const NodeId node : awaited_) {
    has_started_clients_ ? ctx.send(node, StartClient{}) : ctx.send(node, CheckReady{});
  }
  if (!awaited_.empty()) ctx.set_timer(Timer::poll, kPollInterval);
}

void Setup::carry_out(const ProgramOutput& output, Ctx& ctx) {
  host_.log(output, Host::Stdout::logged, ctx);
  for (const ProgramOutput::Piece& piece : output.pieces) {
    for (const Packet& packet : piece.packets) {
      const std::optional<NodeId> to = ctx.config().node_at(packet.to);
      if (to && ctx.config().servers[to->value] != nullptr) last_peer_ = *to;
      host_.route(packet, ctx.config(), ctx);
    }
  }
  if (host_.is_running()) return;
  const bool succeeded = output.exit_status == 0;
  last_failure_ = succeeded ? "" : output.why_ended + host_.startup_evidence();
  next_step_ += succeeded ? 1 : 0;
  ctx.set_timer(Timer::poll, succeeded ? Duration{} : kRetryInterval);
}

void Setup::give_up(Ctx& ctx) {
  const Config& config = ctx.config();
  if (!awaited_.empty()) return ctx.send(*awaited_.begin(), Overdue{});
  if (next_step_ == config.layout->setup.size()) return;
  const SetupStep& step = config.layout->setup[next_step_];
  const std::string failure =
      step.label + " " +
      (last_failure_.empty() ? "has not exited" + host_.startup_evidence() : last_failure_);
  for (uint32_t i = 0; i < config.hosts.size(); ++i) {
    if (config.hosts[i].name == step.server) return ctx.send(NodeId(i), Overdue{failure});
  }
  if (last_peer_.valid() && !std::exchange(has_asked_peer_, true)) {
    ctx.send(last_peer_, GetEvidence{});
    return ctx.set_timer(Timer::overdue, kRetryInterval);  // the server may be down
  }
  throw NodeError("becomes_ready", "the set-up never succeeded: " + failure + peer_evidence_,
                  step.id);
}

}  // namespace ordain::cluster
