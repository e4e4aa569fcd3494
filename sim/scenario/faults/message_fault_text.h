// The spelling of the actions `drop`, `delay`, `duplicate` and `hold`.
#pragma once

#include "sim/fault/message_fault.h"
#include "sim/scenario/action_text.h"

namespace ordain {

// Returns the action's field of a SpelledAction.
Field message_fault_field(MessageEffect effect);
// Requires an action that selects messages.
Value write_message_fault(const Action& action, const WriteContext& context);

}  // namespace ordain
