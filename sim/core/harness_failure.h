// Gives up a run for a cause that is not the tested program's fault on every machine: a limit on
// real time or memory, a system call that the runner lacks, or an error in a lab's driver.
#pragma once

#include "sim/base/over_budget.h"
#include "sim/core/node_undecided.h"

namespace ordain {

struct HarnessFailure : NodeUndecided {
  using NodeUndecided::NodeUndecided;

  // The world passes it on as this type, and the run's Undecided gets this signature.
  struct EndOfRun : OverBudget {
    using OverBudget::OverBudget;
  };
  static constexpr const char* kSignature = "harness";
};

}  // namespace ordain
