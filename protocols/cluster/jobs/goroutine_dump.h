// Reads the stacks that a Go test prints when it times out or deadlocks. Most are those of idle
// goroutines, so only a few of each kind are kept, and those that bear on the hang come first.
#pragma once

#include <array>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "sim/base/stack_frames.h"

namespace ordain::cluster {

class GoroutineDump {
 public:
  // Returns whether the line belongs to a stack of the dump.
  bool take(std::string_view line);
  // Requires that no further line follows.
  void finish();

  struct StuckTest {
    std::string name, line;  // the line is in the test's own function
  };
  const std::vector<StuckTest>& stuck_tests() const { return stuck_tests_; }
  std::string text() const;  // empty, or lines that each begin with a line break

 private:
  struct Goroutine {
    std::string header;
    StackFrames frames{};  // the last one may be that of its creator
    bool has_creator = false;
    uint64_t others = 0;  // with the same frames
  };
  // In the order of the report. A goroutine is "of a test" if a test's file has created it, or has
  // one of its frames.
  enum Kind : uint8_t { runs_test, awaits_lock, of_test, other, sleeps_in_test, sleeps, kinds };

  bool continue_goroutine(std::string_view line);
  void keep(Goroutine goroutine, Kind kind);

  bool has_begun_ = false;
  std::optional<Goroutine> current_;
  uint64_t count_ = 0;
  std::array<std::vector<Goroutine>, kinds> kept_;
  std::vector<StuckTest> stuck_tests_;
};

}  // namespace ordain::cluster
