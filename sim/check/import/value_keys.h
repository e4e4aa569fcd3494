// Histories over several keys as jepsen.independent writes them: each :value is a pair [key value],
// which nothing but its look tells from a value that is a pair. What proves it is an operation that
// takes no argument and yet was invoked with [key nil], or a cas or a transaction inside a pair.
#pragma once

#include "sim/check/history.h"

namespace ordain::check {

// Moves the keys out of the values where the history is recognised as such, or is said to be;
// throws InputError when it is said to be and is not.
void take_keys(History& history, Reading::Keys wanted);

// Makes the group part of the operation's key, and of the keys within a transaction.
void put_in_group(Operation& op, const Value& group);

}  // namespace ordain::check
