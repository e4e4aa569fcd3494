// Measures what the student's program does, by wrapping its launcher.
#pragma once

#include <cstdint>
#include <functional>
#include <memory>

#include "sim/core/program.h"

namespace ordain::grader {

struct ProgramMeter {
  // The program's steps, with more for a restart. Budgets use it in place of CPU time, since it is
  // the same on every machine.
  uint64_t work = 0;
  ProgramEnd stopped = ProgramEnd::running;  // or the limit at which the runner ended a program
  std::function<bool()> stop{};              // if it returns true, a step throws RunAborted
};

std::shared_ptr<ProgramLauncher> metered(std::shared_ptr<ProgramLauncher> launcher,
                                         std::shared_ptr<ProgramMeter> meter);

}  // namespace ordain::grader
