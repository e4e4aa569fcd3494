// The end of a program's standard error, from which its crash is described.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "sim/core/node_error.h"

namespace ordain::hosting {

inline constexpr std::string_view kFactPrefix = "ordain-fact ";  // the tail omits such lines

class StderrTail {
 public:
  // Without `reads_logged_errors`, only a runtime's uncaught error identifies a crash.
  explicit StderrTail(const char* name = "standard error", bool reads_logged_errors = true)
      : name_(name), reads_logged_errors_(reads_logged_errors) {}

  // Takes the text of one step, and returns the lines that it completes.
  std::vector<std::string> take(const std::string& text, bool last);
  // Gives the time of the next steps. An error then counts even if it shortly precedes the last
  // step, because a program may sync its files or be preempted before it exits.
  void set_time(int64_t now);
  const std::vector<std::string>& lines() const { return lines_; }
  const std::string& unfinished_line() const { return partial_; }
  std::string text() const;  // the lines under a heading
  // Returns the violation of `no_crash`. `what` is a clause: "n0 exited with status 1".
  NodeError crash(const std::string& what, const std::string& signature) const;

 private:
  // How well a line explains a crash, from the worst to the best.
  enum class Clue : uint8_t { none, plain, logged_error, logged_fatal, uncaught_error };
  Clue clue_in(const std::string& line) const;

  const char* name_;
  bool reads_logged_errors_;
  std::string partial_;
  std::vector<std::string> lines_;  // the last few, shortened
  std::string error_line_;          // the last of the recent lines with the best clue
  std::string error_signature_;
  Clue clue_ = Clue::none;
  std::optional<int64_t> now_;
  int64_t error_time_ = 0;
};

// Appends `text` to `partial`, and removes and returns the complete lines.
std::vector<std::string> complete_lines(std::string& partial, const std::string& text);

}  // namespace ordain::hosting
