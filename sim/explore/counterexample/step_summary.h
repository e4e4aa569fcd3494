// The short form of a step: one line with the key fields of its message, and what the step means.
#pragma once

#include "sim/explore/counterexample/selector.h"

namespace ordain {

inline constexpr size_t kSummaryWidth = 66;  // of the text column on a terminal with 80 columns

// Sets the summary and the key reports of each step in `worded`, which is parallel to `traced`.
// Those must have their state changes.
void summarise_steps(const std::vector<TracedStep>& traced, const Violation& violation,
                     const Names& names, const FactPhrases& phrases,
                     std::vector<NumberedStep>& worded);

}  // namespace ordain
