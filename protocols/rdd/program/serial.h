// The program without a cluster: one task after another, without partitions. What a run gives has
// to be the same.
#pragma once

#include <vector>

#include "protocols/rdd/program/task.h"

namespace ordain::rdd {

// What is compared of a result.
struct Outline {
  uint64_t hash = 0;     // of the elements as they are
  uint64_t content = 0;  // in whatever order
  uint64_t elements = 0;
  uint64_t number = 0;  // if it is one
};
Outline outline_of(const Bytes& result);

struct Reference {
  std::vector<Outline> results;  // by action; of a save what it writes
  Bytes last;                    // the last result itself
  Counts accumulators;
  Findings findings{};
  std::vector<Bytes> elements{};  // by action: those that `results` outlines
};

// Everything that was counted, by name.
Counts accumulated(const Tallies& tallies);

// Requires a program whose datasets have one partition for each file at most. Throws TooMuchData.
Reference run_serially(const Program& program);

// Whether the result of this action may be what it is: with the same elements, in the same order
// where the program says so.
bool may_be(const Program& program, uint32_t action, const Outline& result, const Reference& right);

}  // namespace ordain::rdd
