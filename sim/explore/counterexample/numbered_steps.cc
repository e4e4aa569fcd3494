#include "sim/explore/counterexample/numbered_steps.h"

#include <utility>

#include "sim/run/export/event_text.h"

namespace ordain {
namespace {

void write_step_effects(const NumberedStep& step, JsonWriter& out) {
  out.key("changes");
  out.begin_array();
  for (const FieldChange& change : step.changes) {
    out.begin_object();
    out.field("path", change.path);
    if (!change.before.empty()) out.field("before", change.before);
    if (!change.after.empty()) out.field("after", change.after);
    out.field("text", change.text());
    out.end_object();
  }
  out.end_array();
  if (step.omitted_changes > 0) out.field("omitted_changes", step.omitted_changes);
  out.key("reports");
  out.begin_array();
  for (const StepReport& report : step.reports) {
    out.begin_object();
    out.field("kind", report.kind);
    out.field("text", report.text);
    out.end_object();
  }
  out.end_array();
}

void write_numbered_step(const NumberedStep& step, std::string_view time_name, JsonWriter& out) {
  out.begin_object();
  if (step.numbered) out.field("number", step.number);
  if (step.follows_gap) out.field("follows_gap", true);
  out.field("highlighted", step.highlighted);
  out.field("kind", step.kind);
  out.field("event", step.event);
  out.field(time_name, step.time);
  if (!step.node.empty()) out.field("node", step.node);
  out.field("text", step.text);
  if (step.kind == EventKind::deliver) {
    out.field("message", step.message);
    out.field("fields", step.fields);
    out.field("sent_in", step.sent_in);
  }
  if (!step.late.empty()) out.field("late", step.late);
  write_step_effects(step, out);
  out.end_object();
}

}  // namespace

std::string NumberedSteps::length() const {
  if (after_healing == 0) return ordain::count(count, "step");
  if (after_healing == count) return ordain::count(count, "step") + " of the liveness phase";
  return ordain::count(count - after_healing, "step") + ", then " + std::to_string(after_healing) +
         " in the liveness phase";
}

NumberedSteps NumberedSteps::highlights() const {
  NumberedSteps out{{}, count, idle_timers, liveness, ending, after_healing};
  bool gap = false;
  for (const NumberedStep& step : steps) {
    gap = gap || step.follows_gap || !step.highlighted;
    if (!step.highlighted) continue;
    out.steps.push_back(step);
    out.steps.back().follows_gap = std::exchange(gap, false);
  }
  return out;
}

void NumberedSteps::write(JsonWriter& out, std::string_view time_name) const {
  out.begin_object();
  out.field("count", count);
  out.field("after_healing", after_healing);
  out.field("idle_timers", idle_timers);
  out.key("steps");
  out.begin_array();
  for (const NumberedStep& step : steps) write_numbered_step(step, time_name, out);
  out.end_array();
  out.field("liveness", liveness);
  out.field("ending", ending);
  out.end_object();
}

}  // namespace ordain
