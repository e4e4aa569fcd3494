// What a server does in a cluster with a batch job, and when its program has finished its work.
#include <algorithm>

#include "protocols/cluster/server.h"
#include "sim/base/quirks/projects.h"
#include "sim/base/text.h"

namespace ordain::cluster {

bool Server::is_job(const Ctx& ctx) { return ctx.config().servers[ctx.self().value]->is_job; }

void Server::on(const StartClient& /*start*/, NodeId from, Ctx& ctx) {
  ctx.send(from, Ready{});
  start_job(ctx);
}

void Server::start_job(Ctx& ctx) {
  if (!std::exchange(awaits_job_start_, false)) return;
  // Unlike the run's duration, this limit is never shrunk.
  if (ctx.config().layout->is_lone_command) ctx.set_timer(Timer::overdue, ctx.config().recovery);
  if (!ctx.config().layout->shares_machine) return start(ctx);
  started_at_ = ctx.monotonic();
  on(GuestOrder{"", GuestAction::resume}, ctx.self(), ctx);
}

void Server::on(const GuestOrder& order, NodeId /*from*/, Ctx& ctx) {
  if (host_.is_running()) step({.guest_order = order}, ctx);
}

void Server::pass_to_guests(const ProgramOutput& output, Ctx& ctx) {
  constexpr Duration kStartupOfJob = milliseconds(100);
  for (GuestReport report : output.guests) {
    report.is_early = awaits_job_start_ || ctx.monotonic() - started_at_ < kStartupOfJob;
    if (awaits_job_start_) {
      job_.note_before_start(report);
      report.has_changed_file = false;  // faults begin with the job
    }
    report.to = NodeId(0);
    while (ctx.config().name(report.to) != report.guest) ++report.to.value;
    ctx.order(Payload::make(std::move(report)));
  }
}

void Server::on(const GetOutputs& /*request*/, NodeId from, Ctx& ctx) {
  NodeOutputs outputs = job_.outputs(host_, ctx.config(), ctx.self());
  outputs.has_failed = ctx.program_machine().exits > 0;
  ctx.send_urgent(from, std::move(outputs));
}

void Server::on(const NodeOutputs& outputs, NodeId from, Ctx& ctx) {
  job_.on(outputs, from, ctx.config(), ctx);
}

void Server::on_liveness_phase(Ctx& ctx) {
  host_.end_stalls(ctx);
  if (ctx.config().layout->has_job && is_job(ctx) && !ctx.config().layout->is_lone_command)
    ctx.set_timer(Timer::overdue, ctx.config().recovery);
}

// A delay that begins in the last step has had no effect.
void Server::note_busy_time(const ProgramOutput& output, Ctx& ctx) {
  if (output.busy_time == 0 || output.end != ProgramEnd::running) return;
  if (!command_output_.add_busy_time(Duration{output.busy_time})) return;
  ctx.remark(Remark::note, "the command stays busy, so its work takes time (see busy_seconds)");
  ctx.fact_urgent(CommandStaysBusy{});
}

void Server::on(const AllowMoreFreeWork& /*allow*/, NodeId /*from*/, Ctx& /*ctx*/) {
  has_more_free_work_ = true;
}

void Server::on(const ChangeDelays& change, NodeId /*from*/, Ctx& /*ctx*/) {
  delays_ = change.are_doubled ? ThreadDelays::doubled : ThreadDelays::shortened;
}

void Server::handle_deadline_of_job(Ctx& ctx) {
  if (!ctx.config().layout->is_lone_command) return job_.on_deadline(host_, ctx.config(), ctx);
  if (!host_.is_running()) return;
  command_output_.take(host_.tail().unfinished_line(), ctx.config().host.rules);
  const Duration limit = ctx.config().recovery;
  interference_.reach_time_limit(limit);
  if (limit == ctx.config().layout->limit_before_go_timeout && !command_output_.is_deadlocked())
    throw command_output_.overdue_before_go(limit);
  throw command_output_.overdue(limit);
}

// A job must tolerate the failures of its workers, so only its own end and result count.
void Server::handle_exit_with_job(const ProgramOutput& output, Ctx& ctx) {
  if (ctx.config().layout->is_lone_command) {
    const Duration runtime = ctx.monotonic() - started_at_;
    constexpr int kNoTestsCollected = 5;  // the status of pytest, and of unittest from Python 3.12
    const bool lacks_tests = output.exit_status == kNoTestsCollected && !lack_of_tests().empty();
    if (output.exit_status != 0 && !lacks_tests) throw command_output_.failed_exit(output, runtime);
    host_.stay_idle();
    ctx.fact_urgent(JobEnded{});
    return ctx.fact_urgent(JobChecked{});
  }
  if (is_job(ctx)) {
    host_.stay_idle();
    return job_.on_exit(output, host_, ctx);
  }
  if (ctx.program_machine().has_operation_succeeded) return host_.stay_idle();
  job_.note_end(output, host_);
  require_worker_command(output.exit_status,
                         host_.name() + ' ' + describe_worker_end(output.why_ended, host_.tail()),
                         *ctx.config().layout);
  if (output.exit_status == 0) {
    ctx.remark(Remark::note, "the program " + output.why_ended);
    return host_.stay_idle();
  }
  if (!output.gaps.empty()) throw host_.crash(output);  // leaves the run undecided
  constexpr uint32_t kMostDoublings = 6;
  const Duration delay =
      seconds(int64_t{1} << std::min(ctx.program_machine().exits, kMostDoublings));
  ctx.remark(Remark::warning, "the program " + output.why_ended + ", and is started again");
  host_.report_exit({.delay = delay, .is_counted = true}, ctx);
}

// A client may run a job too, and stop its workers. If the clients still need the server,
// `recovers` notices its absence, except in engines that do not judge each server.
bool Server::has_finished_work(const ProgramOutput& output, Ctx& ctx) {
  const Config& config = ctx.config();
  if (output.exit_status != 0 || !config.layout->has_procfile_rules || !has_served_ ||
      config.host.rules.has(quirk::finished_servers_crash))
    return false;
  ctx.remark(Remark::warning, "the program " + output.why_ended + ", and is not started again");
  host_.stay_idle();
  return true;
}

}  // namespace ordain::cluster
