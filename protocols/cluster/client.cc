#include "protocols/cluster/client.h"

#include <algorithm>
#include <utility>

#include "protocols/cluster/judge_history.h"
#include "sim/check/verdict/no_model.h"

namespace ordain::cluster {
namespace {

constexpr Duration kGreetingTimeout = seconds(20);

std::vector<std::string> client_variables(uint64_t seed, const Client::Ctx& ctx) {
  constexpr uint64_t kClientSeeds = uint64_t{1} << 31;  // fits every language's integers
  const HostConfig& config = ctx.config();
  const int64_t second = seconds(1).ns;
  const int64_t left = std::max<int64_t>(config.faults_end.ns - ctx.monotonic().ns, 0);
  return {"ORDAIN_CLIENT=" + std::to_string(ctx.self().value - config.first_client + 1),
          "ORDAIN_CLIENTS=" + std::to_string(config.clients),
          "ORDAIN_SEED=" + std::to_string(seed % kClientSeeds),
          "ORDAIN_TIME_LIMIT=" + std::to_string((left + second - 1) / second)};
}

}  // namespace

Client Client::recover(const Config& config, NodeId self, const Durable& /*disk*/) {
  Client out(config, self);
  out.started_ = true;
  return out;
}

void Client::on_start(Ctx& ctx) {
  if (started_) ctx.fact(ClientExited{});
}

void Client::on(const Frame& frame, NodeId from, Ctx& ctx) {
  if (!host_.accepts(frame, ctx.config(), ctx)) return;
  if (!ctx.config().is_client(from))
    operations_.servers().received(ctx.config().name(from), frame.packet);
  carry_out(host_.step({.packets = {frame.packet}}, ctx), ctx);
}

void Client::on(const StartClient& /*start*/, NodeId from, Ctx& ctx) {
  ctx.send(from, Ready{});
  if (std::exchange(started_, true)) return;
  if (final_.has_healed()) on_liveness_phase(ctx);
  ProgramStart how = host_.prepare(ctx.config(), ctx);
  how.files = ctx.config().layout->files(how.node);
  operations_.has_model = ctx.config().layout->check.model != check::verdict::kNoModel;
  how.environment = client_variables(how.seed, ctx);
  if (ctx.config().has_story_clients) {
    how.environment.emplace_back("ORDAIN_STORY=1");
    ctx.set_timer(Timer::overdue, kGreetingTimeout);
  }
  carry_out(host_.start(std::move(how), ctx), ctx);
}

void Client::on(const NextRound& round, NodeId /*from*/, Ctx& ctx) {
  if (!host_.is_running() || !final_.begin_round()) return;
  carry_out(host_.step({.text = round.retries ? "retry\n" : "done\n"}, ctx), ctx);
}

void Client::on(const EndPolling& /*notice*/, NodeId /*from*/, Ctx& ctx) {
  if (host_.is_running()) carry_out(host_.step({.text = "timeout\n"}, ctx), ctx);
}

void Client::on_liveness_phase(Ctx& ctx) {
  final_.heal(ctx.config(), ctx);
  if (ctx.config().has_story_clients) requests_.heal(ctx);
}

void Client::on_timer(Timer timer, Ctx& ctx) {
  if (!host_.is_running()) return;
  if (timer == Timer::overdue) return requests_.require_greeting();
  if (timer != Timer::final_reads && timer != Timer::poll)
    return carry_out(host_.step({}, ctx), ctx);
  const std::string text = timer == Timer::poll ? requests_.next_line(ctx.config(), ctx)
                                                : final_.on_timer(ctx.config(), ctx);
  if (!text.empty()) carry_out(host_.step({.text = text}, ctx), ctx);
}

void Client::carry_out(const ProgramOutput& output, Ctx& ctx) {
  host_.log(output, Host::Stdout::kept, ctx);
  if (!host_.is_running() && output.exit_status != 0) {
    throw host_.crash(output);
  }
  for (const ProgramOutput::Piece& piece : output.pieces) {
    record(piece.text, ctx);
    for (const Packet& packet : piece.packets) {
      const std::optional<NodeId> to = ctx.config().node_at(packet.to);
      if (to && !ctx.config().is_client(*to))
        operations_.servers().sent(ctx.config().name(*to), packet);
      host_.route(packet, ctx.config(), ctx);
    }
  }
  if (host_.is_running()) return final_.pace(ctx);
  record("\n", ctx);
  if (ctx.config().has_story_clients) requests_.on_exit();
  ctx.fact(ClientExited{});
}

void Client::record(const std::string& text, Ctx& ctx) {
  try {
    for (const std::string& line : hosting::complete_lines(partial_line_, text)) {
      if (line.find_first_not_of(" \t") == std::string::npos || host_.is_announcement(line))
        continue;
      if (final_.is_in_round() && OperationReader::line_of_type(line, "wait")) {
        final_.end_round(ctx);
        continue;
      }
      if (ctx.config().has_story_clients && requests_.takes_greeting(line, ctx)) continue;
      const bool had_own_workload = operations_.has_own_workload();
      const OpEvent op = operations_.read(line);
      if (!had_own_workload && operations_.has_own_workload() &&
          may_lack_model(ctx.config().layout->check))
        ctx.fact(OwnWorkload{});
      if (const auto& rounds = operations_.rounds())
        final_.request_rounds(*rounds, ctx.config(), ctx);
      ctx.operation(op);
      host_.note_operation(op, ctx);
      final_.on_operation(op, ctx.config(), ctx);
      if (ctx.config().has_story_clients) requests_.on_operation(op, ctx.config(), ctx);
    }
  } catch (const NodeError& error) {
    throw NodeError(error.property(), ctx.config().name(ctx.self()) + " " + error.what(),
                    error.signature());
  }
}

}  // namespace ordain::cluster
