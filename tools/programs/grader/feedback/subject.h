// Finds the key, task or transaction that a failure in a lab is about.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "sim/check/property.h"
#include "sim/core/trace.h"
#include "sim/program/declarations.h"

namespace ordain::grader {

struct Subject {
  std::string field;  // "txn"
  Value value;

  std::string text() const { return field + " " + value.text; }
  // Students design the messages, so a string may be a word of any key or value. A number could
  // mean anything, and counts only in its own field.
  bool occurs_in(const Value& tree) const;
};

// Returns the fields of a fact or a message, or null if they cannot be read.
Value fields_of_event(const TraceEvent& event);

// Abbreviates a message's fields, without its ids. Lists and objects come last, since they may be
// long.
std::string message_fields_text(const Value& fields, size_t most_bytes);

// Returns the subject that the driver has named, or else the first field by which the violated
// invariant relates its facts. `events` must have all facts of the run.
std::optional<Subject> subject_of(const Violation& violation, const std::vector<TraceEvent>& events,
                                  const hosting::Declarations& declarations);

// Returns the subject of the fact that a pending goal has named.
std::optional<Subject> pending_subject_of(const Violation& violation);

}  // namespace ordain::grader
