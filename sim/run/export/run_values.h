// The messages, facts and states of a run as trees, with the keys and hashes that their protocols
// declare.
#pragma once

#include <string>

#include "sim/core/declared_numbers.h"
#include "sim/run/export/names.h"
#include "sim/run/export/value_text.h"
#include "sim/world/world.h"

namespace ordain {

ValueTree message_tree(const Payload& message, uint16_t group, const Names& names, JsonUse use);
ValueTree fact_tree(const Fact& fact, uint16_t group, const Names& names, JsonUse use);
ValueTree state_tree(const World& world, NodeId node);  // with JsonUse::short_text

// Returns "term=1 last_index=0", or "" for an event without a message.
std::string print_message(const TraceEvent& event, const Names& names, size_t limit, Digits digits,
                          JsonUse use = JsonUse::long_text);
// Returns "elected term=3 voters={n1 n3}".
std::string print_fact(const TraceEvent& event, const Names& names, Digits digits,
                       JsonUse use = JsonUse::long_text);

}  // namespace ordain
