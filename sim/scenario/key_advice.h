// Errors for a scenario's unknown keys.
#pragma once

#include <string>
#include <vector>

#include "sim/scenario/reading.h"

namespace ordain {

// Reports a key of `object`, with the nearest of the `known` keys that the object lacks. Returns
// whether the error has `allowed`, which is left out if it would bury that suggestion.
bool refuse_key(const At& object, const Key& key, std::vector<std::string> known,
                std::string message, std::string allowed, Reading& reading);

struct ScenarioError : InputError {
  ScenarioError(std::string source, std::vector<Problem> problems, std::string lines = "")
      : InputError(std::move(source), std::move(problems)), guide(std::move(lines)) {}

  std::string guide;  // whole lines with valid input, to print once with the problems
};

// Returns the guide of a ScenarioError, and "" for another error.
std::string guide_of(const InputError& error);

}  // namespace ordain
