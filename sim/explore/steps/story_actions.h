// A story as steps. Its faults become steps like those of any run, and its waits and expectations
// go. Each action stays an entry, in the story's words, with a fixed client and fixed servers. A
// step begins it, and gives it its "at". Here, a "fire" entry is an action too.
#pragma once

#include "sim/explore/steps/recording.h"
#include "sim/explore/steps/timetable.h"
#include "sim/scenario/scenario.h"

namespace ordain::stepwise {

// Replaces the story in `tree`, which is a copy of that of `failing`, with the recorded actions.
// None of them begins within the run.
void list_actions(Value& tree, const Scenario& failing, const Recording& recording);

// These give the listed actions their times and timeouts.
void time_actions(Value& tree, const StorySpec& story, const Timetable& timetable);
void time_actions(StorySpec& story, const Timetable& timetable);

// Returns the entries that no step begins, from the last to the first. It omits those for which the
// cluster is built, because the protocol would generate a replacement.
std::vector<uint64_t> unused_actions(const Scenario& quiet, const StepList& steps,
                                     const Registry& registry);
// Returns the scenario without some of those entries, and renumbers the others in `steps`.
Value without_actions(const Scenario& quiet, const std::vector<uint64_t>& unused, StepList& steps);

// The entries decide how many clients a story has. Returns the number that each node of `after` has
// among the `nodes` of `before`. A further client gets that of the last one.
std::vector<NodeId> matching_nodes(const Scenario& before, uint32_t nodes, const Scenario& after);

}  // namespace ordain::stepwise
