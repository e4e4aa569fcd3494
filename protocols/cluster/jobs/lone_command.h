// Judges a lone command, which is a job without other nodes or a declared result. It passes if it
// exits with 0, so it needs no runs without faults to compare with.
#pragma once

#include <cstdint>
#include <deque>
#include <optional>
#include <string>
#include <string_view>

#include "protocols/cluster/jobs/goroutine_dump.h"
#include "protocols/cluster/jobs/test_count.h"
#include "protocols/cluster/jobs/test_output.h"
#include "sim/base/rule_versions.h"
#include "sim/base/time.h"
#include "sim/core/fact.h"
#include "sim/core/node_error.h"
#include "sim/core/node_undecided.h"
#include "sim/core/program.h"

namespace ordain::cluster {

inline constexpr const char* kExitsWith0 = "exits_with_0";

// The cost of busy work is a guess, so a command that fails after a charge is rerun with more free
// work. The first is the rerun's ProgramStart::variant, and the second a probe and a signature.
inline constexpr std::string_view kMoreFreeWorkVariant = "more free work";
inline constexpr const char* kChargedForWork = "charged_for_busy_work";

// The command's first charge.
struct CommandStaysBusy {
  static constexpr FactMeaning kMeaning{.sentence = "stays busy"};
};
BOOST_DESCRIBE_STRUCT(CommandStaysBusy, (), ())

// Tells the command's node, before it starts the command, that this run is the rerun.
struct AllowMoreFreeWork {};
BOOST_DESCRIBE_STRUCT(AllowMoreFreeWork, (), ())

// The parts of the command's output from which its failure is described.
class CommandOutput {
 public:
  void take(const std::string& line, EngineRules rules = {});
  // Returns whether it is the first charge.
  bool add_busy_time(Duration time);
  // Notes the step's switches, and whether any thread can run again.
  void take_step(const ProgramOutput& step, Duration runtime);
  bool is_deadlocked() const { return blocked_since_.has_value(); }
  std::string lack_of_tests() const { return test_count_.lack_of_tests(); }

  // Each of these ends the output. The first two return the violation of kExitsWith0.
  NodeError failed_exit(const ProgramOutput& end, Duration runtime);
  NodeError overdue(Duration limit);
  NodeUndecided overdue_before_go(Duration limit);

 private:
  std::vector<FailingTest> finish();
  std::string text(std::vector<FailingTest> tests) const;

  TestOutput tests_;
  TestCount test_count_;
  GoroutineDump goroutines_;
  std::deque<std::string> lines_;
  uint64_t count_ = 0;
  // A stack trace of many threads pushes the error that it explains out of `lines_`.
  std::string last_error_;
  uint64_t last_error_number_ = 0;  // of its line, from 1
  Duration busy_time_{};
  RecentSwitches switches_;
  std::optional<Duration> blocked_since_;
};

}  // namespace ordain::cluster
