#include "tools/cli/reports/crash_report.h"

#include "sim/explore/campaign/lost_run.h"
#include "tools/cli/reports/json_report.h"
#include "tools/cli/reports/result_line.h"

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
  const Palette palette = output.palette();
  const auto text = [&] {
    return result_line(ended, palette) + labelled(palette, "violated", property + ": " + reason) +
           labelled(palette, "hint", "To find the line, run this command in a debugger.");
  };
  const auto members = [&](JsonWriter& json) { ended.write_members(json); };
  return make_report(
      output, static_cast<int>(ended.status()),
      {text, [&] { return report_line(members); },
       [&] { return unwrapped_result(ended.status(), ended.summary + ": " + reason, palette); }});
}

std::string lost_run_rows(const api::RunOutcome& run, const Palette& palette) {
  const Violation* found = run.violation();
  if (found == nullptr) return "";
  return labelled(palette, "violated", found->property + ": " + found->reason) +
         labelled(palette, "hint",
                  "The run was in a worker process. For a debugger, add --debug NODE. For a "
                  "sanitizer's report, use `run` with this file.");
}

}  // namespace ordain::cli
