// Correct examples, which an error shows before any list of keys or names.
#pragma once

#include <span>
#include <string>
#include <string_view>

#include "sim/scenario/value.h"

namespace ordain {

class AnyTable;

struct ScenarioExample {
  std::string_view topic;    // the name of a field table, or of a kind of value
  std::string_view cues;     // words that select it, if the input has one; empty: any input
  std::string_view pointer;  // a place in a scenario where it loads
  std::string_view text;
  std::string_view protocol = "raft";  // one with which it loads
};

std::span<const ScenarioExample> scenario_examples();

// Returns "for example: ..." with the topic's example that is closest to what the user has
// `written`, followed by `list`. Returns only `list` if the topic has no example.
std::string with_example(std::string_view topic, const Value& written,
                         const std::string& list = "");
// Does the same for an object. A table without an example gets one from its defaults.
std::string with_example(const AnyTable& table, const Value& written, const std::string& list = "");
// Returns the form of a comparison if a text such as ">=1" is `written`, and otherwise `list`.
std::string with_comparison(const Value& written, const std::string& list);

}  // namespace ordain
