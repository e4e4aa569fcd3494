// The world's record of an injected fault.
#pragma once

#include <memory>
#include <string>
#include <vector>

#include "sim/fault/fault_spec.h"

namespace ordain {

struct ReachedCall;  // crash_points.h

// One strike of a rule: names its choices.
struct StrikeId {
  uint32_t rule = 0;
  uint32_t strike = 0;

  // The id under which the strike's cuts and link rules stand until they are undone.
  uint64_t packed() const { return (uint64_t{rule} + 1) << 32 | strike; }
};

// A repro lists these instead of rules, so all sampled values are filled in.
struct StruckFault {
  Time time;
  StrikeId id;
  std::vector<NodeId> nodes;
  Duration lasts;  // 0: permanent
  std::string name;
  // With its targets named and its partition drawn. A clock that jumps or drifts: by these amounts,
  // in the order of `nodes`.
  Action action;
  std::vector<int64_t> amounts;
  bool changed = true;                        // false if everything was already as the fault asks
  std::shared_ptr<const ReachedCall> call{};  // null unless it was injected at a crash point
  uint32_t loss_seed = 0;
  Time awaits_error_until{};  // a call that fails before then shortens `lasts`
  // The targets on which it acted at once. Prolonging an earlier crash or pause does not count.
  uint32_t affected_nodes{};
  bool met_no_message = false;     // of a partition or a hold; set only in a run's result
  std::string obstacle{};          // why a lie left a selected message as it was
  uint64_t messages = 0;           // that it selected and affected
  std::vector<NodeId> deviated{};  // those of a story's Byzantine `nodes` that have misbehaved
  bool met_no_work = false;        // see unused_faults.h
};

}  // namespace ordain
