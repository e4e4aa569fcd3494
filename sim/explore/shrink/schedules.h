// The order of the shrinker's passes, for each kind of failure.
#pragma once

#include <functional>
#include <optional>

#include "sim/explore/shrink/passes.h"

namespace ordain::shrinking {

enum class Schedule : uint8_t {
  first_cuts,   // briefly, before a protocol's steps are shrunk, which cannot change the cluster
  protocol,     // for a protocol's failure that the steps leave long
  after_steps,  // for a missed goal, whose steps end at healing
  story,        // for a scenario with "events", whose cluster and times stay as they are
  programs,     // for costly replays; about 40 of them make the large cuts
  servers,      // for real servers, which get a few dozen replays
};

// What the passes over programs and servers need besides the search. Each member may be missing.
struct ProgramAids {
  OtherFailure other_failure{};
  std::optional<CrashPoint>* decisive_call = nullptr;  // receives isolate_decisive_fault()'s result
  CountSteps count_steps{};
  std::function<void(Search&)> list_waiting_faults{};
};

// Returns whether the passes that remove something have ended within the budget.
bool run_schedule(Schedule schedule, Search& search, const ProgramAids& aids = {});

}  // namespace ordain::shrinking
