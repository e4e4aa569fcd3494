// The selector's rules (selector.h) for the steps that lead to a violation's evidence.
#pragma once

#include <vector>

#include "sim/core/group.h"
#include "sim/explore/counterexample/traced_step.h"

namespace ordain {

// Raises the last crash of the server that takes the last step, or of any node if none does.
void rate_last_crash(const Groups& groups, std::vector<TracedStep>& steps);

// Raises what the witnesses and the last step have acted on: the steps that sent their messages,
// and the other votes that their nodes had received. In a long run, it lowers the routine steps
// that cannot have influenced them.
void rate_sources_of_evidence(const Groups& groups, std::vector<TracedStep>& steps);

// Raises the steps in which servers become Byzantine, and one that stands for all similar lies.
// Requires that the other steps have their ratings.
void rate_lies(std::vector<TracedStep>& steps);

}  // namespace ordain
