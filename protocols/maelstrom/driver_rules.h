// The facts with which a lab's driver controls and checks a run, and the properties that follow
// them.
#pragma once

#include "sim/program/declarations.h"
#include "sim/scenario/protocol.h"

namespace ordain::maelstrom {

struct DriverSignals {
  explicit DriverSignals(const hosting::DeclaredDriver& driver);

  const hosting::DeclaredFact *rejects, *waits, *heals, *finished;
  const hosting::DeclaredFact* subject;  // of the `rejects` or `waits` that directly follows it
};

// Returns the predicate of a sentence about a signal, or "" for another fact.
std::string tell_signal(const Fact& fact);

// Returns `driver_finishes`, and a property for each rule that the driver may fail.
std::vector<PropertyEntry> driver_properties(const hosting::DeclaredDriver& driver);

}  // namespace ordain::maelstrom
