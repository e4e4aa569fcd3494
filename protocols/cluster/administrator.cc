#include "protocols/cluster/administrator.h"

#include <algorithm>
#include <utility>

#include "sim/base/text.h"

namespace ordain::cluster {
namespace {

constexpr Duration kReadinessInterval = milliseconds(100);
constexpr Duration kAdminPause = milliseconds(500);  // after a job, or a failed command
constexpr Duration kLongestOvertime = seconds(40);   // after healing
constexpr uint32_t kAttemptsOfSingleCommand = 4;

}  // namespace

Administrator::Administrator(const HostConfig& config)
    : config_(std::make_shared<const HostConfig>(config)) {}

void Administrator::take_over(Ctx& ctx) {
  may_begin_ = true;
  begin_next_job(ctx);
}

void Administrator::on(const MaintenanceRequest& request, Ctx& ctx) {
  if (healed_at_) return;
  for (const NodeId node : request.nodes) {
    if (request.kind != MaintenanceKind::terminate || node.value >= config_->first_client) continue;
    terminating_.emplace(request.strike, node);
    stop(request.strike, node, "", ctx);
  }
  const std::vector<Procedure>& procedures = config_->layout->procedures;
  for (uint32_t i = 0; i < procedures.size(); ++i) {
    if (procedures[i].kind != request.kind || procedures[i].name != request.name) continue;
    outcomes_.emplace(i, MaintenanceProblem::never_began);
    const std::vector<NodeId>& servers = procedures[i].servers;
    for (const NodeId node : request.nodes) {
      if (std::find(servers.begin(), servers.end(), node) == servers.end()) continue;
      waiting_.push_back({request.strike, i, node});
      if (request.kind == MaintenanceKind::admin && outcomes_[i] != MaintenanceProblem::none) {
        unproven_[i] = waiting_.back();
      }
    }
  }
  begin_next_job(ctx);
  report_status(ctx);
}

void Administrator::on(const ProgramStopped& stopped, Ctx& ctx) {
  if (terminating_.erase({stopped.strike, stopped.node}) > 0) {
    ctx.order(
        Payload::make(MaintenanceOrder{stopped.strike, MaintenanceStep::start, stopped.node}));
    report_status(ctx);
  } else if (is_working_) {
    ++job_.step;
    advance(ctx);
  }
}

void Administrator::on(const Frame& frame, Ctx& ctx) {
  if (!host_.accepts(frame, *config_, ctx)) return;
  carry_out(host_.step({.packets = {frame.packet}}, ctx), ctx);
}

void Administrator::on_ready(NodeId server) {
  if (awaits_readiness() && server == job_.server) job_.has_answered = true;
}

void Administrator::on_timer(HostTimer timer, Ctx& ctx) {
  if (timer == HostTimer::wake) return carry_out(host_.step({}, ctx), ctx);
  if (timer == HostTimer::final_reads) return delay_final_reads(ctx);
  if (!host_.is_running()) return is_working_ ? advance(ctx) : take_over(ctx);
  carry_out(host_.step({.kill = true}, ctx), ctx,
            "did not exit within " + format_duration(procedure().timeout));
}

// The faults may have defeated every attempt at a correct task, so it gets one more without them.
void Administrator::on_liveness_phase(Ctx& ctx) {
  healed_at_ = ctx.monotonic().ns;
  waiting_.clear();
  if (is_working_) {
    job_.failures = 0;
    unproven_.erase(job_.procedure);
  }
  for (const auto& [index, job] : unproven_) waiting_.push_back(job);
  begin_next_job(ctx);
  if (!outcomes_.empty()) report_status(ctx);
  delay_final_reads(ctx);
}

// A procedure that has not begun yet goes first, so that a long rolling restart cannot starve it.
// Upgrades keep their order.
void Administrator::begin_next_job(Ctx& ctx) {
  if (!may_begin_ || waiting_.empty()) return;
  auto next = waiting_.begin();
  bool follows_upgrade = false;
  for (auto job = waiting_.begin(); job != waiting_.end(); ++job) {
    const MaintenanceKind kind = config_->layout->procedures[job->procedure].kind;
    if (kind == MaintenanceKind::upgrade && std::exchange(follows_upgrade, true)) continue;
    if (outcomes_[job->procedure] != MaintenanceProblem::never_began) continue;
    next = job;
    break;
  }
  job_ = *next;
  waiting_.erase(next);
  may_begin_ = false;
  is_working_ = true;
  if (procedure().kind == MaintenanceKind::upgrade) {
    std::string& version = versions_.emplace(job_.server, kInitialVersion).first->second;
    if (version == procedure().name) return end_job(MaintenanceProblem::no_change, ctx);
    version = procedure().name;
  }
  report_status(ctx);
  advance(ctx);
}

void Administrator::advance(Ctx& ctx) {
  for (; !awaits_readiness(); ++job_.step) {
    const MaintenanceStep step = procedure().steps[job_.step];
    if (step == MaintenanceStep::stop) {
      return stop(job_.strike, job_.server, procedure().label(), ctx);
    }
    order(step, ctx);
    if (step == MaintenanceStep::run) {
      return run_command(procedure().command_id(job_.step, config_->name(job_.server)), ctx);
    }
    job_.has_restarted = job_.has_restarted || step == MaintenanceStep::start;
  }
  job_.has_restarted ? check_readiness(ctx) : end_job(MaintenanceProblem::none, ctx);
}

void Administrator::check_readiness(Ctx& ctx) {
  if (!job_.has_answered) {
    ctx.send(job_.server, CheckReady{});
    return ctx.set_timer(HostTimer::maintenance, kReadinessInterval);
  }
  for (const SetupStep& step : config_->layout->setup) {
    if (step.server == config_->name(job_.server)) return run_command(step.id, ctx);
  }
  end_job(MaintenanceProblem::none, ctx);
}

void Administrator::end_job(MaintenanceProblem problem, Ctx& ctx) {
  MaintenanceProblem& best = outcomes_[job_.procedure];
  if (best != MaintenanceProblem::none) best = problem;
  if (best == MaintenanceProblem::none) unproven_.erase(job_.procedure);
  is_working_ = false;
  ctx.set_timer(HostTimer::maintenance, job_.has_restarted ? kAdminPause : Duration{});
  report_status(ctx);
}

void Administrator::stop(uint32_t strike, NodeId server, const std::string& reason,
                         Ctx& ctx) const {
  const StopPolicy& policy = config_->servers[server.value]->stop;
  ctx.order(Payload::make(MaintenanceOrder{strike, MaintenanceStep::stop, server,
                                           policy.signal_name, reason, policy.grace}));
}

void Administrator::order(MaintenanceStep step, Ctx& ctx, const std::string& context) const {
  std::string subject = procedure().name;
  if (step >= MaintenanceStep::run && procedure().steps.size() > 1) {
    subject += " (step " + std::to_string(job_.step + 1) + ")";
  }
  ctx.order(Payload::make(MaintenanceOrder{job_.strike, step, job_.server, subject, context}));
}

void Administrator::run_command(const std::string& id, Ctx& ctx) {
  host_ = {};
  ProgramStart how = host_.prepare(*config_, ctx);
  how.node = id;
  ctx.set_timer(HostTimer::maintenance, procedure().timeout);
  carry_out(host_.start(std::move(how), ctx), ctx);
}

// A failed command may have taken effect, so only a task without further steps is abandoned.
void Administrator::carry_out(const ProgramOutput& output, Ctx& ctx,
                              const std::string& why_killed) {
  host_.log(output, Host::Stdout::logged, ctx);
  for (const ProgramOutput::Piece& piece : output.pieces) {
    for (const Packet& packet : piece.packets) host_.route(packet, *config_, ctx);
  }
  if (host_.is_running() || !is_working_) return;
  const bool succeeded = output.exit_status == 0;
  // The job's next step may end the run, so its timer must be queued behind the report of success.
  if (succeeded && !awaits_readiness()) order(MaintenanceStep::succeed, ctx);
  ctx.set_timer(HostTimer::maintenance, succeeded ? Duration{} : kAdminPause);
  if (awaits_readiness()) {
    if (succeeded) end_job(MaintenanceProblem::none, ctx);
  } else if (succeeded) {
    ++job_.step;
  } else {
    const std::string& how = why_killed.empty() ? output.why_ended : why_killed;
    ctx.remark(Remark::note, "a command of " + procedure().label() + " " + how);
    order(MaintenanceStep::fail, ctx, how);
    if (procedure().steps.size() == 1 && ++job_.failures == kAttemptsOfSingleCommand) {
      end_job(MaintenanceProblem::never_succeeded, ctx);
    }
  }
}

// The cluster gets its whole time for recovery after the last job.
void Administrator::delay_final_reads(Ctx& ctx) {
  if (!is_busy()) return;
  const Duration overtime{ctx.monotonic().ns - healed_at_.value_or(0)};
  if (overtime >= kLongestOvertime) {
    waiting_.clear();
    has_given_up_ = std::exchange(is_working_, false);
    return report_status(ctx);
  }
  for (uint32_t i = 0; i < config_->clients; ++i) {
    ctx.send(NodeId(config_->first_client + i),
             ExtendRecovery{overtime + kAdminPause + config_->recovery});
  }
  ctx.set_timer(HostTimer::final_reads, kAdminPause);
}

void Administrator::report_status(Ctx& ctx) const {
  if (has_given_up_ || is_working_) {
    const bool has_steps = job_.step < procedure().steps.size();
    const auto problem = has_steps ? MaintenanceProblem::unfinished : MaintenanceProblem::not_ready;
    return ctx.fact(MaintenanceStatus{is_busy(), problem, job_.procedure, job_.server});
  }
  for (const auto& [index, problem] : outcomes_) {
    if (problem == MaintenanceProblem::none) continue;
    return ctx.fact(MaintenanceStatus{is_busy(), problem, index});
  }
  ctx.fact(MaintenanceStatus{is_busy()});
}

}  // namespace ordain::cluster
