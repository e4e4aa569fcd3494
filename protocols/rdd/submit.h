// The action "submit" of a story. As in Spark's shell, the entries together form the program, and
// the driver runs each entry's jobs when the entry fires.
#pragma once

#include "protocols/mapreduce/submit.h"

namespace ordain::rdd {

void add_submit_action(Protocol& protocol);

// Returns the conflicts among the story's entries, and between them and "config".
std::vector<Problem> submission_problems(const ClusterPlan& plan);

// Returns the pointer of the entry that has the program's line at `place`, such as "/3", or else
// that of the first entry. Returns "" if the story submits nothing.
std::string submitting_entry(const ClusterPlan& plan, const std::string& place);

}  // namespace ordain::rdd
