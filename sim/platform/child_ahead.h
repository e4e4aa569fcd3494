// A forked copy of this process that makes the same handler calls earlier (run_ahead.h).
//
// The child writes a mark at the start and at the end of each call. The parent reads the marks in
// order, and so knows which calls return, and whether the two processes still do the same.
#pragma once

#include <sys/types.h>

#include <cstddef>
#include <functional>
#include <optional>
#include <span>
#include <string>

#include "sim/platform/handler_guard.h"

namespace ordain::platform {

// The child's calls have no effect on the open files below this number.
inline constexpr int kDivertedDescriptors = 64;

class ChildAhead {
 public:
  // Returns in both processes. Throws std::system_error.
  ChildAhead();
  ChildAhead(const ChildAhead&) = delete;
  ChildAhead& operator=(const ChildAhead&) = delete;
  ~ChildAhead();  // ends the child, in whichever process it is called

  bool is_child() const { return pid_ == 0; }
  // Shared memory for the caller, which is zero at first.
  std::span<std::byte> notes();

  // Passes the start of a call, or with 0 its end. The child exits when it has no more room.
  void pass(uint32_t mark);

  // The rest is for the parent.
  // Waits until the child has passed this mark and one more. Returns false if it has ended before,
  // or has written another mark. A sanitizer may take a second to write its report, so the child is
  // killed after the first line unless `wants_report` accepts the cause.
  bool survives(uint32_t mark, const std::function<bool(const CrashCause&)>& wants_report);
  // Requires that the child did not survive a call. Returns nothing if the call is not to blame,
  // or has not finished.
  std::optional<CrashCause> crash() const;
  // Whether the child was killed because it slept for two seconds in one call.
  bool was_blocked() const { return was_blocked_; }
  const std::string& output() const { return output_; }

 private:
  struct Shared;

  void become_child(int output);
  bool read_output();
  void reap();
  std::optional<CrashCause> reported_cause() const;

  Shared* shared_ = nullptr;
  pid_t pid_ = -1;
  int pipe_ = -1;
  uint32_t position_ = 0;
  std::string output_;
  bool has_ended_ = false;
  bool was_blocked_ = false;
  int status_ = 0;
};

}  // namespace ordain::platform
