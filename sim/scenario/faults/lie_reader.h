// Reads the "set" of a lie. It checks the fields that the message's type describes; the contents of
// a container or a payload are checked when the lie is told.
#pragma once

#include "sim/fault/chosen_lie.h"
#include "sim/scenario/story/message_pattern.h"
#include "sim/story/late_servers.h"

namespace ordain {

// `catalog` may be null.
std::shared_ptr<const ChosenLie> read_lie(const At& set, const MessagePattern& pattern,
                                          MessageCatalog* catalog, Reading& reading);

// Returns the lie with servers for its names and roles. `written` is its new "set".
std::shared_ptr<const ChosenLie> bound_lie(const ChosenLie& lie, std::string written,
                                           Binding& binding);

// Returns the words that the lie may use as values, whether or not an action has them.
std::vector<std::string> value_words_in(const Value& set);

}  // namespace ordain
