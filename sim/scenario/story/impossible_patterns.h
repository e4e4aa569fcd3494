// Warns of patterns that contradict themselves. They stay valid, since released stories have them.
#pragma once

#include "sim/scenario/reading.h"

namespace ordain {

class MessageCatalog;
struct StoryPattern;

// Checks the comparisons among the keys of one object. Returns whether no value meets them.
bool warn_of_impossible_bounds(const At& object, bool is_unsigned, Reading& reading);
// Checks "node", "from" and "to". Returns whether they rule out a match.
bool warn_of_impossible_nodes(const At& at, const StoryPattern& pattern, bool is_expectation,
                              Reading& reading);
// Checks that some receiver of a message's pattern handles its type.
void warn_of_unfit_receivers(const At& at, const StoryPattern& pattern, MessageCatalog& catalog,
                             Reading& reading);

}  // namespace ordain
