// The parts of fault_reader.cc that the readers of a story share.
#pragma once

#include "sim/scenario/fault_reader.h"

namespace ordain {

// Returns whether the role needs a leader, which the protocol lacks.
bool lacks_role(const FaultContext& context, TargetKind role);

// Reads the name and trigger of an entry that is no fault. The world never injects its action.
FaultRule read_timing(const At& at, const FaultContext& context, Reading& reading);

}  // namespace ordain
