// What the operations of registers found although none of them wrote it: a system's error, or a
// sign that the registers began with it, or that the record spells one value in two ways.
#pragma once

#include <map>
#include <optional>
#include <vector>

#include "sim/check/history.h"

namespace ordain::check::verdict {

struct Unwritten {
  std::optional<check::Value> value;  // when it is one value alone
  bool spelt_alike = false;           // each such value is the text of a number that was written
  // The value that was found before any write of it began, if only one was.
  std::optional<check::Value> early{};
  // Whether `value` was found only in registers that a completed write had already overwritten.
  bool only_late = false;
};

Unwritten unwritten_value(const check::History& history);

// The history with every text that spells a number replaced by that number.
check::History with_numbers(check::History history);

// Removes from a collection's history every observation of an element that no operation adds.
// Returns those elements by key, in order of appearance. Skips keys with a given initial state.
std::map<check::Value, std::vector<check::Value>> remove_unadded_elements(check::History& history);

}  // namespace ordain::check::verdict
