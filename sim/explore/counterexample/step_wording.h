// Puts a step's trace events into words.
#pragma once

#include "sim/explore/counterexample/numbered_steps.h"
#include "sim/explore/counterexample/traced_step.h"
#include "sim/run/export/narrator.h"

namespace ordain {

// Fills in everything but the state changes, the gap and the short form.
NumberedStep word_step(const TracedStep& step, const Names& names, const FactPhrases& phrases);

// Returns "RequestVote to n2, n3 (partition)" for each type and cause. It names the senders other
// than `node`.
std::vector<std::string> word_drops(std::vector<TraceEvent> drops, const std::string& node,
                                    const Names& names);

}  // namespace ordain
