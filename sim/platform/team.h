// Threads that share numbered jobs with the thread that owns them. They receive no signal from
// outside, and they end before their owner forks a child that runs ahead (run_ahead.h).
#pragma once

#include <atomic>
#include <condition_variable>
#include <cstdint>
#include <exception>
#include <functional>
#include <mutex>
#include <thread>
#include <vector>

namespace ordain::platform {

class Team {
 public:
  // `size` includes the calling thread. The others start when there is first work for them.
  explicit Team(uint32_t size);
  Team(const Team&) = delete;
  Team& operator=(const Team&) = delete;
  ~Team();

  // Calls `job` for each number below `count`, and returns when all calls have ended. Throws the
  // exception of the lowest number that had one.
  void each(uint32_t count, const std::function<void(uint32_t)>& job);

  // Ends the other threads of the calling thread's teams, whose later jobs it then does alone.
  static void dismiss_all();

 private:
  void start_threads();
  void dismiss();
  void serve();
  void take_jobs();
  void wait_until(const std::function<bool()>& is_ready);
  void wake_all();

  Team* outer_;  // an earlier team of the same thread
  uint32_t unstarted_;
  std::vector<std::thread> threads_;
  std::mutex mutex_;
  std::condition_variable changed_;
  const std::function<void(uint32_t)>* job_ = nullptr;
  std::vector<std::exception_ptr> errors_;  // by job
  std::atomic<int64_t> unclaimed_ = 0, unfinished_ = 0;
  std::atomic<bool> is_dismissed_ = false;
};

}  // namespace ordain::platform
