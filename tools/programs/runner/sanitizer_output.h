// Reads the reports in the text that the sanitizers of one process print.
#pragma once

#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "sim/core/program.h"

namespace ordain::runner {

class SanitizerOutput {
 public:
  SanitizerOutput() = default;
  // Takes the variables of the process, each of which ends with a zero byte.
  explicit SanitizerOutput(std::string environment) : environment_(std::move(environment)) {}
  SanitizerOutput for_child() const { return SanitizerOutput(environment_); }

  // Returns a variable, with its zero byte, that must precede the others for UBSan to print stacks.
  // Returns "" if the user has decided that.
  std::string variable_for_stacks() const;
  // Returns whether the variables turn the leak checker on or off, if they mention it.
  std::optional<bool> leak_check() const;
  // Returns a variable that turns off the leak checker, or "" if the user has done that.
  std::string variable_against_leak_check() const;

  // Returns the reports that this write completes.
  std::vector<SanitizerReport> take(int descriptor, const std::string& text);
  bool is_in_report() const { return !lines_.empty(); }
  // Ends the report with the lines that it has so far. Requires is_in_report().
  SanitizerReport finish_report();

 private:
  struct Heading {
    std::string tool, kind;
    const char* variable = "";  // with the tool's options
    bool is_fatal = false;
  };

  static std::optional<Heading> parse_heading(const std::string& line);
  bool ends_report(const std::string& line) const;
  std::string options_in(const std::string& variable) const;
  std::optional<bool> flag(const std::string& variable, std::string_view name) const;

  std::string environment_;
  int descriptor_ = -1;  // of the last write
  std::string unfinished_line_;
  Heading heading_;
  std::vector<std::string> lines_;  // of the report, from its heading on
};

}  // namespace ordain::runner
