#include "sim/run/export/shiviz.h"

#include <map>
#include <optional>

#include "sim/core/vector_clock.h"
#include "sim/run/export/event_text.h"
#include "sim/run/export/message_fates.h"

namespace ordain {
namespace {

// Drops are no event of a host, so a send says itself that its message never arrived.
std::string fate_text(const RecordedRun& run, const MessageFates& fates, uint32_t send) {
  const uint32_t end = fates.other_ends()[send];
  if (end == MessageFates::kNone) return " (still in flight)";
  const TraceEvent& event = run.events[end];
  if (event.kind != EventKind::drop) return "";
  return " (dropped: " + drop_cause_text(event) + ")";
}

// The violations by the event that shows each: ShiViz knows only events of hosts, so that is the
// last one until then, of the violation's node if it has one.
std::map<uint32_t, std::string> marks_of(const RecordedRun& run, const TraceFilter& filter) {
  std::map<uint32_t, std::string> out;
  for (const Violation& violation : run.violations) {
    std::optional<uint32_t> found;
    for (uint32_t i = 0; i < run.events.size() && run.events[i].number <= violation.event; ++i) {
      const TraceEvent& event = run.events[i];
      const bool there = violation.node.valid() ? event.node == violation.node : event.node.valid();
      if (there && is_node_event(event.kind) && filter.keeps(event)) found = i;
    }
    if (found) out[*found] += " *** " + violation_mark(violation) + " ***";
  }
  return out;
}

void write_event(const RecordedRun& run, const TraceEvent& event, const VectorClock& clock,
                 const std::string& more, std::string& out) {
  out += single_line(event_text(event, run.names) + more) + "\n" + run.names.node(event.node) + " ";
  JsonWriter writer(out);
  writer.begin_object();
  for (const VectorClock::Entry& entry : clock.entries()) {
    writer.field(run.names.node(entry.node), entry.count);
  }
  writer.end_object();
  out += '\n';
}

}  // namespace

void export_shiviz(const RecordedRun& run, const ExportOptions& options, TextSink& out) {
  const MessageFates fates = match_messages(run.events);
  out.text() += "(?<event>.*)\\n(?<host>\\S*) (?<clock>{.*})\n^=== (?<trace>.*) ===$\n";
  out.text() += "=== " + single_line(run.scenario) + " seed=" + std::to_string(run.seed) + " ===\n";
  const std::map<uint32_t, std::string> marks = marks_of(run, options.filter);
  CausalClocks clocks;
  for (uint32_t i = 0; i < run.events.size(); ++i) {
    const TraceEvent& event = run.events[i];
    const bool wanted =
        is_node_event(event.kind) && event.node.valid() && options.filter.keeps(event);
    const VectorClock& clock =
        clocks.next(event, wanted ? CausalClocks::Count::yes : CausalClocks::Count::no);
    if (!wanted) continue;
    std::string more = event.kind == EventKind::send ? fate_text(run, fates, i) : "";
    if (const auto mark = marks.find(i); mark != marks.end()) more += mark->second;
    write_event(run, event, clock, more, out.text());
    out.next();
  }
  out.flush();
}

}  // namespace ordain
