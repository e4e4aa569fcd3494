// Selects the events of a failure's subject for the feedback. It reads the whole trace, because a
// counterexample keeps few of the steps long before a missed deadline.
#pragma once

#include <vector>

#include "sim/run/export/names.h"
#include "tools/programs/grader/feedback/excerpt.h"
#include "tools/programs/grader/feedback/subject.h"

namespace ordain::grader {

// Returns whether subject_of() or subject_excerpt() needs the event. They need no message from or
// to the driver.
bool may_concern_subject(const TraceEvent& event, const Groups& groups);

// Returns the latest facts and messages with the subject, and the faults and the driver's log lines
// among them. The most relevant lines come first.
std::vector<ExcerptLine> subject_excerpt(const Subject& subject, const Violation& violation,
                                         const std::vector<TraceEvent>& events, const Names& names);

}  // namespace ordain::grader
