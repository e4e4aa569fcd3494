#include "tools/programs/grader/feedback/subject_excerpt.h"

#include <algorithm>
#include <map>
#include <set>
#include <tuple>

#include "protocols/maelstrom/driver_rules.h"
#include "protocols/maelstrom/facts.h"
#include "sim/base/text.h"
#include "sim/core/output.h"
#include "sim/core/vector_clock.h"
#include "sim/run/export/brief.h"
#include "sim/run/export/event_sentence.h"
#include "sim/run/export/event_text.h"
#include "sim/world/driver_node.h"

namespace ordain::grader {
namespace {

constexpr size_t kSubjectLines = 10, kSubjectFieldBytes = 120;

// Removes the other entries from a batch, whose items are lists or objects.
void narrow_batches(const Subject& subject, Value& tree) {
  if (!subject.occurs_in(tree)) return;
  if (tree.is(Value::Kind::array) &&
      std::ranges::none_of(tree.items, [](const Value& item) { return item.items.empty(); })) {
    std::erase_if(tree.items, [&](const Value& item) { return !subject.occurs_in(item); });
  }
  for (Value& item : tree.items) narrow_batches(subject, item);
}

std::string subject_message_text(const Subject& subject, const TraceEvent& event, Value fields,
                                 const Names& names) {
  narrow_batches(subject, fields);
  return unnamed_event_sentence(event, names) + ": " +
         message_fields_text(fields, kSubjectFieldBytes);
}

std::string subject_fact_text(const TraceEvent& event, const Names& names) {
  if (const std::string told = maelstrom::tell_reported(event.fact); !told.empty()) {
    return names.node(event.node) + " " + told;
  }
  const GroupNames inside = names.inside(event.channel);
  return (names.groups().is_server(event.node) ? names.node(event.node) + " reports " : "") +
         std::string(event.fact.type->name) + ": " +
         brief(to_json(event.fact, &inside), kSubjectFieldBytes);
}

// Returns the deliveries that took many times as long as the median one.
std::set<uint64_t> slow_deliveries(const std::vector<TraceEvent>& events) {
  constexpr int64_t kFactor = 20;
  std::map<std::tuple<uint32_t, uint32_t, uint64_t>, int64_t> sent;
  std::vector<std::pair<int64_t, uint64_t>> delays;
  for (const TraceEvent& event : events) {
    if (event.kind == EventKind::send) {
      sent[{event.node.value, event.peer.value, event.a}] = event.time.ns;
    } else if (event.kind == EventKind::deliver) {
      delays.emplace_back(event.time.ns - sent[{event.peer.value, event.node.value, event.a}],
                          event.number);
    }
  }
  std::ranges::sort(delays);
  std::set<uint64_t> out;
  for (const auto& [delay, event] : delays) {
    if (delay / kFactor > delays[delays.size() / 2].first) out.insert(event);
  }
  return out;
}

// The latest events of one kind. A repeated message has one line, at its last occurrence.
class LatestEvents {
 public:
  void add_earlier(const TraceEvent& event, const std::string& text) {
    const auto same = std::ranges::find(entries_, text, &Entry::text);
    if (same != entries_.end() && is_message_event(event.kind)) {
      ++same->times;
    } else if (entries_.size() < kSubjectLines) {
      entries_.push_back({&event, text});
    }
  }

  void move_latest_to(std::vector<ExcerptLine>& out, uint64_t first_event) {
    if (entries_.empty() || entries_.front().event->number < first_event) return;
    const auto& [event, text, times] = entries_.front();
    const std::string repeats = times == 1 ? "" : "(" + count(times, "time") + ") ";
    out.push_back({event->number, format_seconds(event->time.ns, 8) + "  " + repeats + text, true});
    entries_.erase(entries_.begin());
  }

 private:
  struct Entry {
    const TraceEvent* event;
    std::string text;
    uint64_t times = 1;
  };
  std::vector<Entry> entries_;
};

}  // namespace

bool may_concern_subject(const TraceEvent& event, const Groups& groups) {
  switch (event.kind) {
    case EventKind::drop:  // a crash has its own line
      if (const auto cause = static_cast<DropCause>(event.detail);
          cause == DropCause::receiver_down || cause == DropCause::sender_down)
        return false;
      [[fallthrough]];
    case EventKind::send:
    case EventKind::deliver:
      return groups.is_server(event.node) && groups.is_server(event.peer);
    case EventKind::log:
      return event.node == driver_node(groups);
    case EventKind::start:
      return event.a > 0;
    case EventKind::fact:
    case EventKind::crash:
    case EventKind::pause:
    case EventKind::partition:
      return true;
    default:
      return false;
  }
}

std::vector<ExcerptLine> subject_excerpt(const Subject& subject, const Violation& violation,
                                         const std::vector<TraceEvent>& events,
                                         const Names& names) {
  const std::set<uint64_t> slow = slow_deliveries(events);
  LatestEvents witnesses, facts, messages, late, faults, notes;
  uint64_t first = ~uint64_t{0};  // the subject's first event
  for (size_t i = events.size(); i-- > 0;) {
    const TraceEvent& event = events[i];
    const bool is_fact = event.kind == EventKind::fact;
    if (event.number > violation.event || event.kind == EventKind::send) continue;
    if (is_fact && !maelstrom::tell_signal(event.fact).empty()) continue;
    if (event.kind == EventKind::log) {
      notes.add_earlier(event, event.payload.as<LogLine>().text);
    } else if (!is_fact && !is_message_event(event.kind)) {
      faults.add_earlier(event, unnamed_event_sentence(event, names));
    } else if (Value fields = fields_of_event(event); subject.occurs_in(fields)) {
      first = event.number;
      if (is_fact) {
        const bool is_witness = std::ranges::count(violation.witnesses, event.number) > 0;
        (is_witness ? witnesses : facts).add_earlier(event, subject_fact_text(event, names));
      } else {
        const std::string text = subject_message_text(subject, event, std::move(fields), names);
        slow.contains(event.number) ? late.add_earlier(event, "(late) " + text)
                                    : messages.add_earlier(event, text);
      }
    }
  }
  // The kinds take turns, so that retransmissions cannot displace a crash.
  std::vector<ExcerptLine> out;
  for (size_t turn = 0; turn < kSubjectLines; ++turn) {
    for (LatestEvents* kind : {&witnesses, &late, &faults, &notes, &messages, &facts}) {
      if (out.size() < kSubjectLines) kind->move_latest_to(out, first);
    }
  }
  return out;
}

}  // namespace ordain::grader
