#include "sim/explore/campaign/worker_alarm.h"

#include <sys/time.h>
#include <unistd.h>

#include <algorithm>
#include <csignal>

#include "sim/base/text.h"
#include "sim/check/checker_time.h"
#include "sim/check/lin/deferred_check.h"
#include "sim/platform/line_counters.h"
#include "sim/platform/watchdog.h"
#include "sim/run/export/event_text.h"

namespace ordain {
namespace {

WorkerPulse* own_pulse = nullptr;
volatile std::sig_atomic_t is_past_limit = 0;

timeval timeval_of(Duration time) {
  timeval out{};
  out.tv_sec = time.ns / 1'000'000'000;
  out.tv_usec = time.ns % 1'000'000'000 / 1000;
  return out;
}

void on_alarm(int signal) {
  is_past_limit = 1;
  if (!platform::is_in_limited_call()) std::signal(signal, SIG_DFL);
}

void suspend_alarm(bool suspends) {
  static itimerval left{};
  const itimerval next = suspends ? itimerval{} : left;
  setitimer(ITIMER_PROF, &next, &left);
}

void leave_if_past_limit() {
  if (is_past_limit == 0) return;
  own_pulse->left_at_limit = true;
  leave_worker(*own_pulse, 1);
}

void publish_step(const RunPosition& position) {
  constexpr auto kOrder = std::memory_order_relaxed;
  own_pulse->steps.store(own_pulse->steps.load(kOrder) + 1, kOrder);
  own_pulse->position = position;
  if (own_pulse->must_leave.load(kOrder)) leave_worker(*own_pulse, 0);
  leave_if_past_limit();
}

}  // namespace

void start_worker_alarm(Duration limit, WorkerPulse& pulse) {
  constexpr Duration kShortestHang = milliseconds(250);
  own_pulse = &pulse;
  pulse.position = {};
  pulse.has_unchecked_history = false;
  check::lin::DeferredCheck::published = &pulse.has_unchecked_history;
  is_past_limit = 0;
  step_hook = publish_step;
  check::CheckerTime::on_change = suspend_alarm;
  std::signal(SIGPROF, on_alarm);
  const itimerval alarms{timeval_of(std::max(limit / 4, kShortestHang)), timeval_of(limit)};
  setitimer(ITIMER_PROF, &alarms, nullptr);
}

void stop_worker_alarm() {
  suspend_alarm(true);
  leave_if_past_limit();  // the signal may have disturbed the work
}

void leave_worker(WorkerPulse& pulse, int status) {
  suspend_alarm(true);
  pulse.is_leaving = true;
  platform::save_line_counters();
  _exit(status);
}

WorkResult slow_work(Duration limit, const WorkerPulse& pulse) {
  const RunPosition& at = pulse.position;
  WorkResult out = stuck_work(limit);
  out.progress = "it had simulated " + format_duration(milliseconds(at.time.ns / 1'000'000)) +
                 ", with " + count(at.events, "event") + " and " +
                 count(at.operations, "operation");
  out.was_advancing = true;
  return out;
}

WorkResult stuck_work(Duration limit) {
  return {WorkResult::End::hung, "did not finish within " + format_duration(limit)};
}

}  // namespace ordain
