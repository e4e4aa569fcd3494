// Lets the process that hosts runs enforce a limit in real time, wherever these runs are made.
#pragma once

#include <cstdint>

#include "sim/base/time.h"

namespace ordain {

struct RunPosition {
  Time time{};
  uint64_t events = 0;
  uint64_t operations = 0;
};

// Called before each step of every run. It may throw Interrupted or end the process, but cannot
// change a run. Set it only while no other thread makes runs.
inline void (*step_hook)(const RunPosition&) = nullptr;

}  // namespace ordain
