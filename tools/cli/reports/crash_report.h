// The report of a command whose process has died outside a handler.
#pragma once

#include <ordain/run.h>

#include <string>

#include "sim/platform/supervisor.h"
#include "tools/cli/printer.h"

namespace ordain::cli {

// Returns "an invariant crashed with SIGSEGV".
std::string crash_reason(const platform::Death& death);
// Returns whether none of the user's code can be the cause.
inline bool is_own_crash(const platform::Death& death) {
  return death.user_code.empty() && !death.handlers.has_handlers;
}
Report crash_report(const OutputOptions& output, const platform::Death& death);

// Returns the rows for a replayed run that has ended its worker.
Blocks lost_run_rows(const api::RunOutcome& run);

}  // namespace ordain::cli
