#include "sim/run/export/perfetto.h"

#include <algorithm>
#include <deque>
#include <map>
#include <set>
#include <utility>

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
constexpr uint32_t kNetworkInDraft = 0;  // no node has this process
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

class Perfetto final : public TraceWriter {
 public:
  Perfetto(const Names& names, const ExportOptions& options, TraceDraft& draft)
      : names_(names),
        filter_(options.filter),
        draft_(draft),
        chrome_([this](const ChromeEvent& event) {
          draft_.add(
              {place(), static_cast<uint32_t>(event.process), static_cast<uint32_t>(event.phase)},
              event.members);
        }) {}

  void take(const TraceEvent& event) override;
  void finish(const RecordedRun& run, TextSink& out) override;

 private:
  Track track(NodeId node, uint32_t thread = kHandlers) const { return {node.value + 1u, thread}; }
  Track network() const { return {kNetworkInDraft, kHandlers}; }
  uint32_t place() const { return static_cast<uint32_t>(drawn_at_.size() - 1); }  // of this event

  uint64_t name_tracks(ChromeEvents& out) const;
  void draw(const TraceEvent& event);
  void handler(const TraceEvent& event, const std::string& name);
  void send(const TraceEvent& event);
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

  const Names& names_;
  const TraceFilter& filter_;
  TraceDraft& draft_;
  ChromeEvents chrome_;
  MessageFates fates_;
  std::deque<int64_t> drawn_at_;  // of each send drawn: the place of its flow's start
  std::set<NodeId> present_;
  std::map<NodeId, NodeTrack> nodes_;
  std::map<std::string, OpenSpan> open_;  // by id
  std::map<std::pair<NodeId, std::string>, uint64_t> counters_;
  int64_t now_ = 0;
  uint64_t in_flight_ = 0;
  uint64_t shown_in_flight_ = 0;
  int64_t in_flight_time_ = 0;
};

void Perfetto::take(const TraceEvent& event) {
  fates_.take(event);
  drawn_at_.push_back(0);
  if (event.node.valid()) present_.insert(event.node);
  if (event.peer.valid()) present_.insert(event.peer);
  if (event.number > filter_.last) return;
  now_ = event.time.ns;
  count_in_flight(event);
  const bool ended = end_spans(event);
  if (!filter_.keeps(event)) return;
  event.kind == EventKind::operation ? operation(event, ended) : draw(event);
}

void Perfetto::finish(const RecordedRun& run, TextSink& out) {
  while (!open_.empty()) end_span(open_.begin()->first, now_, R"({"unfinished":true})");
  ViolationMarks marks(run, filter_);
  while (const Violation* violation = marks.next()) mark(*violation);

  out.text() += "{\"displayTimeUnit\":\"ns\",\"otherData\":{\"scenario\":" + to_json(run.scenario) +
                ",\"seed\":\"" + std::to_string(run.seed) + "\",\"digest\":\"" + run.digest +
                "\",\"engine\":\"" + std::string(kEngineVersion) + "\"},\n\"traceEvents\":[";
  std::string_view separator = "\n";
  const auto write = [&](const ChromeEvent& event) {
    out.text() += std::exchange(separator, ",\n");
    event.write(out.text());
    out.next();
  };
  ChromeEvents names(write);
  const uint64_t network_process = name_tracks(names);
  draft_.for_each([&](const TraceDraft::Label& label, std::string_view members) {
    const auto phase = static_cast<char>(label.kind);
    if (phase == ChromeEvent::kFlowStart &&
        !fates_.is_delivered(static_cast<uint32_t>(label.event)))
      return;
    write({phase, label.owner == kNetworkInDraft ? network_process : label.owner, members});
  });
  out.text() += "\n]}\n";
  out.flush();
}

// Returns the network's process, which follows those of the nodes.
uint64_t Perfetto::name_tracks(ChromeEvents& out) const {
  for (const NodeId node : present_) {
    out.name_process(node.value + 1u, names_.node(node));
    out.name_thread(track(node, kHandlers), "handlers");
    if (!names_.groups().is_server(node)) out.name_thread(track(node, kOperations), "operations");
    out.name_thread(track(node, kTimers), "timers");
  }
  const uint64_t network_process = present_.empty() ? 1 : present_.rbegin()->value + 2u;
  out.name_process(network_process, "network");
  return network_process;
}

std::string Perfetto::args(const TraceEvent& event) const {
  const GroupNames names = names_.inside(event.channel);
  std::string text;
  JsonWriter out(text, &names);
  out.begin_object();
  out.field("event", event.number);
  out.field("time_ns", event.time);
  if (event.payload) out.field("payload", event.payload);
  if (event.fact.type != nullptr) out.field("fields", event.fact);
  out.end_object();
  if (out.has_long_number()) add_exact_integers(text);
  return text;
}

void Perfetto::draw(const TraceEvent& event) {
  if (!is_node_event(event.kind) || !event.node.valid()) return network_event(event);
  switch (event.kind) {
    case EventKind::start:
    case EventKind::resume:
    case EventKind::durable:
      return handler(event, event_text(event, names_));
    case EventKind::deliver:
      return handler(event, "deliver " + std::string(event.payload.name()));
    case EventKind::timer:
      handler(event, event_text(event, names_));
      return chrome_.instant(track(event.node, kTimers), nodes_[event.node].slice,
                             event_text(event, names_), "timer", 't', args(event));
    case EventKind::send:
      return send(event);
    case EventKind::crash:
    case EventKind::pause:
      return interruption(event);
    default:
      return inside(event);
  }
}

void Perfetto::handler(const TraceEvent& event, const std::string& name) {
  NodeTrack& node = nodes_[event.node];
  const bool arrives = event.kind == EventKind::deliver;
  const uint32_t send = arrives ? fates_.other_ends().back() : MessageFates::kNone;
  const bool flows = send != MessageFates::kNone && drawn_at_[send] != 0;
  node.slice = std::max(event.time.ns, node.next);
  if (flows) node.slice = std::max(node.slice, drawn_at_[send]);
  node.next = node.slice + kSliceNs;
  chrome_.slice(track(event.node), node.slice, kSliceNs, name, enum_name(event.kind), args(event));
  if (!flows) return;
  chrome_.flow_end(track(event.node), node.slice + kSliceNs / 2, event.number - (place() - send),
                   event.payload.name());
}

// Inside the slice of the handler that recorded it; a send of its own needs one of its own.
void Perfetto::send(const TraceEvent& event) {
  if (nodes_[event.node].next <= event.time.ns) {
    handler(event, "send " + std::string(event.payload.name()));
  }
  drawn_at_.back() = nodes_[event.node].slice + kSliceNs / 2;
  chrome_.flow_start(track(event.node), drawn_at_.back(), event.number, event.payload.name());
}

void Perfetto::inside(const TraceEvent& event) {
  const NodeTrack& node = nodes_[event.node];
  const bool running = node.next > event.time.ns;
  const int64_t at = running ? node.slice + kSliceNs / 2 : event.time.ns;
  const std::string name = event.kind == EventKind::fact ? std::string(event.fact.type->name)
                                                         : event_text(event, names_);
  chrome_.instant(track(event.node), at, name, enum_name(event.kind), 't', args(event));
  if (event.kind != EventKind::fact || !event.fact.type->counts) return;
  const std::string counter = name + "." + std::string(event.fact.type->field_names[0]);
  const auto [shown, fresh] = counters_.try_emplace({event.node, counter}, event.fact.words[0]);
  if (!fresh && shown->second == event.fact.words[0]) return;
  shown->second = event.fact.words[0];
  chrome_.counter(event.node.value + 1u, event.time.ns, counter, event.fact.words[0]);
}

std::string Perfetto::operation_id(const TraceEvent& event) const {
  return names_.node(event.node) + "-" + std::to_string(event.op.number);
}

std::string Perfetto::operation_args(const TraceEvent& event) const {
  // In Perfetto the arguments of a span's end replace those of its beginning with the same key.
  const std::string text = to_json(event_text(event, names_));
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
  return names_.node(node) + "-fault-" + std::to_string(nodes_[node].interruptions);
}

void Perfetto::interruption(const TraceEvent& event) {
  ++nodes_[event.node].interruptions;
  begin_span(interruption_id(event.node),
             {track(event.node), "fault", event.kind == EventKind::crash ? "down" : "paused"},
             event.time.ns, args(event));
}

void Perfetto::network_event(const TraceEvent& event) {
  const std::string text = event_text(event, names_);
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
    chrome_.counter(kNetworkInDraft, in_flight_time_, "in flight", in_flight_);
  }
  in_flight_time_ = event.time.ns;
  const bool leaves = event.kind == EventKind::deliver || event.kind == EventKind::drop;
  if (event.kind == EventKind::send || event.kind == EventKind::duplicate) ++in_flight_;
  if (leaves && in_flight_ > 0) --in_flight_;
}

}  // namespace

std::unique_ptr<TraceWriter> perfetto_writer(const Names& names, const ExportOptions& options,
                                             TraceDraft& draft) {
  return std::make_unique<Perfetto>(names, options, draft);
}

}  // namespace ordain
