// The exception for a program that has reached a limit of the runner.
#pragma once

#include <string>

#include "sim/base/over_budget.h"
#include "sim/core/program.h"

namespace ordain::hosting {

struct RunnerLimit : OverBudget {
  RunnerLimit(const std::string& node, const ProgramOutput& output)
      : OverBudget(node + " " + output.why_ended), log(output.log) {}

  std::string log;  // of the program's last step
};

}  // namespace ordain::hosting
