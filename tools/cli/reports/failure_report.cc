#include "tools/cli/reports/failure_report.h"

#include <algorithm>

#include "sim/base/text.h"
#include "sim/explore/counterexample/fault_needs.h"
#include "sim/explore/record/run_record.h"
#include "sim/run/undecided_label.h"
#include "tools/cli/paragraph.h"
#include "tools/cli/reports/json_report.h"
#include "tools/cli/run_report.h"
#include "tools/files/output_file.h"
#include "tools/process/interrupt.h"
#include "tools/report/pages/failure_page.h"

namespace ordain::cli {

Blocks violated_rows(const Violation& found, const std::string& where, const NumberedSteps& steps) {
  const Violation& violation = steps.empty() ? found : steps.violation;
  std::string reason = violation.reason;
  if (is_undecided_label(violation)) return rows_under("undecided", {where, reason});
  // The steps end with the reason, so a claim that only sums it up stands for it here.
  const Claim& claim = violation.claim;
  if (steps.of_programs) {
    reason.replace(0, reason.find('\n'), steps.headline);
  } else if (!steps.empty() && !claim.observation.empty() && claim.contradiction.empty()) {
    reason = claim.observation;
  }
  return Row{.label = "violated", .text = " " + where, .subject = violation.property} +
         row("", reason) + row("needs", steps.needs ? steps.needs->text() : "") +
         row("shrinking", steps.original_loss);
}

Blocks last_state_lines(const api::SavedFailure& saved) {
  Blocks out;
  std::string last_label;
  for (const api::NodeExcerpt& each : saved.last_states) {
    const std::string label = each.kind == "stall" ? "in Python" : "at the end";
    out += row(label == std::exchange(last_label, label) ? "" : label, each.title) +
           Quote{each.lines, kLabel + 2};
  }
  return out.empty() ? out : out + Gap{};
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

Blocks stack_lines(const programs::NodeStack& stack, const std::optional<CommandLine>& replay) {
  return row("stack", "{} with seed {}, read by {}:", stack.node, stack.seed, stack.debugger) +
         Quote{stack.frames, kLabel} +
         command_row("debug", replay ? replay->with("--debug", stack.node).text() : "");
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

Blocks debug_row(const CommandLine& replay, const NumberedSteps& steps) {
  if (steps.empty() || steps.steps.empty() || steps.of_programs) return {};
  // An invariant of the states names no node, but the last step has broken it.
  const std::string& node = !steps.violating_node.empty() || steps.liveness
                                ? steps.violating_node
                                : steps.steps.back().node;
  if (node.empty()) return {};
  const std::string event = std::to_string(steps.violation.event);
  return command_row("debug", replay.with("--debug", node).with("--at", event).text());
}

Blocks page_row(const std::string& path) {
  return (path.empty() ? row("next", "add --report FILE.html for a page with diagrams and states")
                       : command_row("report", path))
      .only_in(Medium::terminal);
}

Blocks failure_section(const api::SavedFailure& saved) {
  const std::string page = report::page_of_failure(saved);
  return Section{report::headline_of(saved.failure.violation, saved.steps),
                 report::is_result_page(page) ? page : ""};
}

void write_failure_page(const Document& document, const Registry& registry, OutputFile& file,
                        const Scenario& failing, const NumberedSteps& steps,
                        const std::string& command, const std::string& plots) {
  save_text(file, report::page_of_run(document, registry, api::prepare(registry, failing), steps,
                                      command, {interrupted}, plots));
}

std::string place_of(const Violation& found, const NumberedSteps& steps, const Groups& nodes) {
  const Violation& violation = steps.empty() ? found : steps.violation;
  const std::string& group = nodes[found.group].name;
  const std::string node = !steps.empty()       ? steps.violating_node
                           : found.node.valid() ? nodes.name(found.node)
                                                : "";
  const std::string place = !node.empty()   ? "on " + node + " "
                            : group.empty() ? ""
                                            : "in " + group + " ";
  return fmt::format("{}at {}, event {}", place, format_seconds(violation.time.ns),
                     violation.event);
}

Blocks violation_rows(const RunReport& report) {
  const NumberedSteps none;
  const NumberedSteps& steps = report.shown != nullptr ? *report.shown : none;
  const Violation& own = *main_violation(report.scenario, report.result);
  Blocks out = violated_rows(own, place_of(own, steps, report.names.groups()), steps);
  for (const Violation& other : report.result.violations) {
    if (&other != &own && !report.shows_other_run)
      out += row("also", "{}: {}", other.property, other.reason);
  }
  return out;
}

}  // namespace ordain::cli
