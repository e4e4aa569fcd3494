#include "sim/explore/counterexample/numbered_steps.h"

#include <algorithm>
#include <utility>

#include "sim/explore/counterexample/fault_needs.h"
#include "sim/run/export/event_text.h"

namespace ordain {
namespace {

void write_field_changes(const std::vector<FieldChange>& changes, JsonWriter& out) {
  out.key("changes");
  out.begin_array();
  for (const FieldChange& change : changes) {
    out.begin_object();
    out.field("path", change.path);
    if (!change.before.empty()) out.field("before", change.before);
    if (!change.after.empty()) out.field("after", change.after);
    out.field("text", change.text());
    out.end_object();
  }
  out.end_array();
}

void write_step_reports(const char* key, const std::vector<StepReport>& reports, JsonWriter& out) {
  out.key(key);
  out.begin_array();
  for (const StepReport& report : reports) {
    out.begin_object();
    out.field("kind", report.kind);
    out.field("text", report.text);
    out.end_object();
  }
  out.end_array();
}

void write_node_states(const char* key, const std::vector<HealedState>& states, JsonWriter& out) {
  out.key(key);
  out.begin_array();
  for (const HealedState& state : states) {
    out.begin_object();
    out.field("node", state.node);
    write_field_changes(state.changes, out);
    out.field("summary", state.summary);
    out.end_object();
  }
  out.end_array();
}

void write_numbered_step(const NumberedStep& step, std::string_view time_name, JsonWriter& out) {
  out.begin_object();
  if (step.numbered) out.field("number", step.number);
  if (step.follows_gap) out.field("follows_gap", true);
  out.field("highlighted", step.highlighted);
  if (step.is_witness) out.field("witness", true);
  if (step.has_mutant_effect) out.field("mutant", true);
  if (step.in_cycle) out.field("in_cycle", true);
  if (step.overdue.ns > 0) out.field("overdue_ns", step.overdue.ns);
  out.field("kind", step.kind);
  out.field("event", step.event);
  out.field(time_name, step.time);
  if (!step.node.empty()) out.field("node", step.node);
  out.field("text", step.text);
  if (!step.servers.empty()) out.field("servers", step.servers);
  if (step.kind == EventKind::deliver) {
    out.field("message", step.message);
    out.field("fields", step.fields);
    out.field("sent_in", step.sent_in);
  }
  if (!step.late.empty()) out.field("late", step.late);
  write_field_changes(step.changes, out);
  if (step.omitted_changes > 0) out.field("omitted_changes", step.omitted_changes);
  write_step_reports("reports", step.reports, out);
  out.field("summary", step.summary);
  write_step_reports("key_reports", step.key_reports, out);
  out.end_object();
}

}  // namespace

std::vector<size_t> by_relevance(const std::vector<Relevance>& steps) {
  std::vector<size_t> out;
  for (size_t i = steps.size(); i-- > 0;) {
    if (steps[i] != Relevance::idle) out.push_back(i);
  }
  std::sort(out.begin(), out.end(),
            [&](size_t a, size_t b) { return std::pair(steps[a], a) > std::pair(steps[b], b); });
  return out;
}

std::vector<bool> most_relevant(const std::vector<Relevance>& steps, size_t most) {
  std::vector<bool> out(steps.size());
  size_t taken = 0;
  for (const size_t i : by_relevance(steps)) {
    out[i] = taken++ < most || steps[i] == Relevance::witness;
  }
  return out;
}

std::string NumberedSteps::length() const {
  if (after_healing == 0) return ordain::count(count, "step");
  if (after_healing == count) return ordain::count(count, "step") + " of the liveness phase";
  return ordain::count(count - after_healing, "step") + ", then " + std::to_string(after_healing) +
         " in the liveness phase";
}

NumberedSteps NumberedSteps::highlights() const {
  std::vector<bool> selected;
  selected.reserve(steps.size());
  for (const NumberedStep& step : steps) selected.push_back(step.highlighted);
  return only(selected);
}

NumberedSteps NumberedSteps::only(const std::vector<bool>& selected) const {
  NumberedSteps out = *this;
  out.steps.clear();
  bool gap = false;
  for (size_t i = 0; i < steps.size(); ++i) {
    gap = gap || steps[i].follows_gap || !selected[i];
    if (selected[i]) out.steps.emplace_back(steps[i]).follows_gap = std::exchange(gap, false);
  }
  return out;
}

std::vector<Relevance> NumberedSteps::ratings() const {
  std::vector<Relevance> out;
  out.reserve(steps.size());
  for (const NumberedStep& step : steps) out.push_back(step.relevance);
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
  out.field("headline", headline);
  if (needs) {
    out.key("needs");
    needs->write(out);
  }
  if (!original_loss.empty()) out.field("original_loss", original_loss);
  if (delays_messages) out.field("delays_messages", true);
  if (!overdue_nodes.empty()) out.field("overdue_nodes", overdue_nodes);
  if (liveness) write_node_states("at_healing", at_healing, out);
  if (!standstill.empty()) write_step_reports("standstill", standstill, out);
  if (!at_violation.empty()) write_node_states("at_violation", at_violation, out);
  out.end_object();
}

}  // namespace ordain
