// The exception with which a node's handler gives up a run and keeps its log lines.
#pragma once

#include <stdexcept>

namespace ordain {

// The run is undecided, as after OverBudget. The text is a clause that gives the reason.
class NodeUndecided : public std::runtime_error {
 public:
  using std::runtime_error::runtime_error;
};

}  // namespace ordain
