#include "tools/programs/runner/call.h"

#include <sys/syscall.h>

#include <algorithm>
#include <cerrno>
#include <ctime>
#include <utility>

#include "tools/programs/runner/call_table.h"
#include "tools/programs/runner/files/file_calls.h"
#include "tools/programs/runner/processes/signals.h"
#include "tools/programs/runner/quiet_calls.h"
#include "tools/programs/runner/sanitizers.h"
#include "tools/programs/runner/stops.h"
#include "tools/programs/runner/supervision/host_limits.h"
#include "tools/programs/runner/time/timers.h"

namespace ordain::runner {
namespace {

constexpr int kFreeIdleCalls = 20;
constexpr int kNapDoublings = 5;  // from 50 microseconds to 1.6 milliseconds

void add_to_hash(Machine& machine, const Thread& thread) {
  const Registers& now = thread.tracee.registers();
  const uint64_t id = thread.id, number = now.call();
  for (const uint64_t word : {id, number, now.instruction_pointer(), now.stack_pointer()}) {
    machine.call_hash = SplitMix(machine.call_hash ^ word).next();
  }
}

std::string name_with_detail(long number, const std::string& detail) {
  return call_name(number) + (detail.empty() ? "" : "(" + detail + ")");
}

Outcome dispatch(Call& call) {
  const SystemCall* known = find_system_call(call.number);
  if (known == nullptr) return call.refuse_unsupported();
  if (known->socket_handler != nullptr && call.machine.network) {
    const Outcome outcome = known->socket_handler(call);
    if (outcome != Outcome::unknown) return outcome;
  }
  return known->handler != nullptr ? known->handler(call) : call.pass();
}

}  // namespace

Call::Call(Machine& owner, Thread& caller)
    : machine(owner), thread(caller), process(owner.process_of(caller)), tracee(caller.tracee) {
  number = static_cast<int>(tracee.registers().call());
  arguments = tracee.registers().arguments();
  if (thread.wait.what != Wait::For::turn) waited = std::exchange(thread.wait, {});
}

int64_t Call::duration_at(uint64_t address, int64_t unit) const {
  constexpr int64_t kMostSeconds = 4'000'000'000;  // sums of such durations still fit 63 bits
  timespec time{};
  if (!tracee.read(address, &time, sizeof time)) return -1;
  if (time.tv_sec < 0 || time.tv_nsec < 0 || time.tv_nsec >= kSecond) return -1;
  if (number == SYS_setitimer && time.tv_nsec * unit >= kSecond) return -1;
  return std::min<int64_t>(time.tv_sec, kMostSeconds) * kSecond + time.tv_nsec * unit;
}

void Call::put_duration(uint64_t address, int64_t duration, int64_t unit) const {
  tracee.put(address, timespec{duration / kSecond, duration % kSecond / unit});
}

Outcome Call::answer(long result) {
  if (result < 0) check_host_result(*this, result);
  tracee.skip_call(result);
  return Outcome::resume;
}

Outcome Call::refuse(int error, const std::string& detail, const std::string& why) {
  const std::string name = name_with_detail(number, detail);
  machine.refuse(name, why);
  machine.gaps.note_refusal(name, detail, error);
  return answer(-error);
}

Outcome Call::refuse_unsupported() {
  return refuse(ENOSYS, "", "the runner does not support this call");
}

Outcome Call::refuse_quietly(int error, const std::string& detail) {
  machine.gaps.note_optional_call(name_with_detail(number, detail), error);
  return answer(-error);
}

Outcome Call::park(Wait wait) {
  if (wait.mask) claim_signals(machine, thread, ~*wait.mask);
  thread.wait = std::move(wait);
  return Outcome::suspend;
}

Outcome Call::interrupt() {
  if (!restarts_after_signal(thread)) return answer(-EINTR);
  tracee.edit_registers().repeat_call(number);
  return Outcome::resume;
}

Outcome Call::answer_idle(long result) {
  answer(result);
  const std::optional<Deadline> end = count_idle_call(machine, thread);
  return end ? park({.deadline = *end}) : Outcome::resume;
}

Outcome Call::nap() {
  thread.idle_calls = std::max(thread.idle_calls, kFreeIdleCalls);
  return park({.deadline = count_idle_call(machine, thread).value_or(Deadline{})});
}

std::optional<Deadline> count_idle_call(const Machine& machine, Thread& thread) {
  const int naps = thread.idle_calls - kFreeIdleCalls;
  if (naps < kNapDoublings) ++thread.idle_calls;
  if (naps < 0) return std::nullopt;
  return Deadline{machine.clock.now + (vdso::kLead << naps)};
}

Outcome handle_call(Machine& machine, Thread& thread) {
  Call call(machine, thread);
  publish_clock(machine, thread);
  if (call.number != processor::kClockExhausted) thread.only_reads_clock = false;
  if (!call.waited) add_to_hash(machine, thread);
  report_call(call);
  read_sanitizer_output(call);
  const size_t piece = machine.streams.ended_pieces();
  machine.has_missed_path = false;
  machine.gaps.begin_call(thread.id);
  const Outcome outcome = handle_watched_call(call, dispatch);
  if (outcome == Outcome::resume && !thread.gone && thread.tracee.is_in_call()) {
    const bool reads = call.number == SYS_read || call.number == SYS_readv;
    if (reads && call.integer(0) == 0) machine.gaps.note_input();
    finish_passed_call(machine, thread);
  }
  if (!machine.network) return outcome;
  if (machine.streams.ended_pieces() > piece) {  // what was written before a sync leaves before it
    machine.streams.add_packets(piece, machine.network->stack.take_packets(transport::Flush::data));
  }
  if (call.waited && machine.network->is_kept_by_wait) close_unused_files(machine);
  return outcome;
}

}  // namespace ordain::runner
