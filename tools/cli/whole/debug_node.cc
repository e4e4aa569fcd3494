#include "tools/cli/whole/debug_node.h"

#include "sim/base/text.h"
#include "tools/cli/paragraph.h"
#include "tools/files/debugger_job.h"
#include "tools/files/typed_command.h"
#include "tools/programs/clusters/binding.h"
#include "tools/programs/debuggers.h"

namespace ordain::cli {
namespace {

const char* stop_text(runner::Stop::Kind kind) {
  using enum runner::Stop::Kind;
  switch (kind) {
    case print:
      return "before it writes its output";
    case send:
      return "before it writes to a socket";
    case sync:
      return "before it syncs a file";
    case stall:
      return "where its thread stalls";
    case handover:
      return "where its threads switch";
    case idle:
      return "while it waits; a handler is on the stack at its send and log events";
    case exit:
      return "as it exits";
    case signal:
      return "at its fatal signal";
    case limit:
      break;
  }
  return "at a limit of the runner";
}

std::string moment_lines(const programs::DebugMoment& moment, const Palette& palette) {
  constexpr size_t kEventWidth = 64;
  std::string out = labelled(palette, "failure", moment.failure.empty() ? "none" : moment.failure);
  out += labelled(palette, "stopped",
                  moment.node + " at event " + std::to_string(moment.event) + ", " +
                      format_seconds(moment.time.ns) + ", " + stop_text(moment.kind));
  out += labelled(palette, "events", "choose one with --at; --verbose without --debug lists all");
  for (const auto& [number, text] : moment.nearby) {
    const std::string label = (number == moment.event ? "> " : "  ") + std::to_string(number);
    out += labelled(palette, label, shortened(text, kEventWidth));
  }
  return out + "\n";
}

}  // namespace

void debug_node(const Job& job, const PreparedRun& prepared, const DebugOptions& options) {
  programs::require_debugger(options.command);
  const programs::DebugMoment moment =
      programs::find_moment(prepared, options.node, options.event, clusters::packet_data);
  programs::visit_moment(prepared, moment, [&](const runner::ReleasedProcess& process) {
    job.printer.print({0, moment_lines(moment, job.palette)});
    require_debugger_success(
        programs::run_debugger(options.command, process, job.warn),
        moment.kind == runner::Stop::Kind::exit
            ? "an interpreter may have shut down by now, so choose an earlier event with --at"
            : nullptr);
  });
}

}  // namespace ordain::cli
