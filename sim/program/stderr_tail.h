// The end of a program's standard error, from which its crash is described.
#pragma once

#include <cstdint>
#include <deque>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "sim/core/node_error.h"

namespace ordain::hosting {

inline constexpr std::string_view kFactPrefix = "ordain-fact ";  // the tail omits such lines

class StderrTail {
 public:
  explicit StderrTail(const char* name = "standard error") : name_(name) {}

  // Takes the text of one step, and returns the lines that it completes.
  std::vector<std::string> take(const std::string& text, bool last);
  // Gives the time of the next steps. An error then counts even if it shortly precedes the last
  // step, because a program may sync its files or be preempted before it exits.
  void set_time(int64_t now);
  const std::vector<std::string>& lines() const { return lines_; }
  const std::string& unfinished_line() const { return partial_; }
  std::string text() const;  // the lines under a heading
  // Returns the violation of `no_crash`. `what` is a clause: "n0 exited with status 1".
  // A program that did not choose its end, as with SIGSEGV, has not explained it in ordinary lines.
  NodeError crash(const std::string& what, const std::string& signature,
                  bool is_deliberate = true) const;

 private:
  const char* name_;
  std::string partial_;
  std::vector<std::string> lines_;  // the last few, shortened
  std::string error_line_;          // the last line that names an uncaught error
  // With their times. Without `error_line_`, the last of the most severe ones identifies a crash.
  std::deque<std::pair<int64_t, std::string>> recent_;
  bool follows_error_ = false;  // the last line was an uncaught error
  std::optional<int64_t> now_;
  int64_t error_time_ = 0;
};

// Recognises the line with which common runtimes name an uncaught error. Stack frames are indented.
bool names_an_error(const std::string& line);
// Rust and C++ print an uncaught error's message on a second line.
bool continues_error(const std::string& error, const std::string& line);

// Appends `text` to `partial`, and removes and returns the complete lines.
std::vector<std::string> complete_lines(std::string& partial, const std::string& text);

}  // namespace ordain::hosting
