// Tells from a command's output whether it has run any test. It knows the same frameworks as
// TestOutput.
#pragma once

#include <string>
#include <string_view>

namespace ordain::cluster {

class TestCount {
 public:
  // Requires a line without colours.
  void take(std::string_view line);

  // Returns the last line that reports a lack of tests or a skipped one, or "" if there is none or
  // any test has run.
  std::string lack_of_tests() const {
    return has_run_ || has_tap_result_ || go_passes_ > 0 ? "" : lack_;
  }

 private:
  void note(bool has_run, std::string_view line);
  void read_go(std::string_view line);
  void read_pytest(std::string_view line);
  void read_unittest(std::string_view line);
  void read_tap(std::string_view line);

  bool has_run_ = false;
  bool has_tap_result_ = false;  // the summary of Node.js may overrule it
  std::string lack_;
  int go_passes_ = 0;  // the packages that passed, less those without a test
  // Of the current package: a line has reported a skipped test, and its binary has ended.
  bool is_go_package_judged_ = false, has_go_result_ = false;
  std::string unittest_total_;  // "Ran 2 tests", until the result follows
  bool has_unittest_pass_ = false;
};

}  // namespace ordain::cluster
