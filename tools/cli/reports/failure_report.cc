#include "tools/cli/reports/failure_report.h"

#include <algorithm>

#include "sim/base/text.h"
#include "sim/explore/counterexample/fault_needs.h"
#include "sim/explore/record/run_record.h"
#include "sim/run/undecided_label.h"
#include "tools/cli/paragraph.h"
#include "tools/cli/reports/counterexample_text.h"
#include "tools/cli/reports/json_report.h"
#include "tools/cli/reports/result_line.h"
#include "tools/cli/run_report.h"
#include "tools/files/output_file.h"
#include "tools/process/interrupt.h"
#include "tools/report/pages/failure_page.h"

namespace ordain::cli {
namespace {

std::string heading_of_run(const RunReport& report, const NumberedSteps& steps,
                           const Palette& palette) {
  const Violation& own = *main_violation(report.scenario, report.result);
  const Violation& violation = steps.empty() ? own : steps.violation;
  const std::string& group = report.names.groups()[own.group].name;
  const std::string node = !steps.empty()     ? steps.violating_node
                           : own.node.valid() ? report.names.node(own.node)
                                              : "";
  const std::string place = !node.empty()   ? "on " + node + " "
                            : group.empty() ? ""
                                            : "in " + group + " ";
  std::string out = violated_rows(own,
                                  place + "at " + format_seconds(violation.time.ns) + ", event " +
                                      std::to_string(violation.event),
                                  steps, palette);
  if (report.shows_other_run) return out;
  for (const Violation& other : report.result.violations) {
    if (&other != &own) out += labelled(palette, "also", other.property + ": " + other.reason);
  }
  for (const api::MutantActivity& mutant : report.planted) {
    out += labelled(palette, "mutant", mutant.text(report.names));
  }
  return out;
}

std::string why_rows(const RunReport& report, const Palette& palette) {
  if (report.why == nullptr) return "";
  std::string out = labelled(palette, "why", report.why->cause);
  if (report.without.empty()) return out;
  return out + labelled_command(palette, "counterfactual", report.without);
}

}  // namespace

std::string violated_rows(const Violation& found, const std::string& where,
                          const NumberedSteps& steps, const Palette& palette) {
  const Violation& violation = steps.empty() ? found : steps.violation;
  std::string reason = violation.reason;
  if (is_undecided_label(violation))
    return labelled(palette, "undecided", where) + labelled(palette, "", reason);
  if (steps.of_programs) reason.replace(0, reason.find('\n'), steps.headline);
  return labelled(palette, "violated",
                  palette.paint(Colour::bold, violation.property) + " " + where) +
         labelled(palette, "", reason) +
         (steps.needs ? labelled(palette, "needs", steps.needs->text()) : "") +
         (steps.original_loss.empty() ? "" : labelled(palette, "shrinking", steps.original_loss));
}

std::string last_state_lines(const api::SavedFailure& saved, const Palette& palette) {
  std::string out, last_label;
  for (const api::NodeExcerpt& each : saved.last_states) {
    const std::string label = each.kind == "stall" ? "in Python" : "at the end";
    out += labelled(palette, label == last_label ? "" : label, each.title);
    last_label = label;
    for (const std::string& line : each.lines) {
      out += hanging(palette, std::string(kLabel + 2, ' '), line, kLabel + 4);
    }
  }
  return out.empty() ? "" : out + "\n";
}

void write_last_states(JsonWriter& out, const api::SavedFailure& saved) {
  if (saved.last_states.empty()) return;
  write_objects(out, "last_states", saved.last_states, [&](const api::NodeExcerpt& each) {
    out.field("node", each.node);
    out.field("kind", each.kind);
    out.field("title", each.title);
    out.field("lines", each.lines);
  });
}

std::string stack_lines(const programs::NodeStack& stack, const std::optional<CommandLine>& replay,
                        const Palette& palette) {
  std::string out = labelled(palette, "stack",
                             stack.node + " with seed " + std::to_string(stack.seed) +
                                 ", read by " + stack.debugger + ":");
  for (const std::string& frame : stack.frames) {
    out += hanging(palette, std::string(kLabel, ' '), frame, kLabel + 2);
  }
  if (replay) {
    out += labelled_command(palette, "debug", replay->with("--debug", stack.node).text());
  }
  return out;
}

void write_stacks(JsonWriter& out, const std::vector<programs::NodeStack>& stacks) {
  if (stacks.empty()) return;
  write_objects(out, "stacks", stacks, [&](const programs::NodeStack& stack) {
    out.field("seed", std::to_string(stack.seed));
    out.field("node", stack.node);
    out.field("debugger", stack.debugger);
    out.field("frames", stack.frames);
  });
}

std::string debug_row(const CommandLine& replay, const NumberedSteps& steps,
                      const Palette& palette) {
  if (steps.empty() || steps.steps.empty() || steps.of_programs) return "";
  // An invariant of the states names no node, but the last step has broken it.
  const std::string& node = !steps.violating_node.empty() || steps.liveness
                                ? steps.violating_node
                                : steps.steps.back().node;
  if (node.empty()) return "";
  const std::string event = std::to_string(steps.violation.event);
  return labelled_command(palette, "debug",
                          replay.with("--debug", node).with("--at", event).text());
}

std::string page_row(const std::string& path, const Palette& palette) {
  return path.empty() ? labelled(palette, "next",
                                 "add --report FILE.html for a page with diagrams and states")
                      : labelled_command(palette, "report", path);
}

void write_failure_page(const Registry& registry, OutputFile& file, const Scenario& failing,
                        const NumberedSteps& steps, const std::string& command,
                        const std::string& plots) {
  save_text(file, report::page_of_run(registry, api::prepare(registry, failing), steps, command,
                                      {interrupted}, plots));
}

std::string failure_text(const RunReport& report, const std::string& statistics,
                         const Palette& palette) {
  const NumberedSteps none;
  const NumberedSteps& steps = report.shown != nullptr ? *report.shown : none;
  std::vector<std::string> paragraphs{
      (report.headline.empty() ? result_line(report.conclusion, palette) : report.headline) +
          heading_of_run(report, steps, palette),
      report.timeline,
      counterexample_text(steps, report.shows_other_run ? "shrunk" : "", palette,
                          report.verbose ? StepDetail::full : StepDetail::brief),
      why_rows(report, palette) + statistics +
          labelled_command(palette, "reproduce", report.replay) + report.closing};
  std::erase(paragraphs, "");
  return join(paragraphs, "\n");
}

}  // namespace ordain::cli
