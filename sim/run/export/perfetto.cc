#include "sim/run/export/perfetto.h"

#include <algorithm>
#include <map>
#include <set>

#include "sim/core/vector_clock.h"
#include "sim/run/engine_version.h"
#include "sim/run/export/chrome_events.h"
#include "sim/run/export/event_text.h"
#include "sim/run/export/exact_integers.h"
#include "sim/run/export/message_fates.h"

namespace ordain {
namespace {

constexpr int64_t kSliceNs = 1000;
constexpr std::string_view kCutPrefix = "cut-";
enum Thread : uint32_t { kHandlers = 1, kOperations = 2, kTimers = 3 };

struct NodeTrack {
  int64_t slice = 0;  // where the handler that now runs is drawn
  int64_t next = 0;   // where the next one may begin
  uint32_t interruptions = 0;
};

struct OpenSpan {
  Track track;
  std::string_view category;
  std::string name;
};

class Perfetto {
 public:
  Perfetto(const RecordedRun& run, const ExportOptions& options, TextSink& out)
      : run_(run), filter_(options.filter), chrome_(out), fates_(match_messages(run.events)) {
    drawn_at_.assign(run.events.size(), 0);
  }

  void write() {
    name_tracks();
    int64_t now = 0;
    for (uint32_t i = 0; i < run_.events.size() && run_.events[i].number <= filter_.last; ++i) {
      const TraceEvent& event = run_.events[i];
      now = event.time.ns;
      count_in_flight(event);
      const bool ended = end_spans(event);
      if (!filter_.keeps(event)) continue;
      event.kind == EventKind::operation ? operation(event, ended) : take(i);
    }
    while (!open_.empty()) end_span(open_.begin()->first, now, R"({"unfinished":true})");
    ViolationMarks marks(run_, filter_);
    while (const Violation* violation = marks.next()) mark(*violation);
  }

 private:
  Track track(NodeId node, uint32_t thread = kHandlers) const { return {node.value + 1u, thread}; }
  Track network() const { return {network_process_, kHandlers}; }

  void name_tracks();
  void take(uint32_t i);
  void handler(uint32_t i, const std::string& name);
  void send(uint32_t i);
  void inside(const TraceEvent& event);
  void operation(const TraceEvent& event, bool ended_span);
  void interruption(const TraceEvent& event);
  void network_event(const TraceEvent& event);
  void begin_span(const std::string& id, OpenSpan span, int64_t ns, std::string_view arguments);
  bool end_span(const std::string& id, int64_t ns, std::string_view arguments = "");
  bool end_spans(const TraceEvent& event);
  std::string operation_id(const TraceEvent& event) const;
  std::string operation_args(const TraceEvent& event) const;
  std::string interruption_id(NodeId node);
  void count_in_flight(const TraceEvent& event);
  void mark(const Violation& violation);
  std::string args(const TraceEvent& event) const;

  const RecordedRun& run_;
  const TraceFilter& filter_;
  ChromeEvents chrome_;
  MessageFates fates_;
  std::vector<int64_t> drawn_at_;  // of each send drawn: the place of its flow's start
  std::map<NodeId, NodeTrack> nodes_;
  std::map<std::string, OpenSpan> open_;  // by id
  std::map<std::pair<NodeId, std::string>, uint64_t> counters_;
  uint64_t network_process_ = 0;
  uint64_t in_flight_ = 0;
  uint64_t shown_in_flight_ = 0;
  int64_t in_flight_time_ = 0;
};

void Perfetto::name_tracks() {
  std::set<NodeId> present;
  for (const TraceEvent& event : run_.events) {
    if (event.node.valid()) present.insert(event.node);
    if (event.peer.valid()) present.insert(event.peer);
  }
  for (const NodeId node : present) {
    network_process_ = node.value + 2u;
    chrome_.name_process(node.value + 1u, run_.names.node(node));
    chrome_.name_thread(track(node, kHandlers), "handlers");
    if (!run_.names.groups().is_server(node)) {
      chrome_.name_thread(track(node, kOperations), "operations");
    }
    chrome_.name_thread(track(node, kTimers), "timers");
  }
  network_process_ = std::max<uint64_t>(network_process_, 1);
  chrome_.name_process(network_process_, "network");
}

std::string Perfetto::args(const TraceEvent& event) const {
  const GroupNames names = run_.names.inside(event.channel);
  std::string text;
  JsonWriter out(text, &names);
  out.begin_object();
  out.field("event", event.number);
  out.field("time_ns", event.time);
  if (event.payload) out.field("payload", event.payload);
  if (event.fact.type != nullptr) out.field("fields", event.fact);
  out.end_object();
  add_exact_integers(text, 0);
  return text;
}

void Perfetto::take(uint32_t i) {
  const TraceEvent& event = run_.events[i];
  if (!is_node_event(event.kind) || !event.node.valid()) return network_event(event);
  switch (event.kind) {
    case EventKind::start:
    case EventKind::resume:
    case EventKind::durable:
      return handler(i, event_text(event, run_.names));
    case EventKind::deliver:
      return handler(i, "deliver " + std::string(event.payload.name()));
    case EventKind::timer:
      handler(i, event_text(event, run_.names));
      return chrome_.instant(track(event.node, kTimers), nodes_[event.node].slice,
                             event_text(event, run_.names), "timer", 't', args(event));
    case EventKind::send:
      return send(i);
    case EventKind::crash:
    case EventKind::pause:
      return interruption(event);
    default:
      return inside(event);
  }
}

void Perfetto::handler(uint32_t i, const std::string& name) {
  const TraceEvent& event = run_.events[i];
  NodeTrack& node = nodes_[event.node];
  const bool arrives = event.kind == EventKind::deliver;
  const uint32_t send = arrives ? fates_.other_ends()[i] : MessageFates::kNone;
  const bool flows = send != MessageFates::kNone && drawn_at_[send] != 0;
  node.slice = std::max(event.time.ns, node.next);
  if (flows) node.slice = std::max(node.slice, drawn_at_[send]);
  node.next = node.slice + kSliceNs;
  chrome_.slice(track(event.node), node.slice, kSliceNs, name, enum_name(event.kind), args(event));
  if (!flows) return;
  chrome_.flow_end(track(event.node), node.slice + kSliceNs / 2, run_.events[send].number,
                   event.payload.name());
}

// Inside the slice of the handler that recorded it; a send of its own needs one of its own.
void Perfetto::send(uint32_t i) {
  const TraceEvent& event = run_.events[i];
  if (nodes_[event.node].next <= event.time.ns) {
    handler(i, "send " + std::string(event.payload.name()));
  }
  const uint32_t end = fates_.other_ends()[i];
  if (end == MessageFates::kNone || run_.events[end].kind != EventKind::deliver) return;
  drawn_at_[i] = nodes_[event.node].slice + kSliceNs / 2;
  chrome_.flow_start(track(event.node), drawn_at_[i], event.number, event.payload.name());
}

void Perfetto::inside(const TraceEvent& event) {
  const NodeTrack& node = nodes_[event.node];
  const bool running = node.next > event.time.ns;
  const int64_t at = running ? node.slice + kSliceNs / 2 : event.time.ns;
  const std::string name = event.kind == EventKind::fact ? std::string(event.fact.type->name)
                                                         : event_text(event, run_.names);
  chrome_.instant(track(event.node), at, name, enum_name(event.kind), 't', args(event));
  if (event.kind != EventKind::fact || !event.fact.type->counts) return;
  const std::string counter = name + "." + std::string(event.fact.type->field_names[0]);
  const auto [shown, fresh] = counters_.try_emplace({event.node, counter}, event.fact.words[0]);
  if (!fresh && shown->second == event.fact.words[0]) return;
  shown->second = event.fact.words[0];
  chrome_.counter(event.node.value + 1u, event.time.ns, counter, event.fact.words[0]);
}

std::string Perfetto::operation_id(const TraceEvent& event) const {
  return run_.names.node(event.node) + "-" + std::to_string(event.op.number);
}

std::string Perfetto::operation_args(const TraceEvent& event) const {
  // In Perfetto the arguments of a span's end replace those of its beginning with the same key.
  const std::string text = to_json(event_text(event, run_.names));
  const bool invoke = event.op.phase == OpPhase::invoke;
  return "{\"event\":" + std::to_string(event.number) + ",\"operation\":" + text +
         (invoke ? ",\"invocation\":" + text : "") + "}";
}

// A completion without a span is an instant: the filter has left its invocation out.
void Perfetto::operation(const TraceEvent& event, bool ended_span) {
  const std::string name(enum_name(event.op.function));
  const Track at = track(event.node, kOperations);
  if (event.op.phase == OpPhase::invoke) {
    begin_span(operation_id(event), {at, "op", name}, event.time.ns, operation_args(event));
  } else if (!ended_span) {
    chrome_.instant(at, event.time.ns, name, "op", 't', operation_args(event));
  }
}

std::string Perfetto::interruption_id(NodeId node) {
  return run_.names.node(node) + "-fault-" + std::to_string(nodes_[node].interruptions);
}

void Perfetto::interruption(const TraceEvent& event) {
  ++nodes_[event.node].interruptions;
  begin_span(interruption_id(event.node),
             {track(event.node), "fault", event.kind == EventKind::crash ? "down" : "paused"},
             event.time.ns, args(event));
}

void Perfetto::network_event(const TraceEvent& event) {
  const std::string text = event_text(event, run_.names);
  if (event.kind == EventKind::partition) {
    const std::string id = std::string(kCutPrefix) + std::to_string(event.a);
    return begin_span(id, {network(), "fault", text}, event.time.ns, args(event));
  }
  const char scope = event.kind == EventKind::phase ? 'g' : 'p';
  chrome_.instant(network(), event.time.ns, text, enum_name(event.kind), scope, args(event));
}

void Perfetto::begin_span(const std::string& id, OpenSpan span, int64_t ns,
                          std::string_view arguments) {
  end_span(id, ns);  // a restarted client may use an operation's number again
  chrome_.span_begin(span.track, ns, span.category, id, span.name, arguments);
  open_.emplace(id, std::move(span));
}

// Returns whether the span was open.
bool Perfetto::end_span(const std::string& id, int64_t ns, std::string_view arguments) {
  const auto found = open_.find(id);
  if (found == open_.end()) return false;
  const OpenSpan& span = found->second;
  chrome_.span_end(span.track, ns, span.category, id, span.name, arguments);
  open_.erase(found);
  return true;
}

// Ends the spans that the event ends, even if the filter hides it. Returns whether there was one.
bool Perfetto::end_spans(const TraceEvent& event) {
  switch (event.kind) {
    case EventKind::start:
    case EventKind::resume:
    case EventKind::crash:
    case EventKind::pause:
      return end_span(interruption_id(event.node), event.time.ns);
    case EventKind::operation:
      return event.op.phase != OpPhase::invoke &&
             end_span(operation_id(event), event.time.ns, operation_args(event));
    case EventKind::heal:
      break;
    default:
      return false;
  }
  const std::string prefix(kCutPrefix);
  if (event.a != ~uint64_t{0}) return end_span(prefix + std::to_string(event.a), event.time.ns);
  bool ended = false;
  auto cut = open_.lower_bound(prefix);
  while (cut != open_.end() && cut->first.starts_with(prefix)) {
    const std::string id = (cut++)->first;
    ended |= end_span(id, event.time.ns);
  }
  return ended;
}

// A line across all tracks.
void Perfetto::mark(const Violation& violation) {
  const Track at = violation.node.valid() ? track(violation.node) : network();
  chrome_.instant(at, violation.time.ns, "VIOLATED " + violation.property, "violation", 'g',
                  "{\"event\":" + std::to_string(violation.event) +
                      ",\"reason\":" + to_json(violation.reason) + "}");
}

// Once for each moment at which it has changed.
void Perfetto::count_in_flight(const TraceEvent& event) {
  if (event.time.ns != in_flight_time_ && in_flight_ != shown_in_flight_) {
    shown_in_flight_ = in_flight_;
    chrome_.counter(network_process_, in_flight_time_, "in flight", in_flight_);
  }
  in_flight_time_ = event.time.ns;
  const bool leaves = event.kind == EventKind::deliver || event.kind == EventKind::drop;
  if (event.kind == EventKind::send || event.kind == EventKind::duplicate) ++in_flight_;
  if (leaves && in_flight_ > 0) --in_flight_;
}

}  // namespace

void export_perfetto(const RecordedRun& run, const ExportOptions& options, TextSink& out) {
  out.text() += "{\"displayTimeUnit\":\"ns\",\"otherData\":{\"scenario\":" + to_json(run.scenario) +
                ",\"seed\":\"" + std::to_string(run.seed) + "\",\"digest\":\"" + run.digest +
                "\",\"engine\":\"" + std::string(kEngineVersion) + "\"},\n\"traceEvents\":[\n";
  Perfetto(run, options, out).write();
  out.text() += "\n]}\n";
  out.flush();
}

}  // namespace ordain
