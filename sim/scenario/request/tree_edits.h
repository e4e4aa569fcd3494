// Edits of a scenario's tree that keep the places of keys and values, for error messages.
// None replaces a member: a key that conflicts with another stays, and the loader reports it.
#pragma once

#include <initializer_list>
#include <string_view>

#include "sim/scenario/value.h"

namespace ordain::tree_edits {

// Appends a member, whose key must be new to the object.
Value& add(Value& object, std::string_view key, Value value, Place place);
// Replaces `value` with {key: value}.
void wrap(Value& value, std::string_view key);
// Gives the name `key` to the first of the `synonyms` that the object has.
void rename_key(Value& object, std::initializer_list<std::string_view> synonyms,
                std::string_view key);
// Moves a member into the object's member `section`, which is created if it is missing.
void move_into(Value& object, std::string_view key, std::string_view section);
// Turns each member such as "delay_ms": 5 into "delay": "5ms".
void move_units_to_values(Value& object);

}  // namespace ordain::tree_edits
