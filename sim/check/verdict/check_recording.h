// Decides whether a verdict depends on how updates, responses or lock names were recorded.
#pragma once

#include "sim/check/verdict/check_alternative.h"

namespace ordain::check::verdict::readings {

// Makes a violation unknown if it rests on updates whose outcome or value was not recorded
// properly.
void doubt_updates(const CheckRequest& request, const Reading& reading, Judgement& out);

// A model that ignores a response has not checked the whole record. A counter's responses are
// checked as its value after the update, then as its value before.
void doubt_responses(const CheckRequest& request, Judgement& out);

// A lock ignores the values of its operations, but they may be the names of several locks.
void doubt_lock_names(CheckRequest request, Reading reading, Judgement& out);

}  // namespace ordain::check::verdict::readings
