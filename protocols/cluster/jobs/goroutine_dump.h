// Reads the stacks that a Go test prints when it times out or deadlocks. Most are those of idle
// goroutines, so only the tests' own and those that wait for a lock are kept.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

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
  struct Frame {
    std::string function, line;
  };
  struct Goroutine {
    std::string header;
    std::vector<Frame> frames{};  // without those of Go's runtime, and the middle of a deep stack
    uint64_t others = 0;          // with the same frames
  };

  bool continue_goroutine(std::string_view line);
  void keep(Goroutine goroutine, std::vector<Goroutine>& among);

  bool has_begun_ = false;
  std::optional<Goroutine> current_;
  bool skips_frame_ = false;
  uint64_t count_ = 0, omitted_ = 0;
  std::vector<Goroutine> of_tests_, lock_waiters_;
  std::vector<Goroutine> first_others_;  // shown only if there are none of those
  std::vector<StuckTest> stuck_tests_;
};

}  // namespace ordain::cluster
