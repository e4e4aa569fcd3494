// Long lists of integers, kept as their EDN text. The reads of a growing set make up nearly all of
// its history, and an element takes 32 bytes as a Value but about five as text.
//
// A packed list is a symbol, so edn() spells it correctly, but it has no items(). Only the reads of
// Maelstrom's sets are packed, and no file's reader produces one.
#pragma once

#include "sim/check/value.h"

namespace ordain::check {

// Both return any other value unchanged.
Value packed_list(const Value& value);
Value unpacked_list(const Value& value);

}  // namespace ordain::check
