// Finds the failing tests, and the source line of each, in the output of Go, pytest, unittest,
// GoogleTest, Rust, TAP and Node.js. They only tell failures apart, and never decide a verdict.
//
// A name omits the subtests and parameters, which may be many or random.
#pragma once

#include <cstdint>
#include <map>
#include <string>
#include <string_view>
#include <vector>

#include "sim/base/rule_versions.h"
#include "sim/scenario/lone_command.h"

namespace ordain::cluster {

class TestOutput {
 public:
  // Requires a line that is not empty, and has no colours.
  void take(std::string_view line, EngineRules rules);
  void add(std::string_view test, std::string line, std::string message);

  // Returns them sorted, because parallel tests end in any order.
  std::vector<FailingTest> failing_tests() const;
  // Returns whether a test has failed, and the runner has not reached its end. The other runners
  // name their failing tests only there.
  bool lacks_closing_line() const;

 private:
  struct Failure {
    std::string test{}, line{}, message{};
  };
  // The kind of report to which the next lines belong.
  enum class Section : uint8_t { none, go, go_panic, pytest, unittest, rust, rust_list, tap, node };

  void begin(Section section, std::string_view test);
  Failure* note_of(std::string_view test);  // returns null if there are too many
  void read_go(std::string_view line);
  void read_go_panic(std::string_view line);
  void read_pytest(std::string_view line);
  void read_unittest(std::string_view line);
  void read_googletest(std::string_view line);
  void read_rust(std::string_view line);
  void read_tap(std::string_view line);
  void read_node(std::string_view line);

  std::vector<Failure> failures_;
  Section section_ = Section::none;  // it describes the last of `failures_`
  std::string previous_line_;
  bool misses_tests_ = false;  // quirk::some_failing_tests_missed
  // Go, GoogleTest and Rust may print a test's line before they say whether it has failed.
  std::map<std::string, Failure, std::less<>> notes_;
  std::string running_;        // the test that is printing
  std::string needs_message_;  // the key of the note whose message is the next line
  std::string go_panic_;
  bool is_in_googletest_ = false;                                 // `running_` has not ended
  std::string pytest_part_;                                       // its title
  bool has_pytest_failures_ = false, has_pytest_errors_ = false;  // under the tests' names
  std::vector<std::string> rust_list_;
  bool awaits_closing_line_ = false;  // of Go or GoogleTest
  bool has_tap_failure_ = false;
  uint64_t tap_results_ = 0, tap_plans_ = 0;  // those of subtests too
};

}  // namespace ordain::cluster
