#include "protocols/cluster/jobs/guest.h"

#include <algorithm>

#include "sim/base/text.h"
#include "sim/core/node_undecided.h"

namespace ordain::cluster {
namespace {

void order_from_host(GuestAction action, Guest::Ctx& ctx) {
  const HostConfig& config = ctx.config();
  for (NodeId host(0); host.value < config.servers.size(); ++host.value) {
    if (config.servers[host.value] != nullptr && config.servers[host.value]->is_job)
      ctx.order(Payload::make(GuestOrder{config.name(ctx.self()), action, host}));
  }
}

}  // namespace

// Workers start at different times, since many make their ids from the clock.
void Guest::on_start(Ctx& ctx) {
  constexpr uint64_t kSpread = 2000, kGap = 137;  // in microseconds
  const uint64_t delay = ctx.pick(Pick::start_delay, kSpread) + kGap * ctx.self().value;
  ctx.set_timer(Timer::boot, microseconds(static_cast<int64_t>(delay)));
}

void Guest::on_timer(Timer /*timer*/, Ctx& ctx) {
  if (ctx.program_machine().has_operation_succeeded) return;  // the job has ended
  end_.clear();
  has_failed_ = false;
  order_from_host(GuestAction::start, ctx);
}

void Guest::on_kill(Ctx& ctx) {
  is_killed_ = true;
  order_from_host(GuestAction::kill, ctx);
}

void Guest::on(const GuestFault& fault, NodeId /*from*/, Ctx& ctx) {
  order_from_host(fault.action, ctx);
}

void Guest::on(const GuestReport& report, NodeId /*from*/, Ctx& ctx) {
  constexpr Duration kShortestTimeout = seconds(1);
  const bool has_ended = !report.why_ended.empty();
  for (std::string& line : tail_.take(report.log, has_ended)) ctx.log(std::move(line));
  if (is_killed_) return;
  // Faults hit the reporter of this fact.
  if (report.has_changed_file && ctx.config().servers[ctx.self().value]->has_faults) {
    const auto sample = static_cast<uint32_t>(ctx.pick(Pick::sample, WorkerWrites::kSamples));
    ctx.fact(WorkerWrites{sample, report.idle >= kShortestTimeout});
  }
  if (has_ended) handle_exit(report, ctx);
}

// A worker that finds no coordinator may exit with any status.
void Guest::handle_exit(const GuestReport& report, Ctx& ctx) {
  constexpr uint32_t kMostDoublings = 7;
  const std::string& name = ctx.config().name(ctx.self());
  end_ = describe_worker_end(report.why_ended, tail_);
  has_failed_ = report.exit_status != 0;
  require_worker_command(report.exit_status, name + ' ' + end_, *ctx.config().layout);
  if (!report.is_early && !report.gaps.empty()) {
    throw NodeUndecided(name + ' ' + end_ + ", and Ordain had refused " + join(report.gaps, ", "));
  }
  const std::string text = "the program " + report.why_ended;
  if (!report.is_early && report.exit_status == 0) return ctx.remark(Remark::note, text);
  ctx.remark(report.is_early ? Remark::note : Remark::warning, text + ", and is started again");
  ctx.set_timer(Timer::boot, milliseconds(int64_t{250} << std::min(exits_++, kMostDoublings)));
}

void Guest::on(const CheckReady& /*check*/, NodeId from, Ctx& ctx) {
  if (exits_ > 0 || ctx.monotonic().ns >= kUptimeOfReadyServer.ns) ctx.send(from, Ready{});
}

void Guest::on(const GetOutputs& /*request*/, NodeId from, Ctx& ctx) {
  ctx.send(from, NodeOutputs{.end = end_, .has_failed = has_failed_});
}

void Guest::on(const StopProgram& /*stop*/, NodeId /*from*/, Ctx& ctx) {
  throw NodeUndecided("a fault cannot terminate " + ctx.config().name(ctx.self()) +
                      R"( on a shared machine; kill it, or set "shared_machine": false)");
}

void Guest::write_json(JsonWriter& out) const {
  out.begin_object();
  out.field("initialized", true);
  out.field("last_log_lines", tail_.lines());
  out.end_object();
}

}  // namespace ordain::cluster
