// Advice for a scenario's unknown keys. A reader only records them. The advice is then found by
// trial: it is an edit that removes the key's error and causes no other.
#pragma once

#include <string>
#include <vector>

#include "sim/scenario/request/request.h"

namespace ordain {
namespace detail {

struct UnknownKey {
  Key key;
  std::vector<std::string> known;  // the keys that its object may have
  std::string place{}, message{};  // of its problem

  // Reports the key, with the nearest spelling as a suggestion that has not been tried yet.
  void report(const At& object, std::string text, std::string allowed, Reading& reading);
  static std::vector<UnknownKey> all_of(const Reading& reading);
};

}  // namespace detail

struct ScenarioError : InputError {
  ScenarioError(std::string source, std::vector<Problem> problems, std::string lines = "")
      : InputError(std::move(source), std::move(problems)), guide(std::move(lines)) {}
  ScenarioError(std::string source, const Reading& reading)
      : InputError(std::move(source), reading.problems()),
        unknown_keys(detail::UnknownKey::all_of(reading)) {}

  std::vector<detail::UnknownKey> unknown_keys;
  std::string guide;  // whole lines with valid input, to print once with the problems
};

// Returns the guide of a ScenarioError, and "" for another error.
std::string guide_of(const InputError& error);

// Returns up to three of the known words that `word` may be a misspelling of, the nearest first.
std::vector<std::string> likely_spellings(const std::string& word, std::vector<std::string> known);

// Returns the messages of the errors with which resolve_request() refuses the tree, sorted.
std::vector<std::string> load_errors(const Value& tree, const Registry& registry,
                                     const ScenarioRequest& request, InputSource* files = nullptr);

// Calls resolve_request() for a tree that a user wrote, and verifies the advice in its error.
Scenario resolve_with_advice(const Value& tree, const std::string& source, const Registry& registry,
                             const ScenarioRequest& request, InputSource* files = nullptr,
                             std::vector<Problem>* warnings = nullptr);

}  // namespace ordain
