#include "tools/cli/story.h"

#include <algorithm>

#include "sim/base/text.h"
#include "sim/core/output.h"
#include "sim/explore/counterexample/selector.h"
#include "sim/run/export/event_sentence.h"
#include "sim/run/export/event_text.h"
#include "sim/world/liveness_stop.h"
#include "tools/cli/paragraph.h"

namespace ordain::cli {
namespace {

constexpr int kTimeWidth = 10;
constexpr size_t kColumn = kTimeWidth + 2;  // where text begins
constexpr size_t kLastEntries = 20;
constexpr size_t kRecentEvents = 50'000;  // a history is checked only at the end of its run

}  // namespace

Colour colour_of(EventKind kind, bool liveness_stop) {
  if (kind == EventKind::fact) return Colour::cyan;
  if (kind == EventKind::phase) return Colour::bold;
  if (kind == EventKind::log) return Colour::dim;
  if (liveness_stop || kind == EventKind::deliver || kind == EventKind::operation) {
    return Colour::plain;
  }
  if (kind == EventKind::crash || kind == EventKind::disk_fault) return Colour::red;
  return is_recovery(kind) ? Colour::green : Colour::yellow;
}

void Story::take(const TraceEvent& event) {
  if (has_real_servers_ || shows_messages_) headline_.take(event);
  if (has_real_servers_ && idle_step_downs_.take(event)) return;
  const bool is_log = event.kind == EventKind::log && !is_story_event(event);
  const bool is_own_line = is_log && !is_notable_remark(event);
  if (has_real_servers_ && (is_own_line || is_completion(event))) {
    if (recent_.size() == kRecentEvents) recent_.pop_front();
    recent_.push_back(event);
  }
  if (has_real_servers_ && is_log) {
    if (is_own_line || !remarks_.insert(event.payload.as<LogLine>().text).second) return;
  }
  std::optional<TimelineEntry> entry = narrator_.take(event, Importance::routine);
  if (!entry) return;
  if (event.kind == EventKind::deliver) entry->topic = *message_names_.emplace(entry->topic).first;
  entry->message = {};  // a parsed message can be large, and the entry has its text
  if (has_real_servers_ && is_log) entry->topic = "";
  last_.push_back(std::move(*entry));
  if (shows_messages_ && last_.size() <= kLastEntries) return;
  condenser_.add(std::move(last_.front()));
  last_.pop_front();
}

std::string Story::text(const Violation* violation) const {
  std::string out;
  for (const TimelineRow& row : condenser_.rows()) {
    if (row.kind == TimelineRow::Kind::entry) out += entry_lines(row.entry, palette_);
    if (row.kind == TimelineRow::Kind::summary) out += summary_lines(row.summary, palette_);
    if (row.kind == TimelineRow::Kind::gap) {
      out += std::string(kColumn, ' ') + "... " + count(row.omitted, "line") +
             " omitted; --verbose prints every event ...\n";
    }
  }
  for (const TimelineEntry& entry : last_) out += entry_lines(entry, palette_);
  if (violation == nullptr || !(has_real_servers_ || shows_messages_)) return out;
  const std::vector<TraceEvent> recent = select_events(*violation, recent_);
  if (!recent.empty()) out += "\nThe relevant operations and log lines before the violation:\n";
  for (const TraceEvent& event : recent) {
    out += entry_lines(narrator_.entry(event).value_or(TimelineEntry{}), palette_);
  }
  return out + "\n" + labelled(palette_, "summary", headline_.text(*violation, names_));
}

std::string entry_lines(const TimelineEntry& entry, const Palette& palette) {
  const std::string time = format_seconds(entry.time.ns, kTimeWidth) + "  ";
  const bool is_story = entry.kind == EventKind::log && entry.importance == Importance::major;
  const Colour colour =
      is_story ? Colour::bold : colour_of(entry.kind, entry.topic == kLivenessStopTopic);
  return hanging(palette, palette.paint(Colour::dim, time),
                 palette.paint(colour, entry.text_with_fields()), kColumn);
}

// Puts the parts on as few lines as hold them, and breaks between parts where that is possible.
std::string summary_lines(const RoutineSummary& summary, const Palette& palette) {
  std::vector<std::string> lines;
  for (const std::string& part : summary.parts()) {
    if (lines.empty() || kColumn + lines.back().size() + 2 + part.size() > palette.width()) {
      lines.push_back(part);
    } else {
      lines.back() += "; " + part;
    }
  }
  std::string out;
  for (const std::string& line : lines) {
    out += wrapped(palette, palette.paint(Colour::dim, line), std::string(kColumn, ' '));
  }
  return out;
}

std::string verbose_line(const TraceEvent& event, const Names& names, const Story::Tell& tell,
                         const Palette& palette) {
  std::string node = event.node.valid() ? names.node(event.node) : "";
  node.resize(std::max<size_t>(node.size(), 4), ' ');
  std::string text = matchable_event_text(event, names);
  if (event.kind == EventKind::fact) {
    const std::string sentence = tell(fact_of(event, names.groups()));
    if (!sentence.empty()) text += "  (" + sentence + ")";
  }
  const bool stands_out = event.kind == EventKind::fact || is_notable(event);
  const Colour colour = stands_out ? colour_of(event.kind, is_liveness_stop(event)) : Colour::plain;
  std::string number = std::to_string(event.number);
  number.insert(0, number.size() < 7 ? 7 - number.size() : 0, ' ');
  // Microseconds: handlers of one millisecond should be told apart.
  std::string time = std::to_string(event.time.ns / 1000 % 1'000'000);
  time.insert(0, 6 - time.size(), '0');
  time = std::to_string(event.time.ns / 1'000'000'000) + "." + time + "s";
  const std::string head = number + "  " + time;
  return hanging(palette, palette.paint(Colour::dim, head) + "  " + node + " ",
                 palette.paint(colour, text), head.size() + node.size() + 3);
}

}  // namespace ordain::cli
