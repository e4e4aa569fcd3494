#include "tools/cli/debug_handler.h"

#include "sim/base/error.h"
#include "sim/base/text.h"
#include "tools/api/handler_moment.h"
#include "tools/cli/paragraph.h"
#include "tools/files/debugger_job.h"
#include "tools/process/search_path.h"

namespace ordain::cli {
namespace {

// gdb matches a bare name in every class, so this also finds a handler that is inherited. If the
// handler is absent or has no symbol, the last breakpoint keeps gdb out of a later call.
std::string gdb_arguments(pid_t process, const api::HandlerMoment& moment) {
  std::string out = " -q -iex 'set print thread-events off' -iex 'set pagination off' -p " +
                    std::to_string(process) + " -ex 'handle SIGSTOP nostop noprint nopass'";
  for (const std::string& function : moment.functions)
    out += " -ex 'with breakpoint pending off -- tbreak -function " + function + "'";
  const auto end = reinterpret_cast<uintptr_t>(&api::handler_has_returned);
  return out + " -ex 'tbreak *" + std::to_string(end) + "' -ex continue";
}

std::string handler_lines(const std::string& node, const api::HandlerMoment& moment,
                          const Palette& palette) {
  return (moment.failure.empty() ? "" : labelled(palette, "failure", moment.failure)) +
         labelled(palette, "stopped",
                  node + " at event " + std::to_string(moment.event) + ", " +
                      format_seconds(moment.time.ns) + ", before " + moment.handler) +
         labelled(palette, "events", "choose one with --at; --verbose without --debug lists all") +
         labelled(palette, "hint",
                  "`print *this` needs a build with -g, and at best without optimisation") +
         "\n";
}

}  // namespace

void debug_handler(const Job& job, const PreparedRun& prepared, const DebugOptions& options) {
  if (options.command.empty() && !find_in_path("gdb").is_absolute()) {
    throw InputError("--debug", {"", "gdb is not installed", "",
                                 "run `apt install gdb`, or name another with --debugger"});
  }
  const std::string typed = options.command.empty() ? "gdb" : options.command;
  require_typed_debugger(typed);
  const api::HandlerMoment moment = api::find_handler(prepared, options.node, options.event);
  job.printer.print({0, handler_lines(options.node, moment, job.palette)});
  const api::StoppedRun run(prepared, moment);
  const auto start_of = [&](const std::filesystem::path& program) {
    return program.filename() == "gdb"
               ? "exec " + program.string() + gdb_arguments(run.id(), moment)
               : "";
  };
  require_debugger_success(
      run_in_foreground(debugger_command(typed, run.id(), run.id(), start_of)));
}

}  // namespace ordain::cli
