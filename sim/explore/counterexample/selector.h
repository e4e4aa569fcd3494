// Selects the steps that explain a failure. Counterexamples, pages, the explorer, --why, the
// timeline of real servers and the grader all take the most relevant steps that they have room for.
#pragma once

#include <algorithm>
#include <deque>
#include <vector>

#include "sim/explore/counterexample/traced_step.h"
#include "sim/run/export/narrator.h"

namespace ordain {

inline bool is_witness(const Violation& violation, const TraceEvent& event) {
  const std::vector<uint64_t>& all = violation.witnesses;
  return std::find(all.begin(), all.end(), event.number) != all.end();
}

inline bool is_completion(const TraceEvent& event) {
  return event.kind == EventKind::operation && event.op.phase != OpPhase::invoke;
}

// Returns whether the event is an explanation by Ordain, and so no line of the program's log.
bool is_remark(const TraceEvent& event);
// Returns whether the event is Ordain's log line about a refused system call or about lost data.
bool is_notable_remark(const TraceEvent& event);

// Sets the relevance of each step. The last step is the one at which the violation occurs.
// `group` is the violation's.
void rate_steps(const Violation& violation, const GroupSpec& group, const Groups& groups,
                const FactPhrases& phrases, std::vector<TracedStep>& steps);

// Returns the relevant ones of the completed operations and log lines of real servers, in order.
std::vector<TraceEvent> select_events(const Violation& violation,
                                      const std::deque<TraceEvent>& events);

}  // namespace ordain
