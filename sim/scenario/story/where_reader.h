// Reads the "where" of a fact or message.
#pragma once

#include "sim/fault/field_conditions.h"
#include "sim/scenario/story/matcher_reader.h"

namespace ordain {

// Returns a matcher with one part for each key, unless there are errors.
Matcher read_fact_fields(const At& where, const FactType& type, const PatternRules& rules,
                         Reading& reading);
// The conditions must suit one of the types. Without types, they are not checked.
Matcher read_message_fields(const At& where, const std::vector<MatchedPlace>& types,
                            PatternRules rules, Reading& reading);

std::shared_ptr<const FieldConditions> conditions_of(Matcher matcher);

// Refuses the nodes if the protocol's declarations let none of them report the fact.
void check_reporters(const At& at, const FactType* type, const std::vector<NodeId>& nodes,
                     const PatternRules& rules, Reading& reading);

}  // namespace ordain
