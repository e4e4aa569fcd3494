#include "protocols/cluster/server.h"

#include <algorithm>
#include <utility>

#include "sim/base/quirks/program_tests.h"
#include "sim/base/text.h"
#include "sim/core/node_undecided.h"
#include "sim/core/socket_use.h"
#include "sim/program/declared_fact.h"

namespace ordain::cluster {
namespace {

// The readiness probe seems to come from this port of the set-up host, but uses no link.
constexpr uint16_t kProbePort = 1;
constexpr uint64_t kStableKey = 1, kReadyLogKey = 2;  // of the timer `poll`

const ServerLayout& own_layout(const Server::Ctx& ctx) {
  return *ctx.config().servers[ctx.self().value];
}

// Returns whether a destination has refused all of the program's connections.
bool was_refused(const std::shared_ptr<const SocketUse>& sockets) {
  return sockets && std::any_of(sockets->destinations.begin(), sockets->destinations.end(),
                                [](const auto& destination) { return !destination.second; });
}

// A scenario can be loaded without a cluster file, and then has no layouts.
const FileImage* initial_folder(const HostConfig& config, NodeId self) {
  const bool is_known = self.value < config.servers.size() && config.servers[self.value] != nullptr;
  return is_known ? config.servers[self.value]->folder.get() : nullptr;
}

}  // namespace

Server::Server(const Config& config, NodeId self) {
  host_.mount(config.host, nullptr, initial_folder(config, self));
}

Server Server::recover(const Config& config, NodeId self, const Durable& disk) {
  Server out(config, self);
  out.host_.mount(config.host, &disk, initial_folder(config, self));
  return out;
}

// A shared boot begins only after all nodes have handled this event.
void Server::on_start(Ctx& ctx) {
  if (ctx.config().layout->shares_machine && host_.has_restarted())
    throw NodeUndecided("a fault has stopped the job, whose machine its workers share");
  awaits_job_start_ = ctx.config().layout->has_job && is_job(ctx) && !host_.has_restarted();
  if (awaits_job_start_ && !ctx.config().layout->shares_machine) return;
  awaits_boot_ = ctx.config().shares_boot() && !host_.has_restarted();
  awaits_boot_ ? ctx.set_timer(Timer::boot, Duration{}) : start(ctx);
}

void Server::start(Ctx& ctx) {
  if (std::exchange(awaits_boot_, false)) host_.join_boot(ctx);
  started_at_ = ctx.monotonic();
  ProgramStart how = host_.prepare(ctx.config(), ctx);
  if (ctx.config().layout->has_job && host_.has_restarted() && ctx.program_machine().exits == 0)
    job_.note_restart_after_fault(host_);
  if (host_.files().is_blank()) how.files = ctx.config().layout->files(how.node);
  how.variant = ctx.program_machine().version;
  if (!host_.has_restarted() && own_layout(ctx).has_first_args) how.variant = kFirstStartVariant;
  if (ctx.config().layout->shares_machine) how.variant = kWithGuestsVariant;
  if (has_more_free_work_) how.variant = kMoreFreeWorkVariant;
  how.delays = delays_;
  carry_out(host_.start(std::move(how), ctx), ctx);
  if (!host_.is_running()) return;
  // The run waits for this timer, so that a server that always exits reaches its restart limit.
  if (const ProgramMachine& machine = ctx.program_machine(); machine.exits > 0) {
    ctx.set_timer(Timer::poll, std::min(machine.last_uptime + seconds(1), seconds(30)), kStableKey);
  }
  // Only the port is required again: a log line or command may apply to the first start alone.
  const ServerLayout& layout = own_layout(ctx);
  if (!host_.has_restarted()) return;
  if (layout.ready_port == 0) {
    if (layout.ready_log.empty() || has_logged_ ||
        ctx.config().host.rules.has(quirk::restart_needs_no_ready_log))
      return;
    return ctx.set_timer(Timer::poll, ctx.config().recovery, kReadyLogKey);
  }
  ctx.fact(RestartProgress{layout.ready_port});
  ctx.set_timer(Timer::poll, kRestartProbeInterval);
}

void Server::on(const Frame& frame, NodeId /*from*/, Ctx& ctx) {
  has_served_ = has_served_ || ((ready_ || host_.has_restarted()) && carries_data(frame.packet));
  if (host_.accepts(frame, ctx.config(), ctx)) step({.packets = {frame.packet}}, ctx);
}

void Server::on(const CheckReady& /*check*/, NodeId from, Ctx& ctx) {
  const ServerLayout& layout = own_layout(ctx);
  // A worker that finds no coordinator may be waiting for the job.
  if (ctx.config().layout->has_job && (!host_.is_running() || was_refused(host_.sockets_used()))) {
    ready_ = true;
    return ctx.send_urgent(from, Ready{});
  }
  if (!host_.is_running() || (!layout.ready_log.empty() && !has_logged_)) return;
  if (ctx.config().layout->has_procfile_rules && layout.ready_port == 0 &&
      layout.ready_log.empty() && ctx.monotonic() - started_at_ < kUptimeOfReadyServer)
    return;
  if (layout.ready_port != 0 && !probe_answer_) probe_port(ctx);
  if (layout.ready_port != 0 && !probe_answer_) return;
  if (!ready_) ready_at_ = ctx.monotonic();
  if (!std::exchange(ready_, true)) ctx.fact(ServerReady{});
  ctx.send(from, Ready{});
}

// Resets the connection before it is established, so the program never sees it.
void Server::probe_port(Ctx& ctx) {
  const ServerLayout& layout = own_layout(ctx);
  const Packet syn{PacketKind::syn, kSetupAddress, layout.host.address, kProbePort,
                   layout.ready_port};
  step({.packets = {syn}}, ctx);
  if (!probe_answer_) return;
  if (const std::optional<Packet> reset = refusal_of(*probe_answer_)) {
    step({.packets = {*reset}}, ctx);
  }
}

void Server::on(const GetEvidence& /*request*/, NodeId from, Ctx& ctx) {
  ctx.send(from, ServerEvidence{host_.startup_evidence()});
}

void Server::on(const Overdue& overdue, NodeId /*from*/, Ctx& ctx) {
  const ServerLayout& layout = own_layout(ctx);
  const auto failure = [&](const std::string& reason, const char* kind) {
    return NodeError("becomes_ready",
                     layout.host.name + " never became ready: " + reason + host_.startup_evidence(),
                     kind);
  };
  if (!overdue.command.empty()) {
    throw failure(overdue.command + "\nThe server is still running", "command");
  }
  if (!layout.ready_log.empty() && !has_logged_) {
    throw failure("no log line contains " + to_json(shortened(layout.shown_ready_log, 100)), "log");
  }
  throw failure(
      "TCP port " + std::to_string(layout.ready_port) +
          " accepts no connections; check that the server uses the port that the "
          "cluster file names, and listens on 0.0.0.0 or its own address, not on 127.0.0.1",
      "port");
}

void Server::on(const StopProgram& /*stop*/, NodeId /*from*/, Ctx& ctx) {
  if (awaits_boot_) {
    ctx.cancel_timer(Timer::boot);
    start(ctx);
  }
  start_job(ctx);
  is_stopping_ = true;
  step({.signal = own_layout(ctx).stop.signal}, ctx);
}

void Server::on_timer(Timer timer, uint64_t key, Ctx& ctx) {
  if (timer == Timer::boot) return start(ctx);
  if (timer == Timer::overdue) return handle_deadline_of_job(ctx);
  if (timer == Timer::final_reads) return job_.request_outputs(ctx.config(), ctx);
  if (timer != Timer::poll) return carry_out(host_.on_timer(key, ctx), ctx);
  if (key == kStableKey) return ctx.fact(ServerStable{});
  if (key == kReadyLogKey) return note_missing_ready_log(ctx);
  if (!probe_answer_) probe_port(ctx);
  if (!probe_answer_) return ctx.set_timer(Timer::poll, kRestartProbeInterval);
  ctx.fact(RestartProgress{});
}

void Server::note_missing_ready_log(const Ctx& ctx) {
  const ServerLayout& layout = own_layout(ctx);
  why_not_ready_ =
      layout.host.name + " has not logged " + to_json(shortened(layout.shown_ready_log, 40)) +
      " in the " + format_duration(ctx.config().recovery) +
      R"( since its restart; if only a first start logs that, add a "port" to "ready")";
}

std::string Server::missing_check() const {
  if (asks_for_leak_check_) {
    return "a program has detect_leaks=1, but LeakSanitizer cannot run under Ordain; remove that "
           "option, and check for leaks outside Ordain";
  }
  return has_logged_ ? "" : why_not_ready_;
}

void Server::on_kill(Ctx& ctx) {
  if (awaits_boot_) start(ctx);
  start_job(ctx);
  carry_out(host_.kill(ctx), ctx);
}

void Server::step(ProgramInput input, Ctx& ctx) {
  carry_out(host_.step(std::move(input), ctx), ctx);
}

// Earlier lines of the log do not count, or a known error would hide every later crash.
bool Server::survives_known_crash(const ProgramOutput& output, Ctx& ctx) {
  if (ctx.config().layout->known_failures.empty()) return false;
  const std::string reason = host_.crash(output).what();
  const std::string headline = reason.substr(0, reason.find('\n'));
  const std::vector<std::string>& log = host_.tail().lines();
  const bool is_explained = output.exit_status && !log.empty();
  if (!host_.excuses(headline + '\n' + (is_explained ? log.back() : ""), ctx)) return false;
  const hosting::RestartPolicy& policy = own_layout(ctx).restart;
  if (!is_stopping_ && ctx.program_machine().exits >= policy.limit) {
    throw NodeUndecided("a known failure recurs beyond the restart limit of " +
                        std::to_string(policy.limit) + ": " + headline);
  }
  const ProgramExit restart{true, policy.delay, true, Duration{host_.program().now()}};
  host_.report_exit(is_stopping_ ? ProgramExit{.restarts = false} : restart, ctx);
  if (!is_stopping_) ctx.fact_urgent(ServerExited{});
  return true;
}

// The delays double, so a server that never finds its peer costs few starts.
bool Server::restarts_after_early_start(const ProgramOutput& output, Ctx& ctx) {
  constexpr Duration kShortestDelay = milliseconds(250), kLatestExit = seconds(10);
  const Duration now{ctx.monotonic().ns};
  if (!ctx.config().layout->has_procfile_rules || !was_refused(output.sockets) || is_stopping_)
    return false;
  // A program that has done its work may have been refused by a peer that was down.
  if (ctx.config().layout->has_job && (is_job(ctx) || (output.exit_status == 0 && has_served_)))
    return false;
  if (ctx.program_machine().has_operation_succeeded || now > kLatestExit) return false;
  ctx.remark(Remark::note, "the program " + output.why_ended +
                               " after a refused connection, and is started again");
  host_.report_exit({.delay = std::max(now, kShortestDelay)}, ctx);
  return true;
}

void Server::handle_exit(const ProgramOutput& output, Ctx& ctx) {
  const StopPolicy& stop = own_layout(ctx).stop;
  if (is_stopping_ && stop.allows(output)) return host_.report_exit({.restarts = false}, ctx);
  if (restarts_after_early_start(output, ctx)) return;
  if (const auto exit = host_.allow_exit(output, own_layout(ctx).restart, ctx)) {
    if (exit->is_counted) ctx.fact_urgent(ServerExited{exit->restarts});
    return;
  }
  if (ctx.config().layout->has_job && !is_stopping_) return handle_exit_with_job(output, ctx);
  if (survives_known_crash(output, ctx)) return;
  if (!is_stopping_ && has_finished_work(output, ctx)) return;
  if (is_stopping_) {
    const NodeError crash = host_.crash(output, " while it was stopping after " + stop.signal_name);
    const std::string hint = output.exit_status ? "\nIf that is a clean stop, add the status to "
                                                  "the role's \"stop\": {\"statuses\": [...]}"
                                                : "";
    throw NodeError(crash.property(), crash.what() + hint, crash.signature());
  }
  const char* option =
      ctx.config().layout->has_procfile_rules ? "NAME=VALUE or a file .env" : "the role's \"env\"";
  const NodeError crash = ready_ ? host_.crash(output) : host_.early_crash(output, "", option);
  // A daemon's parent exits at its first start, at the latest just after the daemon is ready.
  const bool may_be_daemon =
      !host_.has_restarted() && (!ready_ || ctx.monotonic() - ready_at_ < seconds(1));
  std::string hint =
      output.exit_status == 0 && may_be_daemon ? "\nA server must stay in the foreground" : "";
  if (host_.has_restarted() && own_layout(ctx).has_first_args && !probe_answer_ && !ready_) {
    hint += "\nA restart gets no \"first_args\", even if a fault interrupted the first start";
  }
  throw NodeError(crash.property(), crash.what() + hint, crash.signature());
}

void Server::read_log(const ProgramOutput& output, Ctx& ctx) {
  const ServerLayout& layout = own_layout(ctx);
  const std::string& rest = host_.tail().unfinished_line();
  const size_t old_size = rest.size();
  for (const std::string& line : host_.log(output, Host::Stdout::logged, ctx)) {
    has_new_text_ = true;
    if (ctx.config().layout->is_lone_command) command_output_.take(line, ctx.config().host.rules);
    has_logged_ = has_logged_ || line_contains(line, layout.ready_log, ctx.config());
    std::vector<Fact> facts = log_.read(line, layout, ctx.config(), [&](const std::string& shown) {
      return host_.excuses(shown, ctx);
    });
    if (!host_.was_killed()) hosting::report_facts(std::move(facts), ctx);
  }
  has_new_text_ = has_new_text_ || rest.size() != old_size;
  if (!has_new_text_ || host_.was_killed() ||
      ctx.config().host.rules.has(quirk::unfinished_lines_ignored))
    return;
  // A busy program may be between two writes of a line, where a fault can cut any correct log.
  if (output.is_busy && !rest.empty()) return;
  has_new_text_ = false;
  last_line_.update(log_.preview(rest, layout, ctx.config()), rest, ctx);
}

void Server::carry_out(const ProgramOutput& output, Ctx& ctx) {
  read_log(output, ctx);
  note_busy_time(output, ctx);
  asks_for_leak_check_ = asks_for_leak_check_ || output.asks_for_leak_check;
  if (ctx.config().layout->is_lone_command) {
    interference_.take(output, ctx.monotonic());
    command_output_.take_step(output, ctx.monotonic() - started_at_);
  }
  pass_to_guests(output, ctx);
  if (ctx.config().layout->has_job) job_.note_changes(output, ctx);
  if (is_job(ctx) && !ctx.config().layout->is_lone_command) job_.take_output(output);
  if (output.end != ProgramEnd::running && !host_.was_killed()) handle_exit(output, ctx);
  for (const ProgramOutput::Piece& piece : output.pieces) {
    for (const Packet& packet : piece.packets) {
      if (packet.to != kSetupAddress || packet.to_port != kProbePort) {
        host_.route(packet, ctx.config(), ctx);
      } else if (packet.kind == PacketKind::syn_ack) {
        probe_answer_ = packet;
      }
    }
    host_.store(piece, ctx);
  }
}

}  // namespace ordain::cluster
