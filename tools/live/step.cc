#include "tools/live/step.h"

#include <sys/time.h>

#include <atomic>
#include <csignal>
#include <stdexcept>
#include <string>

namespace ordain::live {
namespace {

// Runs while it lives. The system's timer ticks all the time: setting it for each step would take
// longer than most steps do.
class StepTimer {
 public:
  StepTimer() {
    [[maybe_unused]] static const bool ticking = begin_ticking();
    seconds_ = 0;
    running_ = true;
  }
  ~StepTimer() { running_ = false; }
  StepTimer(const StepTimer&) = delete;
  StepTimer& operator=(const StepTimer&) = delete;

 private:
  static bool begin_ticking() {
    struct sigaction action {};
    action.sa_handler = tick;
    action.sa_flags = SA_RESTART;
    ::sigaction(SIGVTALRM, &action, nullptr);
    const itimerval each_second{{1, 0}, {1, 0}};
    return ::setitimer(ITIMER_VIRTUAL, &each_second, nullptr) == 0;
  }
  static void tick(int signal) {
    if (!running_ || ++seconds_ <= kMostSecondsForAStep) return;
    std::signal(signal, SIG_DFL);
    std::raise(signal);
  }

  static inline std::atomic<bool> running_ = false;
  static inline std::atomic<int> seconds_ = 0;
};

std::string cause_of(const Input& input, const Machine& machine) {
  switch (input.kind) {
    case InputKind::start:
      return "its start";
    case InputKind::timer:
      return std::string(machine.table().timer_name(input.timer));
    case InputKind::message:
      break;
  }
  return std::string(input.message.name()) + " from " + machine.groups().name(input.from);
}

}  // namespace

void take_step(Machine& machine, const Input& input, const Durable* disk) {
  const StepTimer timer;
  try {
    machine.take(input, disk);
  } catch (const std::exception& error) {
    throw std::runtime_error(std::string(error.what()) + ", at " + cause_of(input, machine));
  }
}

}  // namespace ordain::live
