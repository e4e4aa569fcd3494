#include "protocols/cluster/jobs/lone_command.h"

#include <algorithm>

#include "sim/base/text.h"
#include "sim/base/text_encoding.h"
#include "sim/program/stderr_tail.h"

namespace ordain::cluster {
namespace {

std::string had_not_exited(Duration limit) {
  return "the command had not exited after " + format_duration(limit) + " of virtual time";
}

std::string signature_of_command(const std::vector<FailingTest>& tests, const std::string& end) {
  return tests.empty() ? end : signature_of_tests(tests);
}

std::string switch_lines(const RecentSwitches& switches) {
  if (switches.count == 0) return "";
  std::string out = "\nOrdain switched away from a thread " +
                    (switches.count == 1 ? "once" : std::to_string(switches.count) + " times") +
                    (switches.count > switches.last.size() ? ", at the end from:" : ":");
  for (auto next = switches.last.begin(); next != switches.last.end();) {
    const ThreadSwitch& one = *next;
    const auto differs = [&](const ThreadSwitch& other) {
      return other.thread != one.thread || other.place != one.place;
    };
    const auto end = std::find_if(next, switches.last.end(), differs);
    out += "\n  thread " + std::to_string(one.thread) + " " + one.place;
    if (end - next > 1) out += ", " + std::to_string(end - next) + " times";
    next = end;
  }
  return out;
}

}  // namespace

void CommandOutput::take(const std::string& line, EngineRules rules) {
  constexpr size_t kQuotedLines = 25, kQuotedLineBytes = 300, kReadLineBytes = 1000;
  if (line.empty()) return;
  const std::string plain = shortened(without_colours(line), kReadLineBytes);
  if (goroutines_.take(plain)) return;
  tests_.take(plain, rules);
  test_count_.take(plain);
  if (lines_.size() == kQuotedLines) lines_.pop_front();
  lines_.push_back(shortened(plain, kQuotedLineBytes));
  ++count_;
  if (!hosting::names_an_error(line)) return;
  last_error_ = lines_.back();
  last_error_number_ = count_;
}

bool CommandOutput::add_busy_time(Duration time) {
  const bool is_first = busy_time_.ns == 0;
  busy_time_ = busy_time_ + time;
  return is_first;
}

// A lone command gets no input, so only its own timers and syncs can wake it.
void CommandOutput::take_step(const ProgramOutput& step, Duration runtime) {
  const bool is_blocked = step.wake_at == ProgramOutput::kNever && !step.is_busy;
  blocked_since_ = is_blocked ? std::optional(blocked_since_.value_or(runtime)) : std::nullopt;
  const RecentSwitches& more = step.switches;
  std::vector<ThreadSwitch>& last = switches_.last;
  switches_.count += more.count;
  last.insert(last.end(), more.last.begin(), more.last.end());
  if (last.size() > RecentSwitches::kMost)
    last.erase(last.begin(), last.end() - RecentSwitches::kMost);
}

std::vector<FailingTest> CommandOutput::finish() {
  goroutines_.finish();
  for (const auto& [name, line] : goroutines_.stuck_tests())
    tests_.add(name + " (stuck)", line, "");
  return tests_.failing_tests();
}

std::string CommandOutput::text(std::vector<FailingTest> tests) const {
  const uint64_t omitted = count_ - lines_.size();
  std::string out;
  if (busy_time_.ns > 0)
    out = " It stayed busy, so Ordain slowed it down by " + format_seconds(busy_time_.ns) + ".";
  if (lines_.empty()) return out + "\nIt printed nothing." + switch_lines(switches_);
  for (FailingTest& test : tests) {
    if (omitted == 0) test.message.clear();  // the output has it
  }
  out += failing_test_lines(tests);
  out += omitted == 0 ? "\nIts output:" : "\nIts output ends with:";
  if (!last_error_.empty() && last_error_number_ <= omitted)
    out += "\n  " + last_error_ + "\n  ...";
  for (const std::string& line : lines_) out += "\n  " + line;
  return out + goroutines_.text() + switch_lines(switches_);
}

NodeError CommandOutput::failed_exit(const ProgramOutput& end, Duration runtime) {
  std::vector<FailingTest> tests = finish();
  if (!tests.empty() && end.end != ProgramEnd::exited) {
    tests.push_back({"(the command " + end.why_ended + ")", ""});
  } else if (!tests.empty() && tests_.lacks_closing_line()) {
    tests.push_back({"(the command " + end.why_ended + " without the tests' closing line)", ""});
  }
  std::string reason = "the command " + end.why_ended + " after " + format_seconds(runtime.ns) +
                       " of virtual time." + text(tests);
  if (!end.gaps.empty())
    reason += "\nThe cause may be that Ordain refused " + join(end.gaps, ", ") + ".";
  return {kExitsWith0, reason, signature_of_command(tests, end.why_ended)};
}

NodeError CommandOutput::overdue(Duration limit) {
  std::vector<FailingTest> tests = finish();
  if (!tests.empty()) tests.push_back({"(the command did not exit)", ""});
  const std::string cause = blocked_since_ ? ". It is in a deadlock: since " +
                                                 format_seconds(blocked_since_->ns) +
                                                 ", every thread has waited without a timeout."
                                           : ". If it is only slow, raise --time-limit.";
  return {kExitsWith0, had_not_exited(limit) + cause + text(tests),
          signature_of_command(tests, "hang")};
}

NodeUndecided CommandOutput::overdue_before_go(Duration limit) {
  return NodeUndecided(had_not_exited(limit) +
                       ", and Go's own timeout had not expired. For Go to decide, give it a "
                       "shorter -timeout or fewer packages. To fail the run here, set a shorter "
                       "--time-limit." +
                       text(finish()));
}

}  // namespace ordain::cluster
