#include "tools/programs/runner/time/timers.h"

#include <fcntl.h>
#include <poll.h>
#include <sys/eventfd.h>
#include <sys/syscall.h>
#include <sys/time.h>

#include <algorithm>
#include <csignal>
#include <cstddef>
#include <ctime>

#include "sim/base/quirks/runner.h"
#include "sim/core/machine_assert.h"
#include "tools/programs/runner/files/process_files.h"
#include "tools/programs/runner/handlers.h"
#include "tools/programs/runner/processes/signals.h"
#include "tools/programs/runner/time/busy_time.h"
#include "tools/programs/runner/time/go_monitor.h"
#include "tools/programs/runner/time/lock_convoys.h"
#include "tools/programs/runner/time/query_loops.h"
#include "tools/programs/runner/time/stored_dates.h"

namespace ordain::runner {
namespace {

constexpr int kAlarmTimer = -1;  // the id of the timer of alarm() and setitimer()
constexpr uint64_t kLastReading = vdso::kClock + offsetof(vdso::ClockData, last_reading);

bool is_wall_clock(int clock) {
  return clock == CLOCK_REALTIME || clock == CLOCK_REALTIME_COARSE ||
         clock == CLOCK_REALTIME_ALARM || clock == CLOCK_TAI;
}

// A very short sleep beside other threads is a way to poll, and lasts as long as the longest nap.
// Go's monitor thread makes one every 20 microseconds while any other thread is busy, and each
// would be a step. It must be prompt only to take the work of a thread that blocks in read().
constexpr int64_t kLongestPollingSleep = kMillisecond / 20;
constexpr int64_t kPollingNap = 32 * vdso::kLead;

// Returns the end of such a sleep, or nothing for an ordinary one. A lone thread naps only once it
// has made several in a row.
std::optional<Deadline> end_of_polling_sleep(Call& call, Deadline requested) {
  const Machine& machine = call.machine;
  const Deadline nap{machine.clock.now + kPollingNap};
  if (machine.has(quirk::only_servers_nap)) {
    return machine.network ? std::optional(nap) : std::nullopt;
  }
  bool has_others = false;
  for (const auto& [id, other] : machine.threads) {
    if (other.process != call.process.id || other.gone || id == call.thread.id) continue;
    const bool is_read = other.tracee.registers().call() == SYS_read;
    if (is_read && other.wait.what == Wait::For::files) return std::nullopt;
    has_others = true;
  }
  return has_others || count_idle_call(machine, call.thread) ? nap : requested;
}

// A thread that also makes calls gets few readings from a nap, and so takes short ones. Python's
// imports would otherwise outlast the head start.
Outcome nap_for_clock(Call& call) {
  constexpr int64_t kLongestNapAmongCalls = 4 * vdso::kLead;
  call.nap();
  if (call.machine.has(quirk::short_clock_ticks)) return Outcome::suspend;
  Wait& wait = call.thread.wait;
  wait.has_exhausted_clock = true;
  if (!std::exchange(call.thread.only_reads_clock, true)) {
    // Processes that share the lead use it up sooner, so none of their naps is shorter.
    const Machine& machine = call.machine;
    const bool shares_lead =
        machine.network && machine.processes.size() > 1 && !machine.has(quirk::unrelated_processes);
    const int64_t latest = machine.clock.now + kLongestNapAmongCalls;
    if (shares_lead || wait.deadline.at > latest) wait.deadline.at = latest;
  }
  return Outcome::suspend;
}

// A negative id encodes a process or thread, with 0 for the caller.
Outcome read_cpu_clock(Call& call, int clock) {
  constexpr int kPerThread = 4;
  Machine& machine = call.machine;
  const bool of_thread = clock < 0 ? (clock & kPerThread) != 0 : clock == CLOCK_THREAD_CPUTIME_ID;
  int id = clock < 0 ? ~(clock >> 3) : 0;
  if (id == 0) id = of_thread ? call.thread.id : call.process.id;
  if (of_thread ? !machine.threads.contains(id) : !machine.processes.contains(id))
    return call.answer(-EINVAL);
  note_cpu_reading(call);
  call.put_duration(call.arguments[1], of_thread ? machine.threads.at(id).cpu_time
                                                 : machine.processes.at(id).cpu_time);
  return call.answer(0);
}

int64_t time_left(const Call& call, const Timer& timer) {
  if (timer.deadline.at == kNever) return 0;
  return std::max<int64_t>(timer.deadline.at - call.machine.clock.now - vdso::kLead, 1000);
}

// Stores an itimerspec or, with a unit of 1000, an itimerval.
Outcome report_timer(Call& call, const Timer& timer, uint64_t address, int64_t unit = 1) {
  if (address != 0) {
    call.put_duration(address, timer.interval, unit);
    call.put_duration(address + sizeof(timespec), time_left(call, timer), unit);
  }
  return call.answer(0);
}

// The argument after `setting` points to room for the old setting.
Outcome arm_timer(Call& call, Timer& timer, size_t setting, bool absolute, int64_t unit = 1) {
  const int64_t interval = call.duration_at(call.arguments[setting], unit);
  const int64_t first = call.duration_at(call.arguments[setting] + sizeof(timespec), unit);
  if (interval < 0 || first < 0) return call.answer(-EINVAL);
  report_timer(call, timer, call.arguments[setting + 1], unit);
  const MachineClock& clock = call.machine.clock;
  timer.interval = interval;
  timer.deadline = first == 0 ? Deadline{}
                   : absolute ? clock.when(first, timer.wall_clock)
                              : clock.after(first);
  eventfd_t expirations = 0;
  if (timer.file && timer.file.is_ready(POLLIN)) eventfd_read(timer.file.get(), &expirations);
  return Outcome::resume;
}

Outcome use_interval_timer(Call& call, Timer& timer) {
  if (call.number == SYS_getitimer) return report_timer(call, timer, call.arguments[1], 1000);
  return arm_timer(call, timer, 1, false, 1000);
}

// The deadline is moved to the machine's clock for the length of the call.
Outcome use_cpu_timer(Call& call) {
  const int kind = call.integer(0);
  if (kind != ITIMER_VIRTUAL && kind != ITIMER_PROF) return call.answer(-EINVAL);
  Timer& timer = call.process.cpu_timers.at(kind - ITIMER_VIRTUAL);
  timer.signal = kind == ITIMER_VIRTUAL ? SIGVTALRM : SIGPROF;
  const int64_t idle = call.machine.clock.now - call.process.cpu_time;
  if (timer.deadline.at != kNever) timer.deadline.at += idle;
  const Outcome outcome = use_interval_timer(call, timer);
  if (timer.deadline.at != kNever) timer.deadline.at -= idle;
  return outcome;
}

// Returns how often the timer has expired, and sets its next deadline.
int64_t expire(Timer& timer, int64_t now) {
  if (timer.deadline.at > now) return 0;
  if (timer.interval == 0) {
    timer.deadline = {};
    return 1;
  }
  const int64_t period = std::max(timer.interval, vdso::kLead);
  const int64_t count = (now - timer.deadline.at) / period + 1;
  timer.deadline.at += count * period;
  return count;
}

void fire_timers(Machine& machine, Process& process) {
  for (auto& [number, timer] : process.timer_files) {
    const int64_t count = expire(timer, machine.clock.now);
    if (count > 0) eventfd_write(timer.file.get(), count);
  }
  std::map<int, Timer> due;  // a signal may end the process, which removes its timers
  for (auto& [id, timer] : process.timers) {
    if (expire(timer, machine.clock.now) > 0 && timer.signal != 0) due.emplace(id, timer);
  }
  for (const auto& [id, timer] : due) {
    const int code = id == kAlarmTimer ? int{SI_KERNEL} : int{SI_TIMER};
    send_signal(machine, process, timer.thread, timer.signal, {code, 0, timer.value});
  }
}

void give_to_holder(Machine& machine, const Timer& timer) {
  for (auto& [id, process] : machine.processes) {
    for (const int number : open_descriptors(process)) {
      if (process.emulated.contains(number)) continue;
      if (!timer.file.shares_description_with(process.file(number))) continue;
      process.timer_files.emplace(number, timer);
      return;
    }
  }
}

// Only one thread runs at a time, so the latest reading can travel with the turn. Returns whether
// the process has yet to get it.
bool hand_over_clock(Machine& machine, int process) {
  if (machine.clock.holder == process || machine.has(quirk::unrelated_processes)) return false;
  save_last_reading(machine);
  machine.clock.holder = process;
  return true;
}

template <class AnyMachine, class Visitor>
void for_each_deadline(AnyMachine& machine, Visitor visit) {
  for (auto& [id, thread] : machine.threads) {
    if (!thread.gone && !machine.processes.at(thread.process).stopped) visit(thread.wait.deadline);
  }
  for (auto& [id, process] : machine.processes) {
    for (auto& [key, timer] : process.timers) visit(timer.deadline);
    for (auto& [key, timer] : process.timer_files) visit(timer.deadline);
  }
}

}  // namespace

void advance_clock(Machine& machine, int64_t now, int64_t wall_offset) {
  if (const int64_t jump = wall_offset - machine.clock.wall_offset; jump != 0) {
    for_each_deadline(machine, [&](Deadline& deadline) {
      if (deadline.on_wall) deadline.at -= jump;
    });
  }
  machine.clock.now = std::max(now, machine.clock.now);
  machine.clock.wall_offset = wall_offset;
  for (auto& [id, process] : machine.processes) follow_closed_timers(machine, process);
  for (auto& [id, process] : machine.processes) fire_timers(machine, process);
}

void charge_cpu_time(Machine& machine, Thread& thread, int64_t time) {
  if (machine.has(quirk::no_cpu_time)) return;
  Process& process = machine.process_of(thread);
  thread.cpu_time += time;
  process.cpu_time += time;
  for (Timer& timer : process.cpu_timers) {
    if (expire(timer, process.cpu_time) > 0)
      send_signal(machine, process, 0, timer.signal, {SI_KERNEL});
  }
}

int64_t clock_tick(const Machine& machine) {
  return machine.has(quirk::short_clock_ticks) ? vdso::kShortTick : vdso::kTick;
}

void save_last_reading(Machine& machine) {
  const int holder = std::exchange(machine.clock.holder, 0);
  if (holder == 0) return;
  const Process& process = machine.processes.at(holder);
  MACHINE_ASSERT(!process.status);
  machine.clock.last_reading = process.first_thread->get<int64_t>(kLastReading);
}

void publish_clock(Machine& machine, const Thread& thread) {
  const bool is_new_holder = hand_over_clock(machine, thread.process);
  const MachineClock& clock = machine.clock;
  auto& published = machine.process_of(thread).published_clock;
  const int64_t lag =
      published && thread.wait.has_exhausted_clock && !is_charged_for_work(machine, thread)
          ? std::min(clock.monotonic() - published->first, vdso::kLongestLag)
          : 0;
  const std::pair current{clock.monotonic() - lag, clock.wall() - clock.monotonic()};
  if (published == current && lag == 0 && !is_new_holder) return;
  const int64_t node_start = clock.monotonic() - clock.now + ProgramLauncher::kHeadStart;
  const bool ends_startup =
      published && published->first < node_start && node_start <= current.first;
  if (ends_startup && machine.hides_startup()) {
    thread.tracee.put(vdso::kClock + offsetof(vdso::ClockData, countdown), int64_t{0});
  }
  published = current;
  const vdso::ClockData data{current.first,
                             current.second,
                             machine.has(quirk::no_cpu_time) ? 0 : vdso::kJump,
                             vdso::kLead + lag,
                             clock_tick(machine),
                             clock.last_reading,
                             0};
  const size_t size = is_new_holder ? offsetof(vdso::ClockData, countdown)
                                    : offsetof(vdso::ClockData, last_reading);
  thread.tracee.write(vdso::kClock, {reinterpret_cast<const char*>(&data), size});
}

void follow_closed_timers(Machine& machine, Process& process) {
  std::vector<Timer> closed;
  std::erase_if(process.timer_files, [&](const auto& entry) {
    if (entry.second.file.shares_description_with(process.file(entry.first))) return false;
    closed.push_back(entry.second);
    return true;
  });
  if (machine.has(quirk::unrelated_processes)) return;
  for (const Timer& timer : closed) give_to_holder(machine, timer);
}

int64_t next_deadline(const Machine& machine) {
  int64_t earliest = kNever;
  for_each_deadline(machine, [&](const Deadline& next) { earliest = std::min(earliest, next.at); });
  return std::max(earliest, machine.clock.now + 1);
}

// Does what the vDSO does, for programs that make the system call.
Outcome read_clock(Call& call) {
  if (call.number == SYS_clock_gettime && !call.machine.has(quirk::no_cpu_time)) {
    const int id = call.integer(0);
    if (id > CLOCK_TAI) return call.answer(-EINVAL);
    if (id < 0 || id == CLOCK_PROCESS_CPUTIME_ID || id == CLOCK_THREAD_CPUTIME_ID)
      return read_cpu_clock(call, id);
  }
  const MachineClock& clock = call.machine.clock;
  int64_t reading = std::max(call.tracee.get<int64_t>(kLastReading) + clock_tick(call.machine),
                             clock.monotonic());
  if (reading > clock.monotonic() + vdso::kLead) return nap_for_clock(call);
  call.tracee.put(kLastReading, reading);
  if (call.number != SYS_clock_gettime || is_wall_clock(call.integer(0))) {
    reading += clock.wall() - clock.monotonic();
    if (call.machine.may_become_model()) reading = log_date(call.tracee, reading);
  }
  if (call.number == SYS_time) {
    call.tracee.put(call.arguments[0], reading / kSecond);
    return call.answer(reading / kSecond);
  }
  if (call.number == SYS_clock_gettime) call.put_duration(call.arguments[1], reading);
  if (call.number == SYS_gettimeofday) call.put_duration(call.arguments[0], reading, 1000);
  return call.answer(0);
}

Outcome sleep_until_due(Call& call, size_t request_argument, bool absolute) {
  const MachineClock& clock = call.machine.clock;
  if (call.has_timed_out()) return call.answer(0);
  if (call.waited) {
    const int64_t left = std::max<int64_t>(call.waited->deadline.at - clock.now - vdso::kLead, 0);
    if (!absolute) call.put_duration(call.arguments[request_argument + 1], left);
    return call.answer(-EINTR);
  }
  const int64_t time = call.duration_at(call.arguments[request_argument]);
  if (time < 0) return call.answer(-EINVAL);
  const Deadline end =
      absolute ? clock.when(time, is_wall_clock(call.integer(0))) : clock.after(time);
  if (end.at == clock.after(0).at) {  // a sleep of no length is a way to poll
    call.answer(0);
    return call.park(
        {.deadline = count_idle_call(call.machine, call.thread).value_or(Deadline{end.at})});
  }
  if (!absolute && time <= kLongestPollingSleep) {
    const std::optional<Deadline> later = end_of_polling_sleep(call, end);
    if (later) {
      return call.park({.what = Wait::For::time,
                        .deadline = *later,
                        .monitor_nap = begin_monitor_nap(call, time, *later),
                        .is_polling = true});
    }
  }
  call.thread.idle_calls = 0;
  return call.park({.what = Wait::For::time,
                    .deadline = end,
                    .monitor_nap = begin_monitor_nap(call, time, end)});
}

Outcome create_timer(Call& call) {
  int id = 0;
  while (call.process.timers.contains(id)) ++id;
  if (static_cast<size_t>(id) >= call.machine.limits.threads) return call.answer(-EAGAIN);
  Timer timer{.wall_clock = is_wall_clock(call.integer(0)), .signal = SIGALRM};
  if (call.arguments[1] != 0) {
    const auto event = call.tracee.get<sigevent>(call.arguments[1]);
    timer.signal = event.sigev_notify == SIGEV_NONE ? 0 : event.sigev_signo;
    timer.value = reinterpret_cast<uint64_t>(event.sigev_value.sival_ptr);
    if (event.sigev_notify == SIGEV_THREAD_ID) timer.thread = event._sigev_un._tid;
    if (timer.signal < 0 || timer.signal >= NSIG) return call.answer(-EINVAL);
  }
  if (call.integer(0) < 0 || call.integer(0) == CLOCK_PROCESS_CPUTIME_ID ||
      call.integer(0) == CLOCK_THREAD_CPUTIME_ID) {
    timer.signal = 0;  // computing takes no virtual time
  }
  call.process.timers[id] = timer;
  return call.answer_with(call.arguments[2], id);
}

// An eventfd is read and polled like a timerfd, but the runner decides when it is ready.
Outcome create_timer_file(Call& call) {
  if (call.integer(0) < 0 || call.integer(0) >= CLOCK_TAI) return call.answer(-EINVAL);
  const long number = call.tracee.call(SYS_eventfd2, {0, call.arguments[1]});
  if (number >= 0) {
    follow_closed_timers(call.machine, call.process);
    call.process.timer_files.emplace(number, Timer{.wall_clock = is_wall_clock(call.integer(0)),
                                                   .file = call.process.file(number)});
  }
  return call.answer(number);
}

Outcome use_timer_file(Call& call) {
  const Descriptor file = call.process.file(call.integer(0));
  for (auto& [id, process] : call.machine.processes) {
    for (auto& [number, timer] : process.timer_files) {
      if (!timer.file.shares_description_with(file)) continue;
      if (call.number == SYS_timerfd_gettime) return report_timer(call, timer, call.arguments[1]);
      return arm_timer(call, timer, 2, (call.integer(1) & TIMER_ABSTIME) != 0);
    }
  }
  return call.answer(file ? -EINVAL : -EBADF);
}

Outcome use_timer(Call& call) {
  std::map<int, Timer>& timers = call.process.timers;
  const auto found = timers.find(call.integer(0));
  if (found == timers.end()) return call.answer(-EINVAL);
  switch (call.number) {
    case SYS_timer_settime:
      return arm_timer(call, found->second, 2, (call.integer(1) & TIMER_ABSTIME) != 0);
    case SYS_timer_delete:
      timers.erase(found);
      return call.answer(0);
    case SYS_timer_getoverrun:
      return call.answer(0);
    default:
      return report_timer(call, found->second, call.arguments[1]);
  }
}

Outcome use_alarm(Call& call) {
  if (call.number != SYS_alarm && call.integer(0) != ITIMER_REAL) return use_cpu_timer(call);
  Timer& timer = call.process.timers[kAlarmTimer];
  timer.signal = SIGALRM;
  if (call.number != SYS_alarm) return use_interval_timer(call, timer);
  const int64_t left = time_left(call, timer), duration = uint32_t(call.arguments[0]) * kSecond;
  timer.interval = 0;
  timer.deadline = duration == 0 ? Deadline{} : call.machine.clock.after(duration);
  return call.answer((left + kSecond - 1) / kSecond);
}

Outcome answer_resolution(Call& call) {
  if (call.integer(0) > CLOCK_TAI) return call.answer(-EINVAL);
  call.put_duration(call.arguments[1], 1);
  return call.answer(0);
}

Outcome wait_for_clock(Call& call) {
  call.answer(0);
  const int64_t now = call.machine.clock.now;
  const int64_t cost = charge_clock_readings(call.machine, call.thread);
  nap_for_clock(call);
  int64_t& end = call.thread.wait.deadline.at;
  end = std::max(end, now + cost);
  charge_cpu_time(call.machine, call.thread, end - now);
  note_clock_nap(call.machine, call.thread);
  return Outcome::suspend;
}

Outcome yield_thread(Call& call) {
  call.answer_idle(0);
  return Outcome::suspend;
}

}  // namespace ordain::runner
