// The properties `progress` and `limits`. tools/docs/labs.md states their rules.
#pragma once

#include "sim/core/trace.h"
#include "sim/program/bounds.h"
#include "sim/program/stale_read.h"
#include "sim/scenario/protocol.h"

namespace ordain::hosting {

// Returns whether a fact with this name comes from a program, and not from its harness.
using IsReported = bool (*)(std::string_view fact);

// Counts the operations and facts of one run, or of all runs of a search.
class Achievements {
 public:
  struct Shortfall {
    std::string signature, reason;
  };

  explicit Achievements(IsReported is_reported) : is_reported_(is_reported) {}
  void take(const TraceEvent& event);
  // Returns the first minimum that is missed. With `groups`, it gives each server's count.
  std::optional<Shortfall> shortfall(const Minimums& least, const Groups* groups = nullptr) const;

 private:
  IsReported is_reported_;
  uint64_t ok_ = 0, invoked_ = 0;
  std::map<std::string, std::map<NodeId, uint64_t>> facts_;
};

struct BoundsHarness {
  std::shared_ptr<const Bounds> (*bounds_of)(const ClusterPlan& plan) = nullptr;
  IsReported is_reported = [](std::string_view /*fact*/) { return true; };
  // Is null if the harness has no workload of sets.
  StaleRead (*stalest_read)(std::string_view workload,
                            const std::vector<OpRecord>& history) = nullptr;
};

// Adds the properties to the scenarios that state bounds. Requires a finished protocol with a
// TableWithAdditions.
void support_bounds(const BoundsHarness& harness, Protocol& protocol);

}  // namespace ordain::hosting
