// Words the steps in which a program wakes up, with the program's own name for its timer.
#pragma once

#include <functional>
#include <map>
#include <optional>

#include "sim/explore/counterexample/traced_step.h"
#include "sim/run/run.h"
#include "sim/world/program_timers.h"

namespace ordain {

class ProgramWakes {
 public:
  void take(const TraceEvent& event, const World& after_step);
  // Sets TracedStep::wake. It may repeat the run, to ask the programs for their timers.
  void describe(const RunSpec& spec, uint64_t seed, const std::function<bool()>& stop,
                std::vector<TracedStep>& steps) const;

 private:
  // The event at which a program woke from idleness.
  struct Alarm {
    uint64_t event = 0;
    NodeId node;
    LocalTime time;
  };
  struct Handler {
    std::optional<Alarm> alarm;  // unset if a message or the start began it
    bool goes_on = false;
  };
  struct Wake {
    bool is_sync = false;
    std::optional<Alarm> alarm;  // of its handler
  };

  std::map<uint64_t, Alarm> alarms_to_name(const std::vector<TracedStep>& steps) const;
  static std::map<uint64_t, std::string> timer_names(Run run,
                                                     const std::map<uint64_t, Alarm>& alarms,
                                                     const std::function<bool()>& stop);

  std::map<NodeId, Handler> handlers_;
  std::map<uint64_t, Wake> wakes_;  // by event
};

}  // namespace ordain
