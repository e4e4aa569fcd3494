// The part of the Meter that counts a test's messages, its successes in each phase, and the effects
// of its faults.
#pragma once

#include <set>
#include <utility>

#include "sim/run/measure.h"

namespace ordain::meter {

class TestCounts {
 public:
  TestCounts(TestMeasures& out, Groups groups) : out_(out), groups_(std::move(groups)) {}

  void take(const TraceEvent& event);

 private:
  void take_completion(const TraceEvent& event);
  void take_maintenance(const TraceEvent& event);
  void take_fault(const TraceEvent& event);

  TestMeasures& out_;
  Groups groups_;
  bool healed_ = false;
  std::set<NodeId> stopping_;
  std::set<uint64_t> idle_partitions_;  // in force, and without an effect so far
};

}  // namespace ordain::meter
