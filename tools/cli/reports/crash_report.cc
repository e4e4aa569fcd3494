#include "tools/cli/reports/crash_report.h"

#include "sim/explore/campaign/lost_run.h"
#include "tools/cli/reports/json_report.h"

namespace ordain::cli {

std::string crash_reason(const platform::Death& death) {
  const platform::HandlerRecord& last = death.handlers;
  if (!death.user_code.empty()) return death.user_code + " " + death.cause;
  const std::string advice(death.has_hung ? platform::kHangAdvice : "");
  if (last.is_running)
    return last.node.str() + " " + death.cause + " in " + last.handler.str() + advice;
  if (death.has_hung) return "a handler " + death.cause + advice;
  return "the process " + death.cause + " outside a handler" +
         (last.handler.empty()
              ? ""
              : "; the last was " + last.handler.str() + " of " + last.node.str()) +
         ". Look for corrupted memory with -fsanitize=address; if there is none, this is a bug in "
         "Ordain";
}

Report crash_report(const OutputOptions& output, const platform::Death& death) {
  Report out{is_own_crash(death) ? 3 : 1};
  if (is_own_crash(death)) {
    out.add_error("internal error: Ordain " + death.cause + ", before any handler ran");
    return out;
  }
  const std::string reason = crash_reason(death);
  if (death.has_reported) {
    out.add_error("not all files are written, because " + reason);
    return out;
  }
  const std::string property(death.has_hung ? kNoHang : kNoCrash);
  Conclusion ended{property + " is violated"};
  ended.add({VerdictRule::properties, reason, 1, 0, property});
  const Blocks rows = row("violated", "{}: {}", property, reason) +
                      row("hint", "To find the line, run this command in a debugger.");
  return make_report(output, {ended, rows, ended.summary + ": " + reason}, {});
}

Blocks lost_run_rows(const api::RunOutcome& run) {
  const Violation* found = run.violation();
  if (found == nullptr) return {};
  return row("violated", found->property + ": " + found->reason) +
         row("hint",
             "The run was in a worker process. For a debugger, add --debug NODE. For a "
             "sanitizer's report, use `run` with this file.");
}

}  // namespace ordain::cli
