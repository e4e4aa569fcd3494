#include "tools/programs/runner/time/query_loops.h"

#include <algorithm>
#include <utility>

#include "sim/base/quirks/runner.h"
#include "tools/programs/runner/time/timers.h"

namespace ordain::runner {
namespace {

constexpr size_t kRepeatsPerNap = 100, kMostQueriesInLoop = 256;
constexpr int64_t kLongestQueryNap = 5 * kMillisecond, kLongestEndOfStreamNap = 20 * kMillisecond;

}  // namespace

void note_query(Call& call, uint64_t subject) {
  Machine& machine = call.machine;
  if (machine.has(quirk::no_cpu_time)) return;
  QueryLoop& loop = call.thread.loop;
  const uint64_t effects = machine.folder.change_log().count() + machine.pacing.sends;
  if (loop.effects != effects || loop.seen.size() > kMostQueriesInLoop) loop = {.effects = effects};
  if (loop.seen.insert(SplitMix(subject).next() + call.number).second) {
    loop.repeats = 0;
    loop.napped = 0;
  } else if (++loop.repeats % kRepeatsPerNap == 0) {
    loop.is_nap_due = true;
  }
}

void note_query(Call& call, std::string_view subject) { note_query(call, hash_of_text(subject)); }

void note_cpu_reading(Call& call) {
  note_query(call);
  call.thread.loop.reads_cpu_time = true;
  charge_cpu_time(call.machine, call.thread, clock_tick(call.machine));
}

void note_socket_read(Call& call, uint64_t socket, bool is_end_of_stream) {
  EndOfStreamLoop& loop = call.thread.end_of_stream;
  if (!is_end_of_stream || loop.socket != socket) loop = {socket};
  // A lone thread keeps no other from its work, and the limit on calls reports its loop sooner.
  if (!is_end_of_stream || call.machine.threads.size() == 1) return;
  if (call.machine.has(quirk::no_naps_at_end_of_stream)) return;
  loop.is_nap_due = std::cmp_greater(++loop.reads, kRepeatsPerNap);
}

bool nap_in_query_loop(Machine& machine, Thread& thread) {
  const auto nap_for = [&](int64_t nap) {
    charge_cpu_time(machine, thread, nap);
    thread.wait.deadline = {machine.clock.now + nap};
    return true;
  };
  if (std::exchange(thread.end_of_stream.is_nap_due, false)) {
    const int64_t naps = thread.end_of_stream.reads - int64_t{kRepeatsPerNap};
    return nap_for(std::min(naps * vdso::kLead, kLongestEndOfStreamNap));
  }
  QueryLoop& loop = thread.loop;
  if (!std::exchange(loop.is_nap_due, false)) return false;
  // Nothing can change the answers for a lone thread, so it runs into the limit on calls.
  const bool is_alone = machine.threads.size() == 1 && machine.process_of(thread).timers.empty();
  if (is_alone && !loop.reads_cpu_time && loop.repeats > machine.limits.calls_per_step / 10)
    return false;
  const int64_t nap = std::clamp(loop.napped / 32, vdso::kLead, kLongestQueryNap);
  loop.napped += nap;
  return nap_for(nap);
}

}  // namespace ordain::runner
