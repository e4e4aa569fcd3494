// How far long work is, on stderr: a line that moves on a terminal, a plain line now and then
// elsewhere, nothing when it is quick.
#pragma once

#include <ordain/control.h>

#include <chrono>
#include <cstdint>
#include <optional>
#include <string>

namespace ordain::cli {

class Progress {
 public:
  Progress(bool quiet, uint64_t total, std::string noun);  // total 0: nobody knows

  void advance(uint64_t done, const std::string& note);
  void finish();  // takes the moving line away

 private:
  std::string line(uint64_t done, const std::string& note) const;

  using Clock = std::chrono::steady_clock;
  bool quiet_;
  bool moving_;
  uint64_t total_;
  std::string noun_;
  Clock::duration pace_;
  Clock::time_point start_;
  Clock::time_point next_;
  bool shown_ = false;
};

class Stopwatch {
 public:
  int64_t ms() const {
    const auto spent = std::chrono::steady_clock::now() - start_;
    return std::chrono::duration_cast<std::chrono::milliseconds>(spent).count();
  }

 private:
  std::chrono::steady_clock::time_point start_ = std::chrono::steady_clock::now();
};

// Connects a call of the library to the terminal: shows its progress, and stops it on Ctrl-C.
class ProgressDisplay {
 public:
  ProgressDisplay(bool quiet, Warn warn) : quiet_(quiet), warn_(std::move(warn)) {}
  ~ProgressDisplay() { finish(); }
  ProgressDisplay(const ProgressDisplay&) = delete;
  ProgressDisplay& operator=(const ProgressDisplay&) = delete;

  api::Control control();
  void note(const std::string& lines);  // prints them above the moving line
  void finish();

 private:
  bool quiet_;
  Warn warn_;
  std::string unit_;
  std::optional<Progress> progress_;
  api::Progress latest_;  // repeated while a program runs
};

}  // namespace ordain::cli
