#include "sim/platform/team.h"

#include <csignal>
#include <utility>

namespace ordain::platform {
namespace {

thread_local Team* latest_team = nullptr;

}  // namespace

Team::Team(uint32_t size)
    : outer_(std::exchange(latest_team, this)), unstarted_(size > 0 ? size - 1 : 0) {}

Team::~Team() {
  dismiss();
  latest_team = outer_;
}

void Team::dismiss_all() {
  for (Team* team = latest_team; team != nullptr; team = team->outer_) team->dismiss();
}

void Team::dismiss() {
  unstarted_ = 0;
  is_dismissed_ = true;
  wake_all();
  for (std::thread& thread : threads_) thread.join();
  threads_.clear();
}

// A thread inherits the mask. The watchdog's signal must reach the thread that runs the handlers.
void Team::start_threads() {
  threads_.reserve(unstarted_);
  sigset_t blocked, before;
  sigfillset(&blocked);
  for (const int fault : {SIGBUS, SIGFPE, SIGILL, SIGSEGV}) sigdelset(&blocked, fault);
  ::pthread_sigmask(SIG_BLOCK, &blocked, &before);
  try {
    for (; unstarted_ > 0; --unstarted_) threads_.emplace_back([this] { serve(); });
  } catch (const std::exception&) {
    unstarted_ = 0;  // fewer threads do the same work
  }
  ::pthread_sigmask(SIG_SETMASK, &before, nullptr);
}

void Team::each(uint32_t count, const std::function<void(uint32_t)>& job) {
  if (count > 1 && unstarted_ > 0) start_threads();
  if (count <= 1 || threads_.empty()) {
    for (uint32_t i = 0; i < count; ++i) job(i);
    return;
  }
  job_ = &job;
  errors_.assign(count, nullptr);
  unfinished_ = count;
  unclaimed_ = count;
  wake_all();
  take_jobs();
  wait_until([this] { return unfinished_ == 0; });
  for (const std::exception_ptr& error : errors_) {
    if (error) std::rethrow_exception(error);
  }
}

void Team::serve() {
  while (!is_dismissed_) {
    wait_until([this] { return unclaimed_ > 0 || is_dismissed_; });
    take_jobs();
  }
}

void Team::take_jobs() {
  for (int64_t left = unclaimed_--; left > 0; left = unclaimed_--) {
    const auto number = static_cast<uint32_t>(static_cast<int64_t>(errors_.size()) - left);
    try {
      (*job_)(number);
    } catch (...) {
      errors_[number] = std::current_exception();
    }
    if (--unfinished_ == 0) wake_all();
  }
}

// Most waits are shorter than the time that it takes to wake a sleeping thread.
void Team::wait_until(const std::function<bool()>& is_ready) {
  constexpr int kYields = 300;
  for (int i = 0; i < kYields; ++i) {
    if (is_ready()) return;
    std::this_thread::yield();
  }
  std::unique_lock lock(mutex_);
  changed_.wait(lock, is_ready);
}

void Team::wake_all() {
  const std::scoped_lock lock(mutex_);
  changed_.notify_all();
}

}  // namespace ordain::platform
