#include "tools/programs/runner/files/pacing.h"

#include <sys/syscall.h>
#include <unistd.h>

#include <algorithm>
#include <utility>

#include "sim/base/quirks/runner.h"
#include "tools/programs/runner/call_table.h"
#include "tools/programs/runner/files/async_io.h"
#include "tools/programs/runner/handlers.h"
#include "tools/programs/runner/processes/guests.h"

namespace ordain::runner {
namespace {

constexpr int64_t kEffectTime = 10'000, kGuestChangeTime = 100'000;

bool writes_to(const Thread& thread, int descriptor) {
  const Registers& registers = thread.tracee.registers();
  return (registers.call() == SYS_write || registers.call() == SYS_writev) &&
         static_cast<int>(registers.arguments()[0]) == descriptor;
}

// Writes to the log have no effect.
bool is_before_effect(const Machine& machine, const Thread& thread) {
  const bool logs =
      writes_to(thread, STDERR_FILENO) || (machine.network && writes_to(thread, STDOUT_FILENO));
  const SystemCall* call = find_system_call(thread.tracee.registers().call());
  return !logs && call != nullptr && call->may_have_effect;
}

// The head start is one step of the node, so it ends here. Otherwise a recovery would be atomic.
Outcome park_behind_crash_point(const Machine& machine, Thread& thread) {
  const int64_t from = std::max(machine.clock.now, ProgramLauncher::kHeadStart);
  thread.wait = {.deadline = {from + kEffectTime}, .is_behind_crash_point = true};
  return Outcome::suspend;
}

}  // namespace

Outcome handle_paced_call(Machine& machine, Thread& thread) {
  Pacing& pacing = machine.pacing;
  if (!pacing.sync_blocks && !pacing.has_crash_points) return handle_call(machine, thread);
  const bool is_new = thread.wait.what == Wait::For::turn;
  if (is_new && pacing.is_at_crash_point && is_before_effect(machine, thread)) {
    return park_behind_crash_point(machine, thread);
  }
  const ChangeLog& log = machine.folder.change_log();
  const uint64_t changes = log.count(), syncs = log.syncs(), sends = pacing.sends;
  if (is_new && !machine.network) {  // messages are writes to standard output
    Call call(machine, thread);
    if (pacing.has_crash_points) trace_writes(call);
    if (writes_to(thread, STDOUT_FILENO)) {
      machine.streams.note_send();
      ++pacing.sends;
    }
  }
  const bool is_async = thread.tracee.registers().call() == SYS_io_submit;
  const Outcome outcome = handle_call(machine, thread);
  const LongWrite write = std::exchange(pacing.long_write, {});
  if (log.count() == changes && pacing.sends == sends) return outcome;
  if (pacing.has_crash_points && !pacing.is_at_crash_point) {
    const bool in_sync = pacing.sync_blocks && pacing.syncs_done < syncs;
    const CrashPoint send{in_sync ? CallKind::send_during_sync : CallKind::send};
    pacing.unreported = log.count() > changes ? log.last_call() : send;
    pacing.is_at_crash_point = true;
    if (write.size > 0 && !is_async) {
      pacing.unreported->write = write;
      pacing.writer = thread.id;
    }
  }
  const bool naps = log.count() > changes && note_guest_change(machine, thread);
  if (outcome != Outcome::resume || thread.gone || thread.tracee.is_in_call()) return outcome;
  // The call is answered, but its thread sees the answer later.
  if (pacing.sync_blocks && log.syncs() > syncs && !is_async) {
    thread.wait = {.deadline = {}, .sync = log.syncs()};
    return Outcome::suspend;
  }
  if (naps) {
    thread.wait = {.deadline = {machine.clock.now + kGuestChangeTime}};
    return Outcome::suspend;
  }
  // A store to a mapped file makes no call at which the thread could park.
  const bool may_store = pacing.has_crash_points && !log.watched(false).empty();
  return may_store || pacing.writer == thread.id ? park_behind_crash_point(machine, thread)
                                                 : outcome;
}

void begin_paced_step(Machine& machine, const ProgramInput& input) {
  Pacing& pacing = machine.pacing;
  pacing.syncs_done = input.syncs_done;
  if (input.passes_crash_point) {
    pacing.is_at_crash_point = false;
    pacing.writer = 0;
  }
  // Messages advance the program's clock even within one instant of the node.
  const auto writer = machine.threads.find(pacing.writer);
  if (writer == machine.threads.end() || !writer->second.wait.is_behind_crash_point) return;
  int64_t& end = writer->second.wait.deadline.at;
  end = std::max(end, input.now + kEffectTime);
}

// The stores to a mapped file are reported as whole pages, which would bring the cut part back.
void note_buffered_write(Machine& machine, const LongWrite& write) {
  if (machine.pacing.has_crash_points && write.boundaries() > 0 &&
      !machine.has(quirk::kills_cut_no_write) &&
      !machine.folder.change_log().is_mapped_writable(write.inode))
    machine.pacing.long_write = write;
}

bool has_paced_thread(const Machine& machine) {
  if (has_async_sync(machine)) return true;
  return std::any_of(machine.threads.begin(), machine.threads.end(), [](const auto& entry) {
    const Thread& thread = entry.second;
    return !thread.gone && (thread.wait.sync != 0 || thread.wait.is_behind_crash_point);
  });
}

}  // namespace ordain::runner
