// Words the steps in which a program wakes up, with the program's own name for its timer.
#pragma once

#include <functional>
#include <map>
#include <set>

#include "sim/explore/counterexample/traced_step.h"
#include "sim/run/run.h"

namespace ordain {

class ProgramWakes {
 public:
  void take(const TraceEvent& event, const World& after_step);
  // Names the timers of steps and journeys. It may repeat the run, to ask for the timers.
  void describe(const RunSpec& spec, uint64_t seed, const std::function<bool()>& stop,
                std::vector<TracedStep>& steps) const;

 private:
  struct Wake {
    NodeId node;
    LocalTime time;
    bool is_sync = false;
  };

  std::set<uint64_t> events_to_name(const std::vector<TracedStep>& steps) const;
  std::map<uint64_t, std::string> timer_names(Run run, const std::set<uint64_t>& events,
                                              const std::function<bool()>& stop) const;

  std::map<uint64_t, Wake> wakes_;  // by event
};

}  // namespace ordain
