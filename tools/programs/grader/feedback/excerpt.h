// Formats the most relevant steps of a counterexample as the lines of a test's feedback.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "sim/explore/counterexample/numbered_steps.h"

namespace ordain::grader {

struct ExcerptLine {
  uint64_t event = 0;
  std::string text;     // "  1.204s  n1 crashes"
  bool is_key = false;  // it says what one of the most relevant steps means, and is never omitted
  uint64_t step = 0;    // its number, if it has one
  bool is_evidence = false;  // it gets a second line if it needs one
};

// Returns at most `most` lines, the most relevant first. `key_facts` has the names of the facts
// that witness the violation.
std::vector<ExcerptLine> excerpt_of(const NumberedSteps& steps,
                                    const std::vector<std::string>& key_facts, size_t most);

}  // namespace ordain::grader
