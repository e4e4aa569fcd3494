// The form of verdict that the orders weaker than linearizability share.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "sim/check/value.h"

namespace ordain::check::order {

enum class Holds : uint8_t { Yes, No, Unknown };

struct Finding {
  std::string name;
  std::vector<uint32_t> operations;  // indices into History::operations
  std::string words;
  Value element{};  // of a set, or the bound that a counter has crossed
};

struct Verdict {
  Holds holds = Holds::Yes;
  std::vector<Finding> findings;
  uint64_t steps = 0;
  std::vector<std::string> notes{};  // observations that do not change the verdict
};

}  // namespace ordain::check::order
