#include "sim/run/export/shiviz.h"

#include <map>
#include <optional>

#include "sim/core/vector_clock.h"
#include "sim/run/export/event_text.h"
#include "sim/run/export/message_fates.h"

namespace ordain {
namespace {

// An event's piece of the draft has its two lines, and its label has its node and its kind.
class ShivizWriter final : public TraceWriter {
 public:
  ShivizWriter(const Names& names, const ExportOptions& options, TraceDraft& draft)
      : names_(names), filter_(options.filter), draft_(draft) {}

  void take(const TraceEvent& event) override {
    if (fates_.other_ends().empty()) first_event_ = event.number;
    if (event.kind == EventKind::drop)
      drop_causes_[place_of(event.number)] = drop_cause_text(event);
    fates_.take(event);
    const bool wanted = is_node_event(event.kind) && event.node.valid() && filter_.keeps(event);
    const VectorClock& clock =
        clocks_.next(event, wanted ? CausalClocks::Count::yes : CausalClocks::Count::no);
    if (!wanted) return;
    std::string lines =
        single_line(event_text(event, names_)) + "\n" + names_.node(event.node) + " ";
    JsonWriter writer(lines);
    writer.begin_object();
    for (const VectorClock::Entry& entry : clock.entries()) {
      writer.field(names_.node(entry.node), entry.count);
    }
    writer.end_object();
    lines += '\n';
    draft_.add({event.number, event.node.value, static_cast<uint32_t>(event.kind)}, lines);
  }

  void finish(const RecordedRun& run, TextSink& out) override {
    const std::map<uint64_t, std::string> marks = marks_of(run);
    out.text() += "(?<event>.*)\\n(?<host>\\S*) (?<clock>{.*})\n^=== (?<trace>.*) ===$\n";
    out.text() +=
        "=== " + single_line(run.scenario) + " seed=" + std::to_string(run.seed) + " ===\n";
    draft_.for_each([&](const TraceDraft::Label& label, std::string_view lines) {
      const bool is_send = static_cast<EventKind>(label.kind) == EventKind::send;
      std::string more = is_send ? fate_text(place_of(label.event)) : "";
      if (const auto mark = marks.find(label.event); mark != marks.end()) more += mark->second;
      const size_t end = lines.find('\n');
      out.text().append(lines.substr(0, end)).append(single_line(more)).append(lines.substr(end));
      out.next();
    });
    out.flush();
  }

 private:
  uint32_t place_of(uint64_t event) const { return static_cast<uint32_t>(event - first_event_); }

  // Drops are no event of a host, so a send says itself that its message never arrived.
  std::string fate_text(uint32_t send) const {
    if (fates_.is_delivered(send)) return "";
    const uint32_t drop = fates_.other_ends()[send];
    if (drop == MessageFates::kNone) return " (still in flight)";
    return " (dropped: " + drop_causes_.at(drop) + ")";
  }

  // The violations by the event that shows each: ShiViz knows only events of hosts, so that is the
  // last one until then, of the violation's node if it has one.
  std::map<uint64_t, std::string> marks_of(const RecordedRun& run) {
    std::map<uint64_t, std::string> out;
    for (const Violation& violation : run.violations) {
      std::optional<uint64_t> found;
      draft_.for_each([&](const TraceDraft::Label& label, std::string_view /*lines*/) {
        const bool there = !violation.node.valid() || label.owner == violation.node.value;
        if (there && label.event <= violation.event) found = label.event;
      });
      if (found) out[*found] += " *** " + violation_mark(violation) + " ***";
    }
    return out;
  }

  const Names& names_;
  const TraceFilter& filter_;
  TraceDraft& draft_;
  CausalClocks clocks_;
  MessageFates fates_;
  uint64_t first_event_ = 0;
  std::map<uint32_t, std::string> drop_causes_;  // by the drop's place
};

}  // namespace

std::unique_ptr<TraceWriter> shiviz_writer(const Names& names, const ExportOptions& options,
                                           TraceDraft& draft) {
  return std::make_unique<ShivizWriter>(names, options, draft);
}

}  // namespace ordain
