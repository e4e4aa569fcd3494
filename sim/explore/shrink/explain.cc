#include "sim/explore/shrink/explain.h"

#include <algorithm>
#include <map>
#include <set>

#include "sim/base/text.h"
#include "sim/core/vector_clock.h"
#include "sim/explore/shrink/tree.h"
#include "sim/run/export/event_sentence.h"
#include "sim/run/export/mermaid.h"
#include "sim/scenario/fault_writer.h"
#include "sim/scenario/prepared_run.h"
#include "sim/scenario/teller.h"

namespace ordain::shrinking {
namespace {

constexpr uint64_t kMostDropped = 400;       // deliveries tried, the latest first,
constexpr uint64_t kMostEvents = 4'000'000;  // and events that this may take
constexpr uint64_t kOfAKind = 8;             // facts of one kind in a story
constexpr size_t kMessageBytes = 70;

// Returns whether the event is a fault or a recovery, including faults of single messages.
bool is_misfortune(const TraceEvent& event) {
  const auto cause = static_cast<DropCause>(event.detail);
  switch (event.kind) {
    case EventKind::drop:
      return cause != DropCause::partition && cause != DropCause::receiver_down;
    case EventKind::duplicate:
    case EventKind::corrupt:
      return true;
    case EventKind::clock:
      return is_notable(event) || event.b != 0 || event.a != 0;
    default:
      return is_notable(event);
  }
}

class Explainer {
 public:
  Explainer(Search& search, const Registry& registry)
      : search_(search),
        scenario_(read_scenario(search.best(), "the shrunk run", registry)),
        spec_(prepare_run(scenario_, registry).spec),
        phrases_{teller(scenario_, registry)},
        violation_(search.trial().violation) {}

  Explanation explain() {
    const Names names = record();
    const Narrator narrator(names, phrases_);
    find_needed();
    std::vector<TraceEvent> chosen;
    for (size_t i = 0; i < events_.size(); ++i) {
      if (belongs(i, narrator)) chosen.push_back(events_[i]);
    }
    thin_out(chosen);
    for (const TraceEvent& event : chosen) {
      if (const std::optional<TimelineEntry> entry = narrator.entry(event)) {
        add_line(entry->time, entry->text_with_fields(kMessageBytes));
      }
    }
    add_line(violation_.time, violation_sentence(violation_));
    TextSink sink(out_.mermaid);
    export_mermaid({chosen, names, scenario_.name, scenario_.seed, ""}, {}, sink);
    return std::move(out_);
  }

 private:
  void add_line(Time time, const std::string& text) {
    out_.lines.push_back(format_seconds(time.ns) + "  " + text);
  }

  // The run up to its violation.
  Names record() {
    RunOptions options;
    options.record_trace = true;
    Run running(spec_, scenario_.seed, options);
    Names names(running.world());
    while (running.step()) {
    }
    events_ = running.finish().trace;
    std::erase_if(events_, [&](const TraceEvent& e) { return e.number > violation_.event; });
    past_ = search_.trial().in_liveness ? std::vector<bool>(events_.size(), true)
                                        : causal_past(events_);
    return names;
  }

  // Drops each delivery of the past, one at a time, to see what it was good for. A missed goal has
  // no cause of this kind.
  void find_needed() {
    if (search_.trial().in_liveness) return;
    const uint64_t most = std::min<uint64_t>(kMostDropped, kMostEvents / events_.size());
    const Groups& nodes = search_.trial().nodes;
    std::vector<MessageId> deliveries;
    std::vector<Value> without;
    for (size_t i = events_.size(); i-- > 0;) {
      const TraceEvent& event = events_[i];
      if (!past_[i] || event.kind != EventKind::deliver || event.node == event.peer) continue;
      const MessageId id = message_of(event);
      deliveries.push_back(id);
      if (without.size() >= most) continue;
      const std::string link =
          nodes.name(id.from) + '>' + nodes.name(id.to) + '#' + std::to_string(id.n);
      without.push_back(with_member(search_.best(), "overrides", link + " drop", Value::number(1)));
    }
    out_.deliveries = deliveries.size();
    const std::vector<bool> recurs = search_.recurs(without);
    for (size_t i = 0; i < recurs.size(); ++i) {
      if (!recurs[i]) needed_.insert(deliveries[i]);
    }
    out_.needed = needed_.size();
  }

  bool belongs(size_t i, const Narrator& narrator) const {
    const TraceEvent& event = events_[i];
    if (is_misfortune(event)) return true;
    if (!past_[i]) return false;
    if (event.kind == EventKind::deliver) return needed_.count(message_of(event)) > 0;
    return event.kind == EventKind::operation || narrator.entry(event, Importance::notable);
  }

  // Of facts and operations of one kind that are too many, the first and the last ones stay.
  void thin_out(std::vector<TraceEvent>& chosen) const {
    std::map<std::string_view, uint64_t> counts, seen;
    const auto kind = [](const TraceEvent& event) {
      if (event.kind == EventKind::operation) return std::string_view("operation");
      return event.kind == EventKind::fact ? event.fact.type->name : std::string_view();
    };
    for (const TraceEvent& event : chosen) ++counts[kind(event)];
    std::erase_if(chosen, [&](const TraceEvent& event) {
      if (kind(event).empty()) return false;
      const uint64_t place = seen[kind(event)]++;
      return place >= kOfAKind / 2 && place + kOfAKind / 2 < counts[kind(event)];
    });
  }

  Search& search_;
  Scenario scenario_;
  RunSpec spec_;
  FactPhrases phrases_;
  Violation violation_;
  std::vector<TraceEvent> events_;
  std::vector<bool> past_;  // of the last event, causally
  std::set<MessageId> needed_;
  Explanation out_;
};

}  // namespace

Explanation explain(Search& search, const Registry& registry) {
  return Explainer(search, registry).explain();
}

}  // namespace ordain::shrinking
