// Notes patterns that contradict themselves, as mistakes (reading.h).
#pragma once

#include "sim/scenario/protocol.h"
#include "sim/scenario/reading.h"

namespace ordain {

class MessageCatalog;
struct StoryPattern;

// Checks the comparisons among the keys of one object. Returns whether no value meets them.
bool note_impossible_bounds(const At& object, bool is_unsigned, Reading& reading);
// Checks "node", "from" and "to". Returns whether they rule out a match.
bool note_impossible_nodes(const At& at, const StoryPattern& pattern, bool is_expectation,
                           Reading& reading);
// Checks that some receiver of a message's pattern handles its type.
void note_unfit_receivers(const At& at, const StoryPattern& pattern, MessageCatalog& catalog,
                          Reading& reading);

// Returns whether a `never` forbids its followers to lead.
bool note_leading_follower(const At& at, const StoryPattern& pattern, const Protocol& protocol,
                           Reading& reading);

}  // namespace ordain
