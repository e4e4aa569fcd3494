// Decides whether a test's operations succeeded often and late enough for a pass to mean anything.
// A system may only be slow, so these rules are undecided at worst.
#pragma once

#include "sim/check/verdict/history_verdict.h"

namespace ordain::check::verdict {

// Returns the operation's function. Transactions that write and those that do not count as two.
std::string tested_function(const Operation& op);

// Requires a success of each function that was tried repeatedly, and of some final read.
Ruling rule_on_successes(const History& history);

// Requires that neither the system, nor one function, nor one client's server stays unavailable.
// `healed` is the number of operations that were invoked before the faults ended.
Ruling rule_on_recovery(const History& history, size_t healed);

}  // namespace ordain::check::verdict
