// What a world leaves for the checkers after its steps.
#pragma once

#include <string>
#include <vector>

#include "sim/core/fact.h"
#include "sim/core/operation.h"
#include "sim/core/restart_evidence.h"

namespace ordain {

struct LifecycleEvent {
  NodeId node;
  bool up = false;
  Time time;
  uint64_t event = 0;
  uint32_t incarnation = 0;
  bool becomes_faulty = false;  // it neither starts nor stops; `up` is its state
  RestartKind restart = RestartKind::unobserved;
};

// A node whose code threw: it has stopped, as a process would.
struct NodeFailure {
  NodeId node;
  std::string what;
  Time time;
  uint64_t event = 0;
  std::string property{};  // these two are a NodeError's, and otherwise empty
  std::string signature{};
  bool is_assertion = false;  // SIM_ASSERT has thrown
};

// What observers see of the steps since the last take: in each list, in the order of the trace.
struct Observations {
  std::vector<FactEvent> facts;
  std::vector<OpRecord> operations;
  std::vector<LifecycleEvent> lifecycle;
  std::vector<NodeFailure> failures;
  bool empty() const {
    return facts.empty() && operations.empty() && lifecycle.empty() && failures.empty();
  }
  void clear() {
    facts.clear();
    operations.clear();
    lifecycle.clear();
    failures.clear();
  }
};

}  // namespace ordain
