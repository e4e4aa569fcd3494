// One form for each number of a history, so that values compare by value and not by spelling:
// 1.5, 1.50, 15e-1, 1.5M and 3/2 are equal, and 1.0 is the integer 1. No digit is lost.
#pragma once

#include <optional>
#include <string_view>

#include "sim/check/value.h"

namespace ordain::check {

// Returns an integer if the number is one of 64 bits, otherwise a symbol with its canonical
// spelling; nullopt if the word is not a decimal number or a ratio.
std::optional<Value> canonical_number(std::string_view word);

}  // namespace ordain::check
