// Ctrl-C, or SIGTERM from whoever set a time limit: work that takes long looks here now and then,
// stops cleanly and shows what it has.
#pragma once

#include <functional>
#include <string>

#include "sim/base/interrupted.h"

namespace ordain {

inline constexpr int kInterruptedStatus = 130;

// Returns whether a program's own fault raises this signal.
bool is_crash_signal(int signal);

// An interrupt that stays unnoticed for 0.8 s ends the process, and so does a later Ctrl-C.
void catch_interrupts();
bool interrupted();

// For work that must clean up: treats every signal that would end the program as an interrupt,
// however often it comes. A signal that is ignored, as under nohup, stays ignored.
void catch_all_signals();

// For work that has no Control of its own, such as a program's step. Throws Interrupted after an
// interrupt, and calls the listener a few times a second. Does nothing in workers and threads.
void heartbeat();
void set_heartbeat_listener(std::function<void()> listener);  // it may be empty

// Bounds the delay of work that never polls, such as a history checker. While one exists, an
// interrupt that stays unnoticed for 0.8 s prints `message` and ends the process. Requires
// catch_all_signals(), and that no other one exists.
class InterruptDeadline {
 public:
  explicit InterruptDeadline(std::string message);
  ~InterruptDeadline();
  InterruptDeadline(const InterruptDeadline&) = delete;
  InterruptDeadline& operator=(const InterruptDeadline&) = delete;

 private:
  std::string message_;
};

// Makes a closed pipe and a file size limit fail the write instead of ending the program.
void survive_failed_writes();

}  // namespace ordain
