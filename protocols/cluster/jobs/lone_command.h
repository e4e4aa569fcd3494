// Judges a lone command, which is a job without other nodes or a declared result. It passes if it
// exits with 0, so it needs no runs without faults to compare with.
#pragma once

#include <cstdint>
#include <deque>
#include <string>
#include <string_view>

#include "sim/base/time.h"
#include "sim/core/fact.h"
#include "sim/core/node_error.h"
#include "sim/core/program.h"

namespace ordain::cluster {

inline constexpr const char* kExitsWith0 = "exits_with_0";

// The cost of busy work is a guess, so a failure that follows a charge counts only if a rerun does
// not pass either. In that rerun, about a native second of handovers between threads is free.
inline constexpr uint64_t kFreeWorkFactorOfRerun = 20;
inline constexpr std::string_view kMoreFreeWorkVariant = "more free work";   // for ProgramStart
inline constexpr const char* kPassedInRerun = "passed_with_more_free_work";  // a probe

// The cluster file that a report recommends instead.
inline constexpr std::string_view kFileWithMoreFreeWork =
    R"({"procfile": "Procfile", "limits": {"busy_seconds": 600}})";

// The command's first charge. A rerun does not report it.
struct CommandStaysBusy {
  static constexpr FactMeaning kMeaning{.sentence = "stays busy"};
};
BOOST_DESCRIBE_STRUCT(CommandStaysBusy, (), ())

// Tells the command's node, before it starts the command, that this run is the rerun.
struct AllowMoreFreeWork {};
BOOST_DESCRIBE_STRUCT(AllowMoreFreeWork, (), ())

// The end of the command's output, from which its failure is described.
class CommandOutput {
 public:
  void take(const std::string& line);
  // Returns whether it is the first charge.
  bool add_busy_time(Duration time);

  // Both return the violation of kExitsWith0.
  NodeError failed_exit(const ProgramOutput& end, Duration runtime) const;
  NodeError overdue(Duration limit) const;

 private:
  std::string text() const;

  std::deque<std::string> lines_;
  uint64_t count_ = 0;
  // A stack trace of many threads pushes the error that it explains out of `lines_`.
  std::string last_error_;
  uint64_t last_error_number_ = 0;  // of its line, from 1
  Duration busy_time_{};
};

}  // namespace ordain::cluster
