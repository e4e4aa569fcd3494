// A failing run as a list of numbered steps, in the manner of TLC's error traces: each step has its
// message, the fields that it changed and the facts that it reported. record_steps.h makes one.
#pragma once

#include <cstdint>
#include <memory>
#include <string>
#include <vector>

#include "sim/base/json_writer.h"
#include "sim/check/property.h"
#include "sim/core/trace.h"
#include "sim/explore/counterexample/state_changes.h"

namespace ordain {

// How much a step says about the failure (selector.h). --why shows the steps from `recent` on.
enum class Relevance : uint8_t {
  idle,  // a repetition, or a timer without consequences
  routine,
  notable,  // it completes an operation, or reports a fact that has a sentence
  fault,    // or another node's part in the cycle
  recent,   // one of the last steps before the violation, or before healing
  suspect,  // one of the latest faults, a late or lost message, or on the violation's subject
  cause,    // its message leads to the violating step
  cycle,    // of a liveness violation
  witness,  // or the violating step, the healing, or a step that explains a mutant
};

// A counterexample of up to this many steps before the liveness phase omits none of them.
inline constexpr uint64_t kStepsOfShortRun = 40;

// Returns the indices of the steps that are not idle, by relevance and then from the latest.
std::vector<size_t> by_relevance(const std::vector<Relevance>& steps);
// Returns for each step whether it is among the first `most` in that order, or a witness.
std::vector<bool> most_relevant(const std::vector<Relevance>& steps, size_t most);

struct StepReport {
  // "fact", "op", "log", "note" (Ordain's explanation), "self" (a message to itself), "wrote",
  // "lost", "delayed", "fault", "more", "mutant" (what a mutant did differently) or "correct" (what
  // correct code does instead)
  std::string kind;
  std::string text;
  std::string fact{};  // the name of the fact, in a step's `key_reports`

  bool is_undelivered() const { return kind == "lost" || kind == "delayed"; }
};

// A step is a delivery, a timer, a durable write, a crash, a restart, a wiped disk or a clock
// change. The start of the nodes and other faults, such as partitions, have no number of their own.
struct NumberedStep {
  uint64_t number = 0;  // from 1; without `numbered`, the number of the step before
  bool numbered = true;
  bool follows_gap = false;  // entries before this one are omitted
  bool highlighted = false;  // --why shows it
  EventKind kind = EventKind::start;
  uint64_t event = 0;  // the number of its first trace event
  Time time;
  std::string node;  // empty for an event of the whole cluster
  std::string text;  // "n2 receives RequestVote from n1"

  std::string message;   // of a delivery: the type,
  std::string fields;    // the abbreviated fields,
  uint64_t sent_in = 0;  // the sending step (0 is the start),
  std::string late;      // and "sent in step 4, overtaken" if it is late. That need not be a cause

  std::vector<FieldChange> changes;  // empty for programs, whose state is opaque
  uint64_t omitted_changes = 0;
  std::vector<StepReport> reports;

  Relevance relevance = Relevance::routine;
  bool is_witness = false;  // it has one of Violation::witnesses
  bool in_cycle = false;    // steps like it repeat until the end of a liveness violation
  Duration overdue{};       // of a timer that an override has delayed
  // The short form: the headline with only its key fields, and the reports that say what the step
  // means. These can also have the kinds "late" and "state".
  std::string summary{};
  std::string one_line{};  // if `summary` is too long for a line: with only the fields that fit
  std::vector<StepReport> key_reports{};
  std::vector<std::string> servers{};  // of the operation that it completes (NamedCall::servers)
  std::string gist{};              // the sentence that can stand for the whole step, if it has one
  bool has_mutant_effect = false;  // correct code would have acted differently in this step
  bool explains_mutant = false;    // it stands for all such steps, and its reports say how

  std::string headline() const { return fields.empty() ? text : text + ": " + fields; }
};

// A server's state after healing, or when a state invariant is violated.
struct HealedState {
  std::string node;
  std::vector<FieldChange> changes;  // since the start of the run
  std::string summary;               // the whole state or its key fields: "role=leader term=2"
};

// An event that leads to the violation (key_causes.h).
struct KeyCause {
  uint64_t event = 0;
  Time time;
  NodeId node;  // invalid for an event of the whole cluster
  EventKind kind = EventKind::fact;
  std::string fact;         // its name, or empty
  std::string text;         // a sentence
  std::string explanation;  // of a fact, if the protocol has one
  bool is_major = false;    // a fault, a recovery, a phase or a milestone
  uint64_t step = 0;        // NumberedStep::number
  bool has_mutant_effect = false;
};

struct FaultNeeds;  // fault_needs.h

struct NumberedSteps {
  std::vector<NumberedStep> steps;  // of a long run, only some. The last one is always there
  uint64_t count = 0;               // of numbered steps, including omitted ones
  uint64_t idle_timers = 0;    // timer steps of programs without any effect; they have no entry
  bool liveness = false;       // no step violates the property; a goal is never reached
  std::string ending;          // the violation as a sentence; empty if nothing was recorded
  uint64_t after_healing = 0;  // of `count`, the steps of the liveness phase if `liveness` is set
  std::vector<HealedState> at_healing{};     // with `liveness`: the servers that are up
  bool delays_messages = false;              // overrides do, as after shrinking by steps
  std::vector<std::string> overdue_nodes{};  // overrides make a timer of these nodes overdue
  std::string headline{};        // the failure and its circumstances in one sentence (headline.h)
  Violation violation{};         // of this run, with its witnesses
  bool of_programs = false;      // the servers are programs
  std::string violating_node{};  // the name of `violation.node` in this run
  std::shared_ptr<const FaultNeeds> needs{};  // null unless this is a shrunk run of programs
  std::string kinds{};                        // Groups::kinds_text() of this run
  std::string original_loss{};  // sentences, if shrinking has changed the lost update or its cause
  std::vector<KeyCause> causes{};
  std::vector<StepReport> standstill{};     // with `liveness`: "down", "stuck" and "repeats"
  std::vector<HealedState> at_violation{};  // if a state invariant is violated
  bool of_real_servers = false;             // each step is an operation or a fault

  std::string length() const;  // "17 steps", "4 steps, then 528 after healing"
  bool empty() const { return ending.empty(); }
  NumberedSteps highlights() const;  // omits the steps that are not highlighted
  NumberedSteps only(const std::vector<bool>& selected) const;
  std::vector<Relevance> ratings() const;  // of each entry of `steps`

  // Writes an object. `time_name` is the key for virtual time.
  void write(JsonWriter& out, std::string_view time_name) const;
};

}  // namespace ordain
