#include "protocols/cluster/jobs/lone_command.h"

#include "sim/base/text.h"
#include "sim/base/text_encoding.h"
#include "sim/program/stderr_tail.h"

namespace ordain::cluster {

void CommandOutput::take(const std::string& line) {
  constexpr size_t kQuotedLines = 25, kQuotedLineBytes = 300;
  if (line.empty()) return;
  if (lines_.size() == kQuotedLines) lines_.pop_front();
  lines_.push_back(shortened(without_colours(line), kQuotedLineBytes));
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

std::string CommandOutput::text() const {
  const uint64_t omitted = count_ - lines_.size();
  std::string out;
  if (busy_time_.ns > 0)
    out = " It stayed busy, so Ordain slowed it down by " + format_seconds(busy_time_.ns) + ".";
  if (lines_.empty()) return out + "\nIt printed nothing.";
  out += omitted == 0 ? "\nIts output:" : "\nIts output ends with:";
  if (!last_error_.empty() && last_error_number_ <= omitted)
    out += "\n  " + last_error_ + "\n  ...";
  for (const std::string& line : lines_) out += "\n  " + line;
  return out;
}

NodeError CommandOutput::failed_exit(const ProgramOutput& end, Duration runtime) const {
  std::string reason = "the command " + end.why_ended + " after " + format_seconds(runtime.ns) +
                       " of virtual time." + text();
  if (!end.gaps.empty())
    reason += "\nThe cause may be that Ordain refused " + join(end.gaps, ", ") + ".";
  return {kExitsWith0, reason, end.why_ended};
}

NodeError CommandOutput::overdue(Duration limit) const {
  return {kExitsWith0,
          "the command had not exited after " + format_duration(limit) +
              " of virtual time. If it is only slow, raise --time-limit." + text(),
          "hang"};
}

}  // namespace ordain::cluster
