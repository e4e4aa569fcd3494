// The violation of a history as one sentence. It has two parts, so that a headline can name the
// server and its faults between them.
#pragma once

#include <cstdint>
#include <optional>
#include <string>

#include "sim/base/time.h"

namespace ordain {

struct Claim {
  std::string observation{};    // "c3 read k1 = 211"; empty: there is no claim
  std::string contradiction{};  // " after the write of 220 had completed", or ", which ..."
  std::optional<Time> since{};  // the acknowledgement of the last update that the observation lacks
  uint64_t lost = 0;            // acknowledged elements
  std::string server{};         // that answered the operation, if it is known

  std::string text() const { return observation + contradiction; }
};

}  // namespace ordain
