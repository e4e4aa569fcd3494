#include "sim/program/host.h"

#include <algorithm>

#include "sim/base/over_budget.h"
#include "sim/base/quirks/program_host.h"
#include "sim/base/text.h"
#include "sim/core/harness_failure.h"
#include "sim/core/sanitizer_error.h"
#include "sim/disk/disk_effect.h"
#include "sim/program/cut_write.h"
#include "sim/program/declared_fact.h"
#include "sim/program/file_reports.h"
#include "sim/program/runner_limit.h"

namespace ordain::hosting {
namespace {

// Explains the EADDRINUSE that a restarted server is about to get.
void note_blocked_ports(const KernelState& kernel, Ctx& ctx) {
  constexpr uint16_t kFirstEphemeralPort = 32'768;
  for (const LingeringPort& port : kernel.lingering) {
    if (port.reuses_address || port.reuses_port || port.until <= 0) continue;
    if (port.port >= kFirstEphemeralPort) continue;
    ctx.remark(Remark::note, "TCP port " + std::to_string(port.port) +
                                 " is still in TIME_WAIT, and was bound without SO_REUSEADDR");
  }
}

[[noreturn]] void give_up_at(const RunnerLimit& limit, StderrTail& tail, Ctx& ctx) {
  for (std::string& line : tail.take(limit.log, true)) ctx.log(std::move(line));
  throw HarnessFailure(limit.what() + (tail.lines().empty() ? "" : '\n' + tail.text()));
}

bool writes_across_pages(const ProgramOutput& output) {
  constexpr uint64_t kPage = FileContents::kPage;
  for (const ProgramOutput::Piece& piece : output.pieces) {
    for (const FileChange& change : piece.changes) {
      const bool crosses = change.offset % kPage + change.data.size() > kPage;
      if (change.kind == FileChangeKind::write && crosses) return true;
    }
  }
  return false;
}

}  // namespace

void Host::mount(const HostSettings& settings, const Durable* contents, const FileImage* initial) {
  settings_ = settings;
  has_disk_ = true;
  restarted_ = contents != nullptr;
  files_ =
      restarted_ ? NodeFiles::recover(*contents, settings, initial) : NodeFiles(settings, initial);
  if (restarted_ && contents->after_kill()) {
    predecessor_ = contents->area(static_cast<uint8_t>(HostArea::kernel)).single.value;
  }
  if (predecessor_ && predecessor_.is<ExitedProgram>()) {
    predecessor_ = Payload::make(KilledProgram(predecessor_.as<ExitedProgram>().last));
    files_.note_exit();
  }
}

ProgramStart Host::prepare(HostOptions options, Ctx& ctx) {
  options_ = std::move(options);
  tail_ = StderrTail(options_.log_name);
  ProgramStart how;
  if (settings_.rules.has(quirk::restart_seeds_by_time))
    options_.restart_seeds = SteppedProgram::RestartSeeds::by_time;
  how.seed = program_.pick_seed(options_.start_seeds, options_.restart_seeds,
                                options_.shuffle_threads, ctx);
  wall_offset_ = options_.date_offset.ns;
  how.wall_offset = wall_offset_ + ctx.now().ns;
  how.node = options_.name;
  earlier_stuck_writes_ = ctx.program_machine().stuck_writes;
  if (!has_disk_) return how;
  how.disk = files_.start(ctx, options_.given_files);
  how.disk_errors = disk_errors(ctx);
  how.has_unwritten_pages = files_.has_unwritten_pages();
  how.stale_pages = files_.take_stale_pages(UnwrittenPages::Which::all);
  how.rules = settings_.rules;
  how.sync_blocks = !settings_.rules.has(quirk::sync_returns_at_once);
  how.crash_points = settings_.crash_points;
  how.stalls = settings_.stalls;
  if (settings_.offsets_clocks) {
    // Maelstrom's nodes share one machine's clocks, so the offsets stay far below any latency.
    how.uptime = uptime_ = static_cast<int64_t>((how.seed >> 16) % microseconds(10).ns);
    wall_offset_ += static_cast<int64_t>((how.seed >> 40) % microseconds(10).ns);
  }
  if (predecessor_) inherit_kernel(how, ctx);
  if (how.kernel) note_blocked_ports(*how.kernel, ctx);
  return how;
}

// The seed is 0 unless it is needed, so that runs share their starts and steps.
DiskErrors Host::disk_errors(const Ctx& ctx) const {
  DiskErrors errors = ctx.program_machine().errors;
  errors.seed = 0;
  if (errors.write_error.certain() && errors.sync_error.certain() && errors.read_error.certain())
    return errors;
  const CtxSource& source = ctx.source();
  const uint64_t starts = source.picks[static_cast<size_t>(HostPick::start_seed)];
  errors.seed = source.choices->bits(Stream::disk, source.node.value, 1, starts);
  return errors;
}

// A loop of retries gets ten remarks a second.
void Host::note_failed_calls(const ProgramOutput& output, Ctx& ctx) {
  saw_disk_fail_ = saw_disk_fail_ || !output.failed_calls.empty() ||
                   ctx.program_machine().stuck_writes > earlier_stuck_writes_;
  for (const std::string& call : output.failed_calls) {
    if (call == last_failed_call_ && ctx.monotonic() - last_failure_at_ < milliseconds(100))
      continue;
    last_failed_call_ = call;
    last_failure_at_ = ctx.monotonic();
    ctx.remark(Remark::data_loss, call);
    ctx.order(Payload::make(DiskEffect{kDiskError}));
  }
}

// A program starts a head start before its node, but its clock must not go back.
void Host::inherit_kernel(ProgramStart& how, const Ctx& ctx) {
  const auto& last = predecessor_.as<KilledProgram>();
  const int64_t downtime = ctx.monotonic().ns - last.at - ProgramLauncher::kHeadStart;
  const int64_t since_its_start = last.ran_for + std::max(downtime, milliseconds(1).ns);
  how.uptime = uptime_ = last.uptime + since_its_start;
  KernelState kernel = last.kernel;
  for (LingeringPort& port : kernel.lingering) port.until -= since_its_start;
  how.kernel = std::make_shared<const KernelState>(std::move(kernel));
}

ProgramOutput Host::start(ProgramStart how, Ctx& ctx) {
  if (how.network && how.network->shares_loopback)
    known_ports_ = how.network->loopback_ports.size();
  if (has_disk_) {
    report_files({.disk = how.disk,
                  .initial_files = how.files,
                  .version = ctx.program_machine().version,
                  .has_crash_points = how.crash_points},
                 ctx);
  }
  ProgramDriver driver{options_.launcher, std::move(how), options_.name};
  try {
    return finish_step(program_.start(std::move(driver), options_.verify, ctx), ctx);
  } catch (const RunnerLimit& limit) {
    give_up_at(limit, tail_, ctx);
  }
}

ProgramOutput Host::step(ProgramInput input, Ctx& ctx) {
  if (has_exited_) return {.kernel = kernel_};
  kept_bytes_ += input.text.size();
  for (const Packet& packet : input.packets) kept_bytes_ += packet.data.size();
  input.wall_offset = wall_offset_;
  input.syncs_done = files_.syncs_done();
  input.stale_pages = files_.take_stale_pages(UnwrittenPages::Which::recent);
  input.disk_errors = disk_errors(ctx);
  const std::vector<LoopbackPort>& ports = ctx.program_machine().loopback_ports;
  while (known_ports_ && *known_ports_ < ports.size())
    input.loopback_ports.push_back(ports[(*known_ports_)++]);
  // A fault is injected at the instant of its crash point, but other events may come first.
  input.passes_crash_point = last_crash_point_ != ctx.monotonic().ns;
  if (settings_.stalls) {
    const bool is_new = std::exchange(last_step_, ctx.monotonic().ns) != ctx.monotonic().ns;
    input.stalls = ctx.program_machine().stalls;
    input.stalls.begins_instant = is_new && !input.stalls.requests.empty();
  }
  try {
    return finish_step(program_.step(std::move(input), ctx), ctx);
  } catch (const RunnerLimit& limit) {
    give_up_at(limit, tail_, ctx);
  }
}

ProgramOutput Host::on_timer(uint64_t key, Ctx& ctx) {
  files_.complete_syncs(key, ctx);  // the key of `wake` is 0
  if (key != 0) report_files({.syncs_done = files_.syncs_done()}, ctx);
  return step({}, ctx);
}

void Host::end_stalls(Ctx& ctx) const {
  if (running_ && stalled_until_ > ctx.monotonic().ns) ctx.set_timer(HostTimer::wake, {});
}

ProgramOutput Host::kill(Ctx& ctx) {
  ProgramOutput output = step({.kill = true}, ctx);
  for (const ProgramOutput::Piece& piece : output.pieces) store(piece, ctx);
  if (const std::optional<CrashPoint>& call = ctx.program_machine().cut_call) {
    ctx.remark(Remark::data_loss, describe_cut_write(*call));
    files_.cut_write(call->write, ctx);
  }
  files_.outlive_program(ctx);
  killed_ = true;
  if (output.kernel && !settings_.rules.has(quirk::kill_resets_kernel)) {
    KilledProgram last{*output.kernel, uptime_, program_.now(), ctx.monotonic().ns};
    if (has_exited_) {
      ctx.put(HostArea::kernel, ExitedProgram{std::move(last)});
    } else {
      ctx.put(HostArea::kernel, std::move(last));
    }
  }
  return output;
}

std::shared_ptr<const FileImage> Host::folder() const {
  if (!has_disk_) return nullptr;
  FileImage out = files_.visible();
  for (const FileChange& change : unstored_) out.apply(change);
  return std::make_shared<const FileImage>(std::move(out));
}

void Host::store(const ProgramOutput::Piece& piece, Ctx& ctx) {
  unstored_.clear();
  if (!has_disk_ || killed_) return;
  if (running_) report_file_calls(piece.changes, ctx);
  files_.record(piece.changes, ctx);
}

ProgramOutput Host::finish_step(ProgramOutput output, Ctx& ctx) {
  constexpr size_t kRefusalsKept = 5;
  running_ = output.end == ProgramEnd::running;
  running_ ? program_.arm(HostTimer::wake, output, ctx) : ctx.cancel_timer(HostTimer::wake);
  if (has_disk_ && (!running_ || !output.assertions.empty() || !output.sanitizer_reports.empty())) {
    for (const ProgramOutput::Piece& piece : output.pieces) {
      unstored_.insert(unstored_.end(), piece.changes.begin(), piece.changes.end());
    }
  }
  if (!running_) report_file_calls(unstored_, ctx);  // the node may fail before it stores them
  count_bytes(output);
  kernel_ = output.kernel;
  note_failed_calls(output, ctx);
  for (const LoopbackPort& port : output.loopback_ports) ctx.order(Payload::make(port));
  tail_.set_time(ctx.monotonic().ns);
  for (const std::string& call : output.refused) {
    ctx.remark(Remark::refusal, "refused " + call);
    if (refused_.size() == kRefusalsKept) refused_.erase(refused_.begin());
    refused_.push_back(call + " (at " + format_seconds(ctx.monotonic().ns) + ")");
  }
  for (const ThreadStall& stall : output.stalls) {
    stalled_until_ = std::max(stalled_until_, (ctx.monotonic() + stall.length).ns);
    ctx.order(Payload::make(stall));
  }
  if (output.switches.count > 0) ctx.order(Payload::make(ThreadSwitch{}));
  if (output.crash_point) {
    CrashPoint point = *output.crash_point;
    point.starts_burst = std::exchange(was_idle_, false);
    point.starts_recovery = restarted_ && !last_crash_point_;
    point.tearable = point.call == CallKind::write && writes_across_pages(output);
    last_crash_point_ = ctx.monotonic().ns;
    ctx.crash_point(point);
  }
  was_idle_ = was_idle_ || !output.is_busy;
  return output;
}

void Host::check_sanitizers(const ProgramOutput& output, Ctx& ctx,
                            const AssertionReader::Excuse& excuse) const {
  for (const SanitizerReport& report : output.sanitizer_reports) {
    const std::string headline =
        (report.guest.empty() ? name() : report.guest) + " got a report from " + report.summary;
    if (!report.halts) {
      ctx.remark(Remark::warning, "halt_on_error=0 allows a report from " + report.summary);
      continue;
    }
    if (excuse && excuse(headline + report.stacks)) continue;
    if (report.is_fatal && !running_ && !output.gaps.empty()) throw crash(output);  // undecided
    // The guest's own node does not get the log of a step that fails.
    for (const GuestReport& guest : output.guests) {
      if (guest.guest != report.guest) continue;
      for (const std::string& line : StderrTail().take(guest.log, true))
        ctx.log(guest.guest + ": " + line);
    }
    throw SanitizerError(headline + report.stacks, report.signature);
  }
}

AssertionReader::Records Host::check_assertions(const ProgramOutput& output, Ctx& ctx,
                                                const AssertionReader::Excuse& excuse) {
  if (checks_sanitizers_) check_sanitizers(output, ctx, excuse);
  AssertionReader::Records records = assertions_.take(output.assertions, options_.name, excuse);
  for (const std::string& line : records.events) ctx.log(line);
  report_facts(records.probes, ctx);
  return records;
}

void Host::count_bytes(const ProgramOutput& output) {
  kept_bytes_ += options_.bytes_per_step + output.log.size() + output.assertions.size();
  for (const ProgramOutput::Piece& piece : output.pieces) kept_bytes_ += piece.text.size();
  for (const GuestReport& report : output.guests) kept_bytes_ += report.log.size();
  if (kept_bytes_ <= options_.megabytes * 1'000'000) return;
  throw OverBudget(options_.name + " has used its " + std::to_string(options_.megabytes) +
                   " MB for messages, log lines and wake-ups, in " +
                   std::to_string(program_.steps()) +
                   " steps; send fewer requests, log less, or shorten the test");
}

std::string Host::refusals() const {
  if (refused_.empty()) return "";
  return "\nOrdain refused these system calls:\n  " + join(refused_, "\n  ");
}

std::string Host::evidence() const {
  return (tail_.lines().empty() ? "\nIts log is empty" : '\n' + tail_.text()) + refusals();
}

NodeError Host::crash(const ProgramOutput& output, const std::string& when) const {
  if (!output.gaps.empty()) {
    throw HarnessFailure(options_.name + " " + output.why_ended + " after Ordain had refused " +
                         join(output.gaps, ", ") + evidence() +
                         "\nThe program may work on Linux, so this proves no bug");
  }
  constexpr int kAborted = 6;
  const NodeError plain =
      tail_.crash(options_.name + " " + output.why_ended + when, output.why_ended,
                  output.exit_status || output.signal == kAborted);
  std::string reason = plain.what();
  const auto mentions = [&](const char* text) { return reason.find(text) != std::string::npos; };
  // After a restart, the crash may have removed the file. A Procfile's node sees the project.
  if (!restarted_ && !known_ports_ && !mentions("shared object file") &&
      (mentions("No such file") || mentions("Cannot find module"))) {
    reason +=
        "\nCheck the file's name. A node runs in a folder of its own, so the path may have to be "
        "absolute";
  }
  return {plain.property(), reason + refusals(), plain.signature()};
}

NodeError Host::early_crash(const ProgramOutput& output, const std::string& when,
                            const std::string& option) const {
  NodeError error = crash(output, when);
  if (restarted_) return error;
  return {error.property(),
          error.what() +
              ("\nA node has a private working folder and HOME, and inherits only PATH; set other "
               "variables with " +
               option),
          error.signature()};
}

}  // namespace ordain::hosting
