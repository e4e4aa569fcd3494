// Ends the runs of this process at a point in real time, as an interrupt would.
#pragma once

#include "sim/base/time.h"

namespace ordain {

// While one exists, every run throws Interrupted once the time has passed. It does nothing for
// kForever, and otherwise requires that no other one exists.
class RunDeadline {
 public:
  explicit RunDeadline(Duration left);
  ~RunDeadline();
  RunDeadline(const RunDeadline&) = delete;
  RunDeadline& operator=(const RunDeadline&) = delete;

  static bool has_passed();

 private:
  bool is_set_;
};

}  // namespace ordain
