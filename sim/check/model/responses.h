// The responses of updates. A model checks what reads return. An update's completion usually
// repeats its argument or acknowledges it; if it holds anything else, a verdict that ignores it is
// a guess.
#pragma once

#include <cstdint>
#include <optional>

#include "sim/check/model/model.h"

namespace ordain::check {

// What the value in the completion of a counter's update is: nothing to check, the counter's value
// after the update, or its value before.
enum class Responses : uint8_t { Recognised, Ignored, After, Before };

bool needs_argument(Verb verb);
bool returns_value(Verb verb);

// Returns whether a result says only that the operation took effect: nil, true, :ok and the like.
bool is_acknowledgement(const Value& result);

// Returns the index of the first operation with a response that the model does not check.
std::optional<uint32_t> first_ignored_response(const History& history, Model model);

// Turns the counter updates that returned an integer into add-and-get (After) or get-and-add
// (Before), whose responses are checked.
void check_counter_responses(History& history, Responses responses);

// Marks as failed the updates that returned false although the model does not check their response.
// Returns whether there were any.
bool fail_refused_updates(History& history, Model model);

// Returns the index of an indeterminate update whose argument is missing, in a history that records
// arguments only at completion. Such an update may have written anything.
std::optional<uint32_t> update_of_unknown_value(const History& history);

}  // namespace ordain::check
