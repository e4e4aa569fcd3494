// Reads a story's expected state, and checks it against the types of the nodes.
#pragma once

#include <memory>
#include <vector>

#include "sim/core/story_words.h"
#include "sim/scenario/reading.h"
#include "sim/scenario/scenario.h"
#include "sim/story/state_condition.h"

namespace ordain {

// Reads the object under "state". Each of `nodes` must have its fields; if there are none, some
// server must. Returns null after an error, also an earlier one, since it has to build the nodes.
std::shared_ptr<const StateCondition> read_state_pattern(const At& state,
                                                         const std::vector<NodeId>& nodes,
                                                         const Scenario& scenario,
                                                         const Registry& registry,
                                                         const StoryWords& words, Reading& reading);

}  // namespace ordain
