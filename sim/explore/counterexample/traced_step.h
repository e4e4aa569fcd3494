// A step of a counterexample as its trace events, before it is put into words.
#pragma once

#include <algorithm>
#include <optional>
#include <tuple>
#include <vector>

#include "sim/core/effect.h"
#include "sim/explore/counterexample/late_messages.h"
#include "sim/explore/counterexample/numbered_steps.h"
#include "sim/explore/counterexample/shown_changes.h"
#include "sim/run/planted_steps.h"

namespace ordain {

// What a step handles, on any node: a timer or a type of message.
using HandledInput = std::tuple<EventKind, uint8_t, std::string_view>;

// Lies are similar if they have the same liar, kind of deviation and type of message.
using LieKind = std::tuple<NodeId, uint8_t, std::string_view>;

struct TracedStep {
  uint64_t index = 0;   // among all entries, numbered or not
  uint64_t number = 0;  // as in NumberedStep
  bool numbered = false;
  uint64_t first_call = 0, last_call = 0;  // of Run::step(), from 1; 0 is the start
  TraceEvent trigger;
  MessageJourney journey;
  std::vector<TraceEvent> deviations;  // by which a Byzantine server made the delivered message
  uint64_t similar_lies = 0;           // that honest nodes receive in the run, with this one
  bool is_byzantine = false;           // its node is
  uint64_t caused_by = 0;  // the step that sent its message, or the last one before its disk write
  bool is_late = false;    // the message has a `late` note
  Duration overdue;        // of a timer that an override has delayed
  std::vector<TraceEvent> effects;  // of very many, the witnesses, the first and the last ones
  uint64_t omitted_effects = 0;
  std::vector<TraceEvent> drops;  // of messages that it sent; of kind `send` if still in flight
  uint64_t omitted_drops = 0;
  bool sends = false;                // to another node
  bool is_received = false;          // one of those messages is delivered
  bool loses_after_healing = false;  // only an override can do that
  bool is_witness = false;           // it has an event that witnesses the violation
  bool after_healing = false;        // in the liveness phase of a liveness violation
  bool repeats = false;              // that phase already has a step with this node and trigger
  bool in_cycle = false;
  bool precedes_crash = false;        // of its node, which has a disk
  std::vector<Effect> writes;         // only with `precedes_crash`
  std::vector<ShownChange> changes;   // of its node's state
  Time invoked;                       // of an operation on real servers
  std::optional<PlantedStep> mutant;  // the first of its calls in which a mutant took effect
  std::string program_timer;          // the name that a program has for it (program_wakes.h)

  // The selector sets these.
  Relevance relevance = Relevance::routine;
  bool overlaps_stall = false;
  std::vector<TraceEvent> missed;         // the drops that probably matter
  std::optional<uint64_t> related_event;  // it is on the violation's subject, or triggers a fault
  std::optional<uint64_t> prerequisite;   // the index of the step that must be shown with this one
  std::optional<TraceEvent> sent_evidence;  // the delivery of its message that makes evidence
  bool explains_mutant = false;  // it is one of the few that stand for all steps with `mutant`

  // With `explains_mutant` (mutant_effects.h): for the short and the long form of the step.
  std::vector<StepReport> mutant_reports, mutant_details;

  void raise_to(Relevance least) { relevance = std::max(relevance, least); }
  bool receives_lie() const { return !deviations.empty() && !is_byzantine; }
  LieKind lie_kind() const {  // requires receives_lie()
    return {trigger.peer, deviations.back().detail, trigger.payload.name()};
  }
  HandledInput kind() const {
    return {trigger.kind, trigger.detail, trigger.payload ? trigger.payload.name() : ""};
  }
};

}  // namespace ordain
