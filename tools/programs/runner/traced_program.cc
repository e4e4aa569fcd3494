#include "tools/programs/runner/traced_program.h"

#include <sys/statvfs.h>
#include <sys/wait.h>
#include <unistd.h>

#include <algorithm>
#include <utility>

#include "sim/base/quirks/runner.h"
#include "sim/core/machine_assert.h"
#include "tools/programs/runner/copies/copying.h"
#include "tools/programs/runner/files/disk_errors.h"
#include "tools/programs/runner/files/durability.h"
#include "tools/programs/runner/files/pacing.h"
#include "tools/programs/runner/invariants.h"
#include "tools/programs/runner/network/readiness.h"
#include "tools/programs/runner/processes/guests.h"
#include "tools/programs/runner/processes/signals.h"
#include "tools/programs/runner/processes/spawn.h"
#include "tools/programs/runner/scheduler.h"
#include "tools/programs/runner/stops.h"
#include "tools/programs/runner/supervision/host_limits.h"
#include "tools/programs/runner/supervision/supervision.h"
#include "tools/programs/runner/supervision/user_scope.h"
#include "tools/programs/runner/supervision/watchdog.h"
#include "tools/programs/runner/time/timers.h"

namespace ordain::runner {
namespace {

// A server logs to both of its streams.
std::string whole_log(const Machine& machine, const ProgramOutput& output) {
  if (!machine.network) return output.log;
  std::string text;
  for (const ProgramOutput::Piece& piece : output.pieces) text += piece.text;
  return text + output.log;
}

std::shared_ptr<const KernelState> kernel_state(const Machine& machine) {
  KernelState kernel{machine.folder.modification_times()};
  if (machine.network) kernel.lingering = machine.network->stack.lingering_ports();
  return std::make_shared<const KernelState>(std::move(kernel));
}

}  // namespace

TracedProgram::TracedProgram(const Command& command, const ProgramStart& start,
                             const Limits& limits)
    : machine_(command, start, limits),
      unstarted_(command),
      owning_process_(getpid()),
      owning_thread_(this_thread_id()) {}

TracedProgram::TracedProgram(const Machine& machine)
    : machine_(machine), owning_process_(getpid()), owning_thread_(this_thread_id()) {
  machine_.threads.clear();
  machine_.processes.erase(machine_.first_id);
}

TracedProgram::~TracedProgram() {
  if (Inspection::awaits_discarded() && !unstarted_ && !machine_.has_ended() &&
      owning_thread_ == this_thread_id()) {
    for (const auto& [id, process] : machine_.processes) {
      report_stop(machine_, {Stop::Kind::exit}, &process);
    }
  }
  if (owning_process_ == getpid()) machine_.kill_all();
  restore_affinity();
}

// A logic_error, such as that of a failed map::at, would count as the node's violation.
ProgramOutput TracedProgram::step(const ProgramInput& input) try {
  ProgramOutput output = advance(input);
  if (checks_each_step_) check_invariants(machine_);
  return output;
} catch (const std::logic_error& error) {
  throw BrokenMachine(error.what());
}

ProgramOutput TracedProgram::advance(const ProgramInput& input) {
  if (owning_thread_ != this_thread_id()) {
    throw RunAborted("a program can be run only by the thread that has started it");
  }
  const uint64_t calls_before = machine_.call_hash;
  if (machine_.has_ended()) return collect_output(calls_before);
  machine_.gaps.begin_step(input.now);
  if (machine_.may_stall) stalls_.take_input(machine_, input);
  if (std::any_of(input.packets.begin(), input.packets.end(),
                  [](const Packet& packet) { return !packet.data.empty(); })) {
    machine_.gaps.note_input();
  }
  if (machine_.network) {
    const int64_t now = std::max(input.now, machine_.clock.now);
    machine_.network->stack.loopback().learn(input.loopback_ports);
    machine_.network->stack.advance(now, now + input.wall_offset, input.packets);
    for (const Packet& packet : input.packets) note_buffered(machine_, packet.data.size());
    if (concerns_only_network(input)) {
      machine_.clock.now = now;
      return collect_output(calls_before);
    }
  }
  const Supervision supervision;
  if (unstarted_) {
    spawn(machine_, *unstarted_);
    follow_writes(machine_);
  }
  unstarted_.reset();
  if (input.guest_order) follow_guest_order(machine_, *input.guest_order);
  const UserScope as_user(machine_.isolation.user);
  machine_.disk_bytes_in_step = 0;
  if (input.kill) {
    machine_.finish(ProgramEnd::killed, "was killed by SIGKILL");
    ProgramOutput output = collect_output(calls_before);
    output.kernel = kernel_state(machine_);
    output.signal = SIGKILL;
    return output;
  }
  begin_paced_step(machine_, input);
  machine_.folder.add_stale_pages(input.stale_pages);
  set_disk_errors(machine_, input.disk_errors);
  evict_unwritten_pages(machine_);
  machine_.vary_random_bytes(input.schedule);
  machine_.streams.add_input(input.text);
  advance_clock(machine_, input.now, input.wall_offset);
  if (input.signal != 0) {
    machine_.stop_signal = input.signal;
    send_signal(machine_, machine_.processes.at(machine_.first_id), 0, input.signal, {SI_USER, 1});
  }
  Scheduler(machine_, stalls_, input.schedule, supervision.cpu()).run_until_idle();
  if (machine_.streams.unread_input() > machine_.limits.unread_input) {
    machine_.exceed(&Limits::unread_input, ProgramEnd::too_much_memory,
                    "left more than " + in_mebibytes(machine_.limits.unread_input) +
                        " of its standard input unread");
  }
  if (machine_.end > ProgramEnd::killed) report_stop(machine_, {Stop::Kind::limit});
  if (!machine_.has_ended()) report_stop(machine_, {Stop::Kind::idle});
  ProgramOutput output = collect_output(calls_before);
  extend_recent_log(output);
  if (output.end == ProgramEnd::exited || output.end == ProgramEnd::killed) {
    output.kernel = kernel_state(machine_);
    const std::string& log = recent_log_;
    if (output.exit_status != 0) check_failed_program(machine_, log);
    output.gaps = machine_.gaps.suspects(log);
  }
  return output;
}

// A runtime that reads clocks while it exits takes several steps after its error message.
void TracedProgram::extend_recent_log(const ProgramOutput& output) {
  constexpr int64_t kLongestExit = 10 * kMillisecond;
  constexpr size_t kMostEarlierBytes = 4096;
  const bool is_recent =
      machine_.clock.now - logged_at_ <= kLongestExit && !machine_.has(quirk::short_clock_ticks);
  const size_t kept = is_recent ? std::min(recent_log_.size(), kMostEarlierBytes) : 0;
  recent_log_.erase(0, recent_log_.size() - kept);
  // Only the last step's text is searched whole.
  const size_t most = machine_.has_ended() ? std::string::npos : kMostEarlierBytes;
  const auto append = [&](const std::string& text) {
    recent_log_.append(text, text.size() - std::min(text.size(), most));
  };
  if (machine_.network) {
    for (const ProgramOutput::Piece& piece : output.pieces) append(piece.text);
  }
  append(output.log);
  if (recent_log_.size() > kept) logged_at_ = machine_.clock.now;
}

// Most acknowledgements and TCP timers wake no thread. Such a step makes no system call.
bool TracedProgram::concerns_only_network(const ProgramInput& input) const {
  if (unstarted_ || machine_.has_ended() || input.kill || !input.text.empty()) return false;
  if (input.syncs_done != machine_.pacing.syncs_done || input.signal != 0 || input.guest_order)
    return false;
  if (input.wall_offset != machine_.clock.wall_offset || input.now >= next_deadline(machine_)) {
    return false;
  }
  return std::none_of(machine_.threads.begin(), machine_.threads.end(), [&](const auto& entry) {
    return !entry.second.gone && has_ready_socket(machine_, entry.second.wait.sockets);
  });
}

ProgramOutput TracedProgram::collect_output(uint64_t calls_before) {
  ProgramOutput output;
  if (machine_.has_ended()) {
    machine_.kill_all();
    machine_.streams.drain();
    close_unused_files(machine_);
  } else {
    output.wake_at = next_deadline(machine_);
    if (machine_.network) output.gaps = machine_.gaps.take_new_probes();
  }
  report_remaining_changes(machine_);
  if (machine_.network) {
    transport::Stack& stack = machine_.network->stack;
    machine_.streams.add_packets(machine_.streams.ended_pieces(),
                                 stack.take_packets(transport::Flush::all));
    output.sockets = stack.notes().use();
    output.loopback_ports = stack.loopback().take_claims();
    const int64_t timer = std::max(stack.deadline(), machine_.clock.now + 1);
    if (!machine_.has_ended()) output.wake_at = std::min(output.wake_at, timer);
  }
  machine_.streams.take_output(output);
  output.guests = take_guest_reports(machine_);
  output.end = machine_.end;
  output.why_ended = machine_.why_ended;
  output.refused = std::exchange(machine_.new_refusals, {});
  output.real_randomness = std::exchange(machine_.real_randomness, {});
  output.sanitizer_reports = std::exchange(machine_.sanitizer_reports, {});
  output.failed_calls = std::exchange(machine_.disk.failed_calls, {});
  output.calls = machine_.call_hash;
  if (const std::optional<int> status = machine_.wait_status) {
    if (WIFEXITED(*status)) output.exit_status = WEXITSTATUS(*status);
    if (WIFSIGNALED(*status)) output.signal = WTERMSIG(*status);
  }
  output.crash_point = std::exchange(machine_.pacing.unreported, std::nullopt);
  output.stalls = stalls_.take_begun();
  output.switches = stalls_.take_switches(machine_);
  output.is_busy = has_paced_thread(machine_);
  output.busy_time = std::exchange(machine_.busy.charges.unreported, 0);
  output.delay_time = std::exchange(machine_.delay_time.unreported, 0);
  output.skips_leak_check = machine_.skips_leak_check;
  output.has_own_threads = machine_.has_own_threads;
  output.asks_for_leak_check = machine_.asks_for_leak_check;
  note_progress(machine_, output);
  // How far a program gets before it hits a limit depends on real time. The start of its log does
  // not, and helps to find the cause.
  if (output.end > ProgramEnd::killed) {
    constexpr size_t kKeptLog = 4096;
    output.log = whole_log(machine_, output).substr(0, kKeptLog);
    output.pieces.clear();
    output.guests.clear();
    output.assertions.clear();
    output.switches = {};
    output.sanitizer_reports.clear();
    output.calls = calls_before;
  }
  return output;
}

Footprint TracedProgram::footprint() {
  constexpr uint64_t kBytesOfEntry = 4096;
  const Folder::Usage usage = machine_.folder.grow({}, {SIZE_MAX, SIZE_MAX});
  Footprint out{0, usage.bytes + kBytesOfEntry * usage.entries, machine_.threads.size()};
  for (const auto& [id, process] : machine_.processes) out.memory += memory_of(process);
  struct statvfs disk {};
  if (machine_.folder.exists() && statvfs(machine_.folder.real_path("").c_str(), &disk) == 0) {
    out.free_disk = disk.f_bavail * disk.f_frsize;
  }
  return out;
}

std::unique_ptr<Program> TracedProgram::copy() try {
  if (owning_thread_ != this_thread_id() || !may_be_copied(machine_)) return nullptr;
  const Supervision supervision;
  const UserScope as_user(machine_.isolation.user);
  if (!unstarted_) machine_.threads.at(machine_.first_id).tracee.move_to_cpu(supervision.cpu());
  auto other = std::make_unique<TracedProgram>(machine_);
  other->unstarted_ = unstarted_;
  other->stalls_ = stalls_;
  other->recent_log_ = recent_log_;
  other->logged_at_ = logged_at_;
  if (!unstarted_ && !fork_machine(machine_, other->machine_)) return nullptr;
  return other;
} catch (const std::logic_error& error) {
  throw BrokenMachine(error.what());
}

// A user waits for its answer, so an endless loop is ended sooner.
std::unique_ptr<Program> TracedProgram::scratch_copy() {
  std::unique_ptr<Program> out = copy();
  if (!out) return nullptr;
  Limits& limits = static_cast<TracedProgram&>(*out).machine_.limits;
  limits.cpu_between_calls = kSecond;
  return out;
}

bool TracedProgram::ignores_files(const FileImage& files) {
  if (!may_be_copied(machine_) || machine_.folder.change_log().count() > 0) return false;
  for (const std::string& name : files.adopted) {  // the node may have removed it
    if (machine_.has_listed_own_directory || machine_.early_lookups.contains("/" + name))
      return false;
  }
  return std::none_of(files.names.begin(), files.names.end(), [&](const auto& entry) {
    const std::string inner = "/" + entry.first;
    return machine_.has_listed_own_directory || machine_.early_lookups.contains(inner) ||
           is_within(inner, kInnerShm);  // a start reports that it removes these files
  });
}

bool TracedProgram::find_stored_dates() {
  const UserScope as_user(machine_.isolation.user);
  if (!stored_dates_) stored_dates_ = StoredDates::find(machine_);
  return stored_dates_.has_value();
}

std::unique_ptr<Program> TracedProgram::copy_for(const ProgramStart& how) {
  std::unique_ptr<Program> out = find_stored_dates() ? copy() : nullptr;
  if (!out) return nullptr;
  const UserScope as_user(machine_.isolation.user);
  Machine& other = static_cast<TracedProgram&>(*out).machine_;
  const int64_t by = how.wall_offset - std::exchange(other.clock.wall_offset, how.wall_offset);
  if (!stored_dates_->shift(other.threads.at(other.first_id).tracee, by)) return nullptr;
  if (how.disk) other.project.adopted = how.disk->adopted;
  other.folder.restore(how, MachineClock::kDate + how.wall_offset);
  return out;
}

std::optional<int64_t> TracedProgram::offset_for_comparison(int64_t wanted) {
  if (!find_stored_dates()) return std::nullopt;
  for (int64_t offset = wanted; offset < wanted + kMillisecond / 10; ++offset) {
    if (stored_dates_->distinguishes_conversions(offset - machine_.clock.wall_offset))
      return offset;
  }
  return std::nullopt;
}

std::optional<uint64_t> TracedProgram::state_hash() {
  const UserScope as_user(machine_.isolation.user);
  return may_be_copied(machine_) ? hash_of_state(machine_) : std::nullopt;
}

uint64_t TracedProgram::date_readings() {
  const UserScope as_user(machine_.isolation.user);
  return date_log(machine_).count;
}

}  // namespace ordain::runner
