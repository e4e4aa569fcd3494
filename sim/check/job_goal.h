// Declares that a protocol runs a job, whose result its safety properties check only at the end.
#pragma once

#include "sim/core/fact.h"

namespace ordain {

// A second base class of the liveness property that waits for the job.
class JobGoal {
 public:
  virtual ~JobGoal() = default;
  // Returns whether the user has the whole result once this fact is reported.
  virtual bool ends_job(const Fact& fact) const = 0;
};

}  // namespace ordain
