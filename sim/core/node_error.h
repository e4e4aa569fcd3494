// The exceptions with which a node's handler says what its failure means.
//
// Any other exception violates `no_exception`, except OverBudget (sim/base/over_budget.h), which
// leaves the run undecided.
#pragma once

#include <stdexcept>
#include <string>
#include <utility>

namespace ordain {

// The node has violated `property` and stops. Of the handler's effects, only log lines are kept.
class NodeError : public std::runtime_error {
 public:
  // `signature` tells the failures of one property apart, as in Report::violated().
  NodeError(std::string property, const std::string& reason, std::string signature)
      : std::runtime_error(reason),
        property_(std::move(property)),
        signature_(std::move(signature)) {}

  const std::string& property() const { return property_; }
  const std::string& signature() const { return signature_; }

 private:
  std::string property_;
  std::string signature_;
};

// The simulation cannot go on, and the protocol is not to blame. The exception leaves the run, and
// the command exits with status 3.
class RunAborted : public std::runtime_error {
 public:
  using std::runtime_error::runtime_error;
};

// A program gave two different outputs for the same inputs.
class NondeterminismError : public RunAborted {
 public:
  using RunAborted::RunAborted;
};

namespace detail {
template <class... Type>
bool is_exception(const std::exception& error) {
  return ((dynamic_cast<const Type*>(&error) != nullptr) || ...);
}
}  // namespace detail

}  // namespace ordain
