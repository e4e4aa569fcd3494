// Puts a step's trace events into words.
#pragma once

#include "sim/explore/counterexample/numbered_steps.h"
#include "sim/explore/counterexample/traced_step.h"
#include "sim/run/export/narrator.h"

namespace ordain {

// Fills in everything but the state changes, the gap and the short form.
NumberedStep word_step(const TracedStep& step, const Names& names, const FactPhrases& phrases);

// Returns the protocol's sentence for a fact, or else its declared one, or else its name and
// fields.
std::string fact_sentence(const TraceEvent& event, const Names& names, const Narrator& narrator);

// Returns the fact or operation that can stand for the step, or null. It prefers a witness, then an
// event that the selector relates to the violation, and then a milestone.
const TraceEvent* key_event_in(const TracedStep& step, const Violation& violation,
                               const Narrator& narrator);

// Returns a report "lost" for the dropped messages, and "delayed" for those that are in flight at
// the end, if there are any. Each lists "RequestVote to n2, n3 (partition)" for each type and
// cause, and names the senders other than `node`.
std::vector<StepReport> word_drops(std::vector<TraceEvent> drops, const std::string& node,
                                   const Names& names);

// Describes the events of Byzantine servers among these. Those that differ only in their peers
// share a report, whose kind is "lie" if they send a message, and otherwise "fault".
std::vector<StepReport> word_deviations(std::vector<TraceEvent> events, const Names& names);

}  // namespace ordain
