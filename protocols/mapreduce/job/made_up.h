// A text that is made up, where a scenario names no input: lines of words, a few of them frequent.
// The same numbers always give the same text.
#pragma once

#include <cstdint>
#include <vector>

#include "protocols/mapreduce/job/plan.h"

namespace ordain::mapreduce {

struct MadeUp {
  uint32_t lines = 200;
  uint32_t words = 50;  // different ones
  uint32_t files = 2;   // each an input of its own
  bool operator==(const MadeUp&) const = default;

  // Whether the text, and what a job makes of it, may stay in memory for later runs. A line has
  // about 15 bytes.
  bool is_short() const { return lines <= 20'000; }
};

std::vector<InputFile> make_up(const MadeUp& wanted);

}  // namespace ordain::mapreduce
