// What the operations of registers found although none of them wrote it: a system's error, or a
// sign that the registers began with it, or that the record spells one value in two ways.
#pragma once

#include <optional>

#include "sim/check/history.h"

namespace ordain::cli {

struct Unwritten {
  std::optional<check::Value> value;  // when it is one value alone
  bool spelt_alike = false;           // each such value is the text of a number that was written
  // The value that was found before any write of it began, if only one was.
  std::optional<check::Value> early{};
};

Unwritten unwritten_value(const check::History& history);

// The history with every text that spells a number replaced by that number.
check::History with_numbers(check::History history);

}  // namespace ordain::cli
