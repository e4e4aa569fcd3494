// Files that belong to a history and are none, or hold one in a form that is not read here: each is
// refused with what to do about it.
#pragma once

#include <string>

#include "sim/check/history.h"

namespace ordain::check {

// Throws InputError for a map that another tool writes where an event should be.
void refuse_foreign_map(const Value& map, const std::string& source, uint32_t line);

// Throws InputError for the history of a well-known workload that has no checker here.
void refuse_unsupported_workload(const History& history);

}  // namespace ordain::check
