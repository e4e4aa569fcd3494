// The outcomes of a story's entries that are not violations.
#pragma once

#include <cstdint>
#include <string>

namespace ordain {

struct StoryAccount;

// A run has at most one note of each kind for an entry.
struct StoryNote {
  enum class Kind : uint8_t {
    held,           // its expectation
    excused,        // its expectation was not met, but does not judge this run
    missed,         // it did not happen as written, or could not be checked
    ignored_event,  // a `never` held only because an earlier match does not count
  };

  uint32_t entry = 0;
  Kind kind = Kind::held;
  std::string text{};  // the reason, which begins with the entry's label; empty if it held
};

}  // namespace ordain
