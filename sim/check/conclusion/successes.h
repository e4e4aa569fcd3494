// The rules that ask whether a history's operations succeeded often and late enough for a pass to
// mean anything. A system may only be slow, so they make a run undecided at worst.
#pragma once

#include "sim/check/conclusion/rules.h"

namespace ordain::check::objections {

// Each is a RuleRow::objection. A workload's history must have History::servers.
using Objection = std::string(const RuleInput&);
Objection operations, some_success, timely_lines, silence, updates, every_function, changing_cas,
    closing, old_keys, final_reads, read_only;

// Returns whether the failures among the earlier attempts are too rare to explain a streak of them.
bool is_unlikely_streak(uint64_t length, uint64_t earlier_failures, uint64_t earlier_attempts);

// Returns whether a working system may refuse the operation permanently, as an empty queue does.
bool is_ordinary_refusal(const Operation& op);
// Returns the operation's function. Transactions that write and those that do not count as two.
std::string tested_function(const Operation& op);

// Returns whether a workload's client made the operation after healing, and not as a final read.
bool is_closing(const Operation& op, const verdict::TestPlan& plan);
bool has_final_read(const History& history, const verdict::TestPlan& plan);

// Returns a clause about the operation's error, which starts with "; ", or "" if it met none.
std::string error_clause(const History& history, const verdict::TestPlan& plan, uint32_t operation);

}  // namespace ordain::check::objections
