// A property that bounds what a whole run of programs achieves or costs (sim/program/bounds.h).
//
// A bound never ends or changes a run. It is checked at the end, if no other property is violated.
#pragma once

#include "sim/run/run.h"

namespace ordain {

inline constexpr const char* kProgressProperty = "progress";
inline constexpr const char* kLimitsProperty = "limits";

class RunBound : public Property {
 public:
  struct EndedRun {
    const RunResult& result;
    const Groups& groups;
    const RunLimits& limits;
  };

  std::vector<const FactType*> facts() const final { return {}; }
  void on_fact(const FactEvent& /*event*/, Report& /*report*/) final {}

  virtual void on_event(const TraceEvent& event, const Groups& groups) = 0;
  // Is not called for a run that was given up.
  virtual void check_counts(const EndedRun& run, Report& report) const = 0;
  // Follows check_counts() of all bounds, and reports a run that got stuck or was given up.
  virtual void check_ending(const EndedRun& run, Report& report) const = 0;
};

// A run calls these three before its start, after each step, and with its result.
void open_bounds(const Monitor& monitor, World& world);
void feed_bounds(const Monitor& monitor, World& world);
void check_bounds(const Monitor& monitor, World& world, const RunLimits& limits, RunResult& result);

// For a variation of a run, to which the bounds of the original do not apply.
void remove_bounds(GroupSpec& group);

// The two names are reserved only where the servers are programs.
inline bool is_bound(std::string_view property, const Groups& groups) {
  return groups.subject() != TestSubject::protocol &&
         (property == kProgressProperty || property == kLimitsProperty);
}

}  // namespace ordain
