// Warns of patterns that contradict themselves. They stay valid, since released stories have them.
#pragma once

#include "sim/scenario/reading.h"

namespace ordain {

struct StoryPattern;

// Checks the comparisons among the keys of one object.
void warn_of_impossible_bounds(const At& object, bool is_unsigned, Reading& reading);
// Checks "node", "from" and "to".
void warn_of_impossible_nodes(const At& at, const StoryPattern& pattern, bool is_expectation,
                              Reading& reading);

}  // namespace ordain
