// Decides whether a verdict depends on an initial state that the history does not give.
#pragma once

#include "sim/check/verdict/check_alternative.h"
#include "sim/check/verdict/unwritten_value.h"

namespace ordain::check::verdict::readings {

// Returns whether the history holds with an initial state that its first observations suggest.
bool holds_from_other_state(const CheckRequest& request, const Judgement& refuted,
                            const History& history, const std::optional<check::Value>& unwritten,
                            Choice& choice);

// A level is violated only if the suggested initial state violates it too. The anomalies that
// remain with that state are reported first.
void doubt_levels(const CheckRequest& request, Judgement& out);

// A bank's opening balances are known if they are given, or if a read precedes every transfer.
// Otherwise only a violation that no opening balances avoid is a verdict.
void doubt_opening_balances(const CheckRequest& request, Judgement& out);

// Elements that no operation adds are a violation, but the collection may have begun with them.
void note_unadded_elements(const CheckRequest& request, Judgement& out);

}  // namespace ordain::check::verdict::readings
