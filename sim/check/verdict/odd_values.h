// Recorded values that the models do not expect: numbers as strings, and sets with repetitions.
#pragma once

#include <optional>

#include "sim/check/history.h"

namespace ordain::check::verdict {

struct Judgement;

// Returns whether the history has both integers and strings that spell one, and its updates do not
// deliberately use both spellings of one number.
bool mixes_numbers_and_strings(const History& history);

std::optional<Value> repeated_element(const Value& list);

// Examines the reads of a set that has passed. A repeated element violates the set's model. The
// workloads that tolerate it, as Jepsen's do, get a note.
void check_repeated_elements(Judgement& out);

}  // namespace ordain::check::verdict
