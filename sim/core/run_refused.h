// The exception for bad input that only a run can detect.
#pragma once

#include "sim/core/node_error.h"

namespace ordain {

// For example, a story asks a client program for a function that it lacks. The exception leaves
// the run like any RunAborted, but the command exits with status 2.
class RunRefused : public RunAborted {
 public:
  using RunAborted::RunAborted;
};

}  // namespace ordain
