// Converts between the JSON of messages and the values of histories, which compare by content: the
// order of an object's members and the spelling of a number do not matter.
#pragma once

#include <string>

#include "sim/check/value.h"
#include "sim/scenario/value.h"

namespace ordain::maelstrom {

using Datum = check::Value;

// A number that is no 64-bit integer becomes a symbol.
Datum datum_of(const Value& json);
// A keyword becomes a string. Requires that the keys of maps are text.
Value json_of(const Datum& datum);

// Returns a message body that has only a type.
inline Value typed_body(std::string type) {
  return Value::object().with("type", Value::string(std::move(type)));
}

}  // namespace ordain::maelstrom
