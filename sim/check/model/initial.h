// Initial states: the values that fit a model, and the ones that a refuted history may have begun
// with. (bank.h estimates a bank's.)
#pragma once

#include <string>
#include <vector>

#include "sim/check/model/model.h"

namespace ordain::check {

// Throws InputError, at `place`, unless the value can be the initial state of the model.
void expect_initial_state(Model model, const Value& initial, const std::string& source,
                          const std::string& place);

// Returns whether the model's state is the value of a register, or of several.
bool is_made_of_registers(Model model);

struct InitialGuess {
  Value state;  // of every object, or a map from keys to states
  bool by_key = false;
};

// Returns the few initial states that the first observations of a history suggest, likeliest first.
// A register may have begun with any value that was observed before a write completed. A collection
// is empty and a counter is 0 unless an observation that precedes every update shows otherwise.
// `refuted` has the keys whose operations are not linearizable, and is empty for other properties.
std::vector<InitialGuess> guess_initial_states(const History& history, Model model,
                                               const std::vector<Value>& refuted);

// Returns History::initial as the isolation checkers need it: one state for all keys of the
// transactions or, where groups differ, a map from those keys to their states.
Value initial_state_of_transactions(const History& history);

}  // namespace ordain::check
