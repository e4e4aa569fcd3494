// Fault rules that only a share of the runs have.
#pragma once

#include <vector>

#include "sim/core/choice.h"
#include "sim/fault/fault_spec.h"

namespace ordain {

inline bool is_in_every_run(const FaultRule& rule) {
  return rule.share_of_runs.num == rule.share_of_runs.den;
}

// Removes the rules that this run does not have. The others keep their ids. Rules with the same
// kind of action share one sample, so that a run has or lacks the whole kind.
void keep_sampled_rules(std::vector<FaultRule>& rules, const Choices& choices);

}  // namespace ordain
