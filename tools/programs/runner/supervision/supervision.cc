#include "tools/programs/runner/supervision/supervision.h"

#include <pthread.h>
#include <sched.h>

#include <csignal>
#include <ctime>
#include <utility>

#include "tools/programs/runner/os.h"

namespace ordain::runner {
namespace {

int look_signal() { return SIGRTMIN + 5; }

void mask_look_signal(int how) {
  sigset_t only{};
  sigaddset(&only, look_signal());
  pthread_sigmask(how, &only, nullptr);
}

// One for each thread. Timers do not survive fork(). Setting one is slow in a virtual machine, so
// it is never stopped: between steps its signal is blocked, and the kernel does not rearm it.
class LookTimer {
 public:
  ~LookTimer() {
    if (owner_ == this_thread_id()) timer_delete(timer_);
  }

  void ensure_running() {
    if (owner_ == this_thread_id()) return;
    struct sigaction action {};
    action.sa_handler = [](int) {};
    sigaction(look_signal(), &action, nullptr);
    sigevent event{};
    event.sigev_notify = SIGEV_THREAD_ID;
    event.sigev_signo = look_signal();
    event._sigev_un._tid = this_thread_id();
    checked(timer_create(CLOCK_MONOTONIC, &event, &timer_), "create a timer");
    owner_ = this_thread_id();
    const itimerspec setting{{0, kLookEvery}, {0, kLookEvery}};
    timer_settime(timer_, 0, &setting, nullptr);
  }

 private:
  timer_t timer_{};
  pid_t owner_ = 0;
};

struct CpuBinding {
  cpu_set_t allowed_before{};
  int cpu = -1;  // negative: the thread is not bound
  int steps = 0;
};

CpuBinding& cpu_binding() {
  thread_local CpuBinding binding;
  return binding;
}

// Now and then a step runs unbound, so that the kernel can move the thread off a busy processor.
int bind_to_cpu() {
  constexpr int kStepsPerBinding = 1000;
  [[maybe_unused]] static const int registered = pthread_atfork(nullptr, nullptr, restore_affinity);
  CpuBinding& binding = cpu_binding();
  if (binding.cpu >= 0) {
    if (++binding.steps == kStepsPerBinding) restore_affinity();
  } else if (const int cpu = sched_getcpu();
             cpu >= 0 && sched_getaffinity(0, sizeof(cpu_set_t), &binding.allowed_before) == 0) {
    cpu_set_t only{};
    CPU_SET(cpu, &only);
    if (sched_setaffinity(0, sizeof only, &only) == 0) binding.cpu = cpu;
    binding.steps = 0;
  }
  return binding.cpu;
}

}  // namespace

Supervision::Supervision() : cpu_(bind_to_cpu()) {
  thread_local LookTimer timer;
  timer.ensure_running();
  mask_look_signal(SIG_UNBLOCK);
}

Supervision::~Supervision() { mask_look_signal(SIG_BLOCK); }

void restore_affinity() {
  CpuBinding& binding = cpu_binding();
  if (std::exchange(binding.cpu, -1) < 0) return;
  sched_setaffinity(0, sizeof(cpu_set_t), &binding.allowed_before);
}

}  // namespace ordain::runner
