#include "sim/run/export/mermaid.h"

#include <algorithm>
#include <deque>
#include <set>
#include <vector>

#include "sim/base/text.h"
#include "sim/core/vector_clock.h"
#include "sim/run/export/event_text.h"

namespace ordain {
namespace {

// Mermaid's maxTextSize is 50,000 characters. Each limit leaves room for one more line.
constexpr size_t kMostBytes = 42'000;
constexpr size_t kMostBytesWithViolations = 46'000;
constexpr size_t kNoteBytes = 500;
constexpr size_t kLabelBytes = 60;
// So many notes fill a diagram, because each begins with these words.
constexpr size_t kMostNotes = kMostBytes / std::string_view("  Note over ").size();

bool is_arrow(EventKind kind) { return kind == EventKind::deliver || kind == EventKind::drop; }

bool is_note(EventKind kind) {
  return !is_message_event(kind) && kind != EventKind::write && kind != EventKind::durable;
}

// Writes as entities ("#59;") what Mermaid would interpret: ; ends a statement, # begins a comment,
// < and & begin markup, %% a directive, $$ a formula, and a colon before a word a style.
std::string label(const std::string& raw) {
  const std::string text = single_line(shortened(raw, kNoteBytes));
  std::string out;
  for (size_t i = 0; i < text.size(); ++i) {
    const char c = text[i];
    const char next = i + 1 < text.size() ? text[i + 1] : ' ';
    const bool special = c == ';' || c == '#' || c == '<' || c == '&' ||
                         ((c == '%' || c == '$') && next == c) || (c == ':' && next != ' ');
    out += special ? "#" + std::to_string(c) + ";" : std::string(1, c);
  }
  return out;
}

class Diagram {
 public:
  Diagram(const Names& names, const ExportOptions& options, uint64_t earlier)
      : names_(names), options_(options), earlier_(earlier) {}

  // Requires an arrow or a note.
  void take(const TraceEvent& event) {
    full_ = full_ || participant_bytes_ + lines_.size() > kMostBytes ||
            (is_arrow(event.kind) && messages_ == options_.most_messages);
    if (full_) {
      if (is_arrow(event.kind)) ++later_;
      return;
    }
    is_arrow(event.kind) ? arrow(event) : note(event);
  }

  void write(const RecordedRun& run, std::string& out) const {
    const size_t start = out.size();
    out += "sequenceDiagram\n  autonumber\n";
    for (const NodeId node : nodes_) out += participant(node);
    if (earlier_ > 0) out += note_over_all(count(earlier_, "earlier message") + " omitted");
    out += lines_;
    if (later_ > 0) out += note_over_all(count(later_, "later message") + " omitted");
    ViolationMarks marks(run, options_.filter);
    while (const Violation* violation = marks.next()) {
      if (out.size() - start > kMostBytesWithViolations) break;
      out += note_over_all(format_seconds(violation->time.ns) + " " +
                           label(violation_mark(*violation)));
    }
  }

 private:
  void arrow(const TraceEvent& event) {
    const MessageId id = message_of(event);
    const bool dropped = event.kind == EventKind::drop;
    std::string text(event.payload ? event.payload.name() : "message");
    if (dropped) {
      text += " dropped, " + drop_cause_text(event);
    } else {
      text += " " + payload_text(event, names_, kLabelBytes);
    }
    lines_ += "  " + alias(id.from) + (dropped ? "--x" : "->>") + alias(id.to) + ": " +
              label(text) + "\n";
    show(id.from);
    show(id.to);
    ++messages_;
  }

  // What concerns no node stands over all that have appeared so far.
  void note(const TraceEvent& event) {
    if (!event.node.valid() && nodes_.empty()) return;
    if (event.node.valid()) show(event.node);
    const std::string over = event.node.valid() ? alias(event.node) : over_all();
    lines_ += "  Note over " + over + ": " + format_seconds(event.time.ns) + " " +
              label(event_text(event, names_)) + "\n";
  }

  void show(NodeId node) {
    if (nodes_.insert(node).second) participant_bytes_ += participant(node).size();
  }

  // Mermaid reads "end.n1" as its keyword "end", but "end_n1" as one word.
  // No keyword of Mermaid, such as "end", has a digit or ends with "_". A "-" may begin an arrow.
  std::string alias(NodeId node) const {
    std::string name = names_.node(node);
    std::replace_if(
        name.begin(), name.end(), [](char c) { return c == '.' || c == '-'; }, '_');
    return name.find_first_of("0123456789") == name.npos ? name + '_' : name;
  }
  std::string participant(NodeId node) const {
    const std::string name = names_.node(node);
    return "  participant " + alias(node) + (alias(node) == name ? "" : " as " + name) + "\n";
  }

  std::string over_all() const {
    return alias(*nodes_.begin()) + (nodes_.size() > 1 ? "," + alias(*nodes_.rbegin()) : "");
  }
  std::string note_over_all(const std::string& text) const {
    return nodes_.empty() ? "" : "  Note over " + over_all() + ": " + text + "\n";
  }

  const Names& names_;
  const ExportOptions& options_;
  std::set<NodeId> nodes_;
  size_t participant_bytes_ = 0;
  std::string lines_;
  uint32_t messages_ = 0;
  uint64_t earlier_ = 0;  // messages omitted
  uint64_t later_ = 0;
  bool full_ = false;
};

// A diagram shows the first messages, but that of a failure shows the last ones.
class MermaidWriter final : public TraceWriter {
 public:
  MermaidWriter(const Names& names, const ExportOptions& options)
      : names_(names), options_(options), first_(names, options, 0) {}

  void take(const TraceEvent& event) override {
    if ((!is_arrow(event.kind) && !is_note(event.kind)) || !options_.filter.keeps(event)) return;
    first_.take(event);
    if (is_arrow(event.kind)) last_.emplace_back();
    if (!last_.empty() && last_.back().size() <= kMostNotes) last_.back().push_back(event);
    if (last_.size() <= options_.most_messages) return;
    last_.pop_front();
    ++earlier_;
  }

  void finish(const RecordedRun& run, TextSink& out) override {
    if (run.violations.empty() || earlier_ == 0) {
      first_.write(run, out.text());
    } else {
      Diagram diagram(names_, options_, earlier_);
      for (const std::vector<TraceEvent>& events : last_) {
        for (const TraceEvent& event : events) diagram.take(event);
      }
      diagram.write(run, out.text());
    }
    out.flush();
  }

 private:
  const Names& names_;
  const ExportOptions& options_;
  Diagram first_;
  std::deque<std::vector<TraceEvent>> last_;  // each of the last arrows, and the notes after it
  uint64_t earlier_ = 0;                      // arrows before them
};

}  // namespace

std::unique_ptr<TraceWriter> mermaid_writer(const Names& names, const ExportOptions& options) {
  return std::make_unique<MermaidWriter>(names, options);
}

}  // namespace ordain
