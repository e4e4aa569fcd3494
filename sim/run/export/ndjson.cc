#include "sim/run/export/ndjson.h"

#include "sim/base/text.h"
#include "sim/core/vector_clock.h"
#include "sim/run/export/event_json.h"
#include "sim/run/export/exact_integers.h"

namespace ordain {
namespace {

void write_clock(const VectorClock& clock, const Names& names, JsonWriter& out) {
  out.key("clock");
  out.begin_object();
  for (const VectorClock::Entry& entry : clock.entries()) {
    out.field(names.node(entry.node), entry.count);
  }
  out.end_object();
}

void write_mark(const Violation& violation, const Names& names, TextSink& out) {
  JsonWriter writer(out.text());
  writer.begin_object();
  writer.field("event", violation.event);
  writer.field("time_ns", violation.time);
  writer.field("kind", "violation");
  if (violation.node.valid()) writer.field("node", names.node(violation.node));
  writer.field("property", violation.property);
  writer.field("reason", violation.reason);
  writer.field("fingerprint", hex64(violation.fingerprint));
  writer.end_object();
  out.text() += '\n';
}

class NdjsonWriter final : public TraceWriter {
 public:
  NdjsonWriter(const Names& names, const ExportOptions& options, TraceDraft& draft)
      : names_(names), options_(options), draft_(draft) {}

  void take(const TraceEvent& event) override {
    const VectorClock* clock = options_.clocks ? &clocks_.next(event) : nullptr;
    if (!options_.filter.keeps(event)) return;
    const GroupNames inside = names_.inside(event.channel);
    line_.clear();
    JsonWriter writer(line_, &inside);
    writer.begin_object();
    write_event_members(event, names_, writer);
    if (clock != nullptr && !clock->entries().empty()) write_clock(*clock, names_, writer);
    writer.end_object();
    if (writer.has_long_number()) add_exact_integers(line_);
    line_ += '\n';
    draft_.add({event.number}, line_);
  }

  void finish(const RecordedRun& run, TextSink& out) override {
    ViolationMarks marks(run, options_.filter);
    draft_.for_each([&](const TraceDraft::Label& label, std::string_view line) {
      while (const Violation* violation = label.event > 0 ? marks.next(label.event - 1) : nullptr)
        write_mark(*violation, names_, out);
      out.text() += line;
      out.next();
    });
    while (const Violation* violation = marks.next()) write_mark(*violation, names_, out);
    out.flush();
  }

 private:
  const Names& names_;
  const ExportOptions& options_;
  TraceDraft& draft_;
  CausalClocks clocks_;
  std::string line_;
};

}  // namespace

std::unique_ptr<TraceWriter> ndjson_writer(const Names& names, const ExportOptions& options,
                                           TraceDraft& draft) {
  return std::make_unique<NdjsonWriter>(names, options, draft);
}

}  // namespace ordain
