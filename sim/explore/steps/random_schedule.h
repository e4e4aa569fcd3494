// Schedules for a cluster on which a failing list of steps no longer fails. With less input or a
// lower threshold the nodes exchange other messages, so the list only serves as a model.
#pragma once

#include "sim/explore/steps/step.h"

namespace ordain::stepwise {

// Returns a beginning of `model`, continued by a punctual run that is interrupted by the model's
// other faults and by a few stalled nodes. The result depends only on the arguments. Schedule 0
// continues the whole model.
StepList random_schedule(const StepList& model, uint32_t nodes, uint64_t number);

}  // namespace ordain::stepwise
