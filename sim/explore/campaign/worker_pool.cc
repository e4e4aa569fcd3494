#include "sim/explore/campaign/worker_pool.h"

#include <fcntl.h>
#include <poll.h>
#include <sys/mman.h>
#include <sys/resource.h>
#include <sys/wait.h>
#include <unistd.h>

#include <array>
#include <atomic>
#include <cerrno>
#include <csignal>
#include <cstring>
#include <map>
#include <new>
#include <set>
#include <stdexcept>
#include <utility>

#include "sim/base/text.h"
#include "sim/check/lin/deferred_check.h"
#include "sim/core/run_refused.h"
#include "sim/explore/campaign/wire.h"
#include "sim/explore/campaign/worker_alarm.h"
#include "sim/explore/campaign/worker_death.h"
#include "sim/explore/campaign/worker_watch.h"
#include "sim/platform/line_counters.h"
#include "sim/platform/platform.h"
#include "sim/platform/run_ahead.h"
#include "sim/platform/watchdog.h"

namespace ordain {
namespace {

constexpr uint32_t kNone = ~uint32_t{0};
constexpr uint64_t kAbortedMark = uint64_t{1} << 32;  // in place of a number; a reason follows
constexpr uint64_t kRefusedMark = kAbortedMark + 1;   // likewise
constexpr int kMostKills = 5;                         // of the workers of one number, from outside

// Signals that a run does not raise against itself: the OOM killer's, or an operator's.
bool is_from_outside(int signal) {
  return signal == SIGKILL || signal == SIGHUP || signal == SIGQUIT || signal == SIGUSR1 ||
         signal == SIGUSR2;
}

// What workers and the campaign see of each other at once.
struct Shared {
  std::atomic<uint32_t> next{0};
  std::atomic<uint32_t> at[256];  // by worker: the number it is at
  std::array<WorkerPulse, 256> pulses;
  std::array<platform::HandlerRecord, 256> handlers;
};
static_assert(std::atomic<uint32_t>::is_always_lock_free);

void write_all(int pipe, const std::string& bytes) {
  for (size_t done = 0; done < bytes.size();) {
    const ssize_t wrote = ::write(pipe, bytes.data() + done, bytes.size() - done);
    if (wrote < 0 && errno == EINTR) continue;
    if (wrote <= 0) _exit(1);  // the campaign is gone
    done += static_cast<size_t>(wrote);
  }
}

// Gives a worker time to reach its next step, and to save its line counters there.
void ask_to_leave(WorkerPulse& pulse, int answers) {
  constexpr int kWaitsForStep = 2'000, kWaitsForSaving = 60'000;  // of a millisecond each
  pulse.must_leave = true;
  std::array<char, 65536> ignored{};
  for (int waits = 0; waits < (pulse.is_leaving ? kWaitsForSaving : kWaitsForStep); ++waits) {
    const ssize_t got = ::read(answers, ignored.data(), ignored.size());
    if (got == 0) return;
    if (got < 0) usleep(1000);
  }
}

class Pool {
 public:
  Pool(const PoolTasks& tasks, const WorkerLimits& limits) : tasks_(tasks), limits_(limits) {
    void* memory =
        mmap(nullptr, sizeof(Shared), PROT_READ | PROT_WRITE, MAP_SHARED | MAP_ANONYMOUS, -1, 0);
    if (memory == MAP_FAILED)
      throw std::runtime_error("cannot allocate shared memory for the workers");
    shared_ = new (memory) Shared;
  }
  ~Pool() {
    for (Worker& worker : workers_) end(worker);
    munmap(shared_, sizeof(Shared));
  }

  std::vector<WorkResult> run() {
    const auto jobs = std::min<uint32_t>({limits_.jobs, tasks_.count, 256});
    for (uint32_t i = 0; i < jobs; ++i) start(workers_.emplace_back(), i);
    while (done_.size() < wanted() && !has_last()) {
      if (tasks_.stop && tasks_.stop() && !awaits_call()) {
        report_abandoned();
        break;
      }
      listen();
      watch();
      pass_on_results();
      if (tasks_.progress) tasks_.progress(static_cast<uint32_t>(done_.size()));
    }
    std::vector<WorkResult> out;
    for (auto& [number, result] : done_) {
      result.number = number;
      out.push_back(std::move(result));
    }
    return out;
  }

 private:
  struct Worker {
    uint32_t slot = 0;
    pid_t pid = -1;
    int answers = -1;
    int complaints = -1;  // a file without a name: what it writes to stderr
    std::string received;
    WorkerWatch watch;
    std::optional<WorkResult> killed_for;
    uint64_t steps = 0;
    std::chrono::steady_clock::time_point advanced{};  // when `steps` last changed
    std::optional<uint64_t> steps_at_stop;
    uint32_t hung_number = kNone;  // that this worker repeats
  };

  // The worker begins with the number `retry`, if there is one.
  void start(Worker& worker, uint32_t slot, uint32_t retry = kNone);
  [[noreturn]] void serve(const Worker& worker, int pipe) noexcept;  // what escapes is a crash
  uint32_t wanted() const;  // how many numbers are to be done
  uint32_t take_number();   // in a worker; returns kNone if there is no more work
  bool awaits_call();
  void report_abandoned() const;
  bool has_last();
  void pass_on_results();
  void listen();
  void receive(Worker& worker);
  void take_answers(Worker& worker);
  void watch();
  void miss_nobody();
  void bury(Worker& worker);
  void end(Worker& worker);
  WorkResult death_of(const Worker& worker, int status) const;

  const PoolTasks& tasks_;
  const WorkerLimits& limits_;
  Shared* shared_ = nullptr;
  std::vector<Worker> workers_;
  std::map<uint32_t, WorkResult> done_;
  std::set<uint32_t> passed_on_;
  std::map<uint32_t, WorkResult> crashes_;  // of the numbers that are repeated after one
  std::set<uint32_t> online_;               // the numbers that were lost with an unchecked history
  std::map<uint32_t, int> kills_;           // by number
  uint32_t asked_ = 0;                      // how many results are known not to be the last
  size_t gathered_ = 0;                     // the bytes that listen() has read last
};

uint32_t Pool::wanted() const {
  if (!tasks_.is_closing || !tasks_.is_closing()) return tasks_.count;
  return std::min(std::max<uint32_t>(shared_->next, 1), tasks_.count);
}

uint32_t Pool::take_number() {
  for (uint32_t number = shared_->next; number < wanted();) {
    if (shared_->next.compare_exchange_weak(number, number + 1)) return number;
  }
  return kNone;
}

bool Pool::awaits_call() {
  if (!tasks_.awaits_calls || !tasks_.awaits_calls()) return false;
  bool out = false;
  for (Worker& worker : workers_) {
    const uint32_t number = shared_->at[worker.slot];
    if (worker.pid <= 0 || number == kNone) continue;
    const uint64_t steps = shared_->pulses[worker.slot].steps;
    if (!worker.steps_at_stop) worker.steps_at_stop = steps;
    out |= number == worker.hung_number ||
           (steps == worker.steps_at_stop && shared_->handlers[worker.slot].is_in_long_call);
  }
  return out;
}

void Pool::report_abandoned() const {
  const uint32_t begun = shared_->next;
  for (uint32_t number = 0; tasks_.on_abandoned && number < begun; ++number) {
    if (!done_.contains(number)) tasks_.on_abandoned(number);
  }
}

bool Pool::has_last() {
  for (; tasks_.is_last && done_.contains(asked_); ++asked_) {
    if (tasks_.is_last(done_[asked_])) return true;
  }
  return false;
}

void Pool::pass_on_results() {
  if (!tasks_.on_result) return;
  for (auto& [number, result] : done_) {
    result.number = number;
    if (passed_on_.insert(number).second) tasks_.on_result(result);
  }
}

void Pool::start(Worker& worker, uint32_t slot, uint32_t retry) {
  const std::array<int, 2> pipe = platform::make_pipe();
  worker = {};
  worker.slot = slot;
  if (retry != kNone && shared_->handlers[slot].has_hung) worker.hung_number = retry;
  worker.complaints = platform::make_anonymous_file();
  shared_->at[slot] = retry;
  shared_->pulses[slot].left_at_limit = false;
  shared_->pulses[slot].is_leaving = false;
  shared_->handlers[slot] = {};
  worker.steps = shared_->pulses[slot].steps;
  worker.pid = platform::fork_with_line_counters();
  if (worker.pid < 0) throw std::runtime_error("cannot start a worker process");
  if (worker.pid == 0) {
    close(pipe[0]);
    serve(worker, pipe[1]);
  }
  close(pipe[1]);
  fcntl(pipe[0], F_SETFL, O_NONBLOCK);
  worker.answers = pipe[0];
}

void Pool::serve(const Worker& worker, int pipe) noexcept {
  std::signal(SIGINT, SIG_IGN);  // these are for the campaign, which ends its workers itself
  std::signal(SIGTERM, SIG_IGN);
  std::signal(SIGPIPE, SIG_IGN);
  platform::exit_with_parent();  // nobody else would end one that sleeps
  const rlimit no_core{0, 0};
  setrlimit(RLIMIT_CORE, &no_core);
  std::set_new_handler([] {
    platform::handler_record().is_out_of_memory = true;
    _exit(1);
  });
  dup2(worker.complaints, STDERR_FILENO);
  platform::become_worker(shared_->handlers[worker.slot]);
  platform::start_watchdog();
  const bool repeats_crash = crashes_.contains(shared_->at[worker.slot]);
  if (repeats_crash) platform::expect_handler_crashes();
  // Losing a run twice is costly, so the next runs do not risk it. But a crash must happen again.
  if (repeats_crash ? online_.contains(shared_->at[worker.slot]) : !online_.empty())
    check::lin::DeferredCheck::is_allowed = false;
  for (;;) {
    uint32_t number = shared_->at[worker.slot];
    if (number == kNone) number = take_number();
    if (number == kNone) leave_worker(shared_->pulses[worker.slot], 0);
    shared_->at[worker.slot] = number;
    start_worker_alarm(limits_.time, shared_->pulses[worker.slot]);
    WireWriter message;
    try {
      const std::string answer = tasks_.work(number);
      message.number(number);
      message.text(answer);
    } catch (const RunAborted& error) {
      message.number(detail::is_exception<RunRefused>(error) ? kRefusedMark : kAbortedMark);
      message.text(error.what());
    }
    stop_worker_alarm();
    write_all(pipe, message.take());
    shared_->at[worker.slot] = kNone;
    // The next worker runs at full speed.
    if (repeats_crash) leave_worker(shared_->pulses[worker.slot], 0);
  }
}

void Pool::listen() {
  std::vector<pollfd> waits;
  for (const Worker& worker : workers_) {
    if (worker.pid > 0) waits.push_back({worker.answers, POLLIN, 0});
  }
  if (poll(waits.data(), waits.size(), kPatience) <= 0) return;
  // Waking for each answer of a short run would cost a tenth as much as the run, so answers gather
  // in the pipes, unless a worker ends. A pipe of 64 kB must not fill up meanwhile.
  constexpr size_t kFewBytes = 16'384;
  constexpr int kShortGatheringMs = 1, kLongGatheringMs = 8;
  for (pollfd& wait : waits) wait.events = 0;
  poll(waits.data(), waits.size(),
       std::exchange(gathered_, 0) < kFewBytes ? kLongGatheringMs : kShortGatheringMs);
  for (Worker& worker : workers_) {
    if (worker.pid > 0) receive(worker);
  }
}

void Pool::receive(Worker& worker) {
  char buffer[65536];
  for (;;) {
    const ssize_t got = ::read(worker.answers, buffer, sizeof buffer);
    if (got < 0) {
      if (errno == EINTR) continue;
      break;  // nothing more for now
    }
    if (got == 0) return bury(worker);
    worker.received.append(buffer, static_cast<size_t>(got));
    gathered_ += static_cast<size_t>(got);
  }
  take_answers(worker);
}

void Pool::take_answers(Worker& worker) {
  size_t used = 0;
  while (worker.received.size() - used >= 16) {
    WireReader in(std::string_view(worker.received).substr(used));
    const uint64_t number = in.number();
    const uint64_t size = in.number();
    if (worker.received.size() - used - 16 < size) break;
    if (number == kAbortedMark) throw RunAborted(worker.received.substr(used + 16, size));
    if (number == kRefusedMark) throw RunRefused(worker.received.substr(used + 16, size));
    WorkResult& result = done_[static_cast<uint32_t>(number)];
    const auto crash = crashes_.find(static_cast<uint32_t>(number));
    const bool has_crashed_handler = shared_->handlers[worker.slot].crashes > 0;
    if (has_crashed_handler) platform::expect_handler_crashes();
    if (crash == crashes_.end() || has_crashed_handler) {
      result.answer = worker.received.substr(used + 16, size);
    } else {
      result = crash->second;
      result.answer += " (a new process does not crash, so runs may share state)";
    }
    used += 16 + size;
  }
  worker.received.erase(0, used);
}

void Pool::watch() {
  bool any = false;
  for (Worker& worker : workers_) {
    any |= worker.pid > 0;
    if (worker.pid <= 0 || worker.killed_for) continue;
    const uint64_t steps = shared_->pulses[worker.slot].steps;
    if (std::exchange(worker.steps, steps) != steps)
      worker.advanced = std::chrono::steady_clock::now();
    worker.killed_for = worker.watch.look(worker.pid, shared_->at[worker.slot], limits_);
    if (worker.killed_for) kill(worker.pid, SIGKILL);
  }
  if (!any) miss_nobody();
}

// A worker that was ended from outside just after it took a number, and before it said so.
void Pool::miss_nobody() {
  for (uint32_t number = 0; number < wanted(); ++number) {
    if (done_.count(number) == 0) return start(workers_.front(), 0, number);
  }
}

WorkResult Pool::death_of(const Worker& worker, int status) const {
  const WorkerPulse& pulse = shared_->pulses[worker.slot];
  const int signal = WIFSIGNALED(status) ? WTERMSIG(status) : 0;
  if (shared_->handlers[worker.slot].has_hung)
    return {.end = WorkResult::End::hung, .answer = "a handler hangs", .is_of_call = true};
  if (pulse.left_at_limit) return slow_work(limits_.time, pulse);
  if (worker.killed_for) {
    const auto idle = std::chrono::steady_clock::now() - worker.advanced;
    const bool sleeps_in_many_steps = worker.killed_for->end == WorkResult::End::hung &&
                                      idle / 5 < std::chrono::nanoseconds(limits_.time.ns);
    return sleeps_in_many_steps ? slow_work(limits_.time * 10, pulse) : *worker.killed_for;
  }
  if (is_from_outside(signal)) {
    return {WorkResult::End::exhausted,
            "killed from outside in each of " + std::to_string(kMostKills) +
                " attempts, probably because the machine ran out of memory"};
  }
  if (std::exchange(shared_->handlers[worker.slot].is_out_of_memory, false))
    return out_of_memory(limits_);
  return signal == SIGPROF ? stuck_work(limits_.time) : crashed_work(status, worker.complaints);
}

// The worker has closed its pipe: it is at its end, with or without its will.
void Pool::bury(Worker& worker) {
  take_answers(worker);
  int status = 0;
  while (waitpid(worker.pid, &status, 0) < 0 && errno == EINTR) {
  }
  worker.pid = -1;
  const uint32_t number = shared_->at[worker.slot];
  const int signal = WIFSIGNALED(status) ? WTERMSIG(status) : 0;
  const bool unfinished = number != kNone && done_.count(number) == 0;
  const bool killed = unfinished && !worker.killed_for && is_from_outside(signal);
  bool retry = killed && ++kills_[number] < kMostKills;
  if (unfinished && !retry) {
    const platform::HandlerRecord& record = shared_->handlers[worker.slot];
    WorkResult result = death_of(worker, status);
    add_place(result, record, shared_->pulses[worker.slot].position);
    // If a handler has crashed, the next worker skips it, and the run fails like any other.
    retry = result.end == WorkResult::End::crashed && record.has_handlers &&
            crashes_.emplace(number, result).second;
    // The online checker may end the run with a violation before this point.
    if (!retry && shared_->pulses[worker.slot].has_unchecked_history) {
      retry = online_.insert(number).second;
      crashes_.erase(number);
    }
    if (!retry) done_[number] = std::move(result);
  }
  close(worker.answers);
  close(worker.complaints);
  if (retry) return start(worker, worker.slot, number);
  if (shared_->next < wanted()) start(worker, worker.slot);
}

void Pool::end(Worker& worker) {
  if (worker.pid <= 0) return;
  if (platform::has_line_counters()) ask_to_leave(shared_->pulses[worker.slot], worker.answers);
  kill(worker.pid, SIGKILL);
  while (waitpid(worker.pid, nullptr, 0) < 0 && errno == EINTR) {
  }
  close(worker.answers);
  close(worker.complaints);
  worker.pid = -1;
}

}  // namespace

std::vector<WorkResult> run_forked(const PoolTasks& tasks, const WorkerLimits& limits) {
  platform::exit_if_child_ahead();
  return Pool(tasks, limits).run();
}

}  // namespace ordain
