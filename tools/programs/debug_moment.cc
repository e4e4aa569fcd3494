#include "tools/programs/debug_moment.h"

#include <unistd.h>

#include <algorithm>
#include <exception>
#include <map>

#include "protocols/maelstrom/message.h"
#include "sim/base/error.h"
#include "sim/check/sanitizer_violation.h"
#include "sim/core/node_error.h"
#include "sim/core/output.h"
#include "sim/program/stderr_tail.h"
#include "sim/run/export/event_text.h"
#include "sim/run/run.h"
#include "tools/api/run_steps.h"

namespace ordain::programs {
namespace {

using runner::Stop;

// One run, with its events and one node's stops. Both know their step of the world.
class MomentFinder {
 public:
  MomentFinder(const PreparedRun& prepared, std::string node, PacketReader packet_data);
  DebugMoment find(std::optional<uint64_t> wanted) const;

 private:
  struct ListedStop {
    Stop::Kind kind;
    uint64_t step;
    int descriptor;
    size_t begin, end;  // of its bytes in `written_`
  };

  void add_stop(const Stop& stop);
  std::string bytes_of(const TraceEvent& event) const;
  uint64_t reply_before(uint64_t number) const;
  std::optional<size_t> write_of(const TraceEvent& event) const;
  bool is_source(const TraceEvent& event, const ListedStop& stop, size_t at, size_t size) const;
  size_t stop_at(const TraceEvent& event) const;
  size_t stops_before(uint64_t step) const;
  void require_up(uint64_t number) const;
  DebugMoment moment(uint64_t number, size_t stop) const;

  Names names_;
  std::string name_;
  NodeId node_;
  PacketReader packet_data_;
  RunResult result_;
  uint64_t step_ = 0;
  std::vector<uint64_t> steps_;  // by event
  std::vector<ListedStop> stops_;
  std::map<int, std::string> written_;  // by descriptor
};

MomentFinder::MomentFinder(const PreparedRun& prepared, std::string node, PacketReader packet_data)
    : names_(make_cast(prepared.spec)),
      name_(std::move(node)),
      node_(api::parse_node("--debug", name_, names_.groups())),
      packet_data_(packet_data) {
  const runner::Inspection inspection([&](const Stop& stop) { add_stop(stop); }, name_);
  Run running(prepared.spec, prepared.scenario.seed, {.record_trace = true});
  do {
    steps_.resize(running.world().trace().count(), step_++);
  } while (running.step());
  const size_t own_stops = stops_.size();
  result_ = running.finish();  // it may repeat the run without faults
  stops_.resize(own_stops);
  steps_.resize(result_.trace.size(), step_);
}

void MomentFinder::add_stop(const Stop& stop) {
  if (stop.node != name_) return;
  std::string& all = written_[stop.descriptor];
  stops_.push_back({stop.kind, step_, stop.descriptor, all.size(), all.size() + stop.bytes.size()});
  all += stop.bytes;
}

// Returns bytes that the program has written to cause the event, or "".
std::string MomentFinder::bytes_of(const TraceEvent& event) const {
  if (event.kind == EventKind::log) return event.payload.as<LogLine>().text;
  if (event.kind == EventKind::fact) {  // a program reports term_advanced as "term"
    const std::string_view name = event.fact.type->name;
    return '"' + std::string(name.substr(0, name.find('_')));
  }
  if (event.kind != EventKind::send && event.kind != EventKind::deliver) return "";
  if (event.payload.is<maelstrom::Message>()) return event.payload.as<maelstrom::Message>().line();
  return packet_data_ != nullptr ? packet_data_(event.payload) : "";
}

// Returns the node's send of the last data that the event's own node had received. Returns the
// event itself if another node sent that data.
uint64_t MomentFinder::reply_before(uint64_t number) const {
  const TraceEvent* delivery = nullptr;
  const NodeId receiver = result_.trace[number].node;
  for (uint64_t i = number + 1; i-- > 0;) {
    const TraceEvent& event = result_.trace[i];
    if (delivery != nullptr) {
      const bool is_on_link = event.node == node_ && event.peer == receiver;
      if (event.kind == EventKind::send && is_on_link && event.a == delivery->a) return i;
    } else if (event.kind == EventKind::deliver && event.node == receiver &&
               !bytes_of(event).empty()) {
      if (event.peer != node_) break;
      delivery = &event;
    }
  }
  return number;
}

size_t MomentFinder::stops_before(uint64_t step) const {
  const auto is_earlier = [&](const ListedStop& stop) { return stop.step < step; };
  return std::partition_point(stops_.begin(), stops_.end(), is_earlier) - stops_.begin();
}

// Returns the write that completes the event's bytes. Equal events of one step match equal writes,
// from the last backwards. The write may be in an earlier step, since TCP and facts can wait.
std::optional<size_t> MomentFinder::write_of(const TraceEvent& event) const {
  const std::string bytes = event.kind == EventKind::deliver ? "" : bytes_of(event);
  if (bytes.empty()) return std::nullopt;
  const uint64_t step = steps_[event.number];
  size_t later = 0;
  for (uint64_t i = event.number + 1; i < steps_.size() && steps_[i] == step; ++i) {
    const TraceEvent& other = result_.trace[i];
    later += other.node == node_ && other.kind == event.kind && bytes_of(other) == bytes ? 1 : 0;
  }
  for (size_t i = stops_before(step + 1); i-- > 0;) {
    const ListedStop& stop = stops_[i];
    const size_t from = stop.begin - std::min(stop.begin, bytes.size() - 1);
    const std::string_view all = written_.at(stop.descriptor);
    const std::string_view text = all.substr(from, stop.end - from);
    for (size_t at = 0; (at = text.find(bytes, at)) != text.npos; at += bytes.size()) {
      if (is_source(event, stop, from + at, bytes.size()) && later-- == 0) return i;
    }
  }
  return std::nullopt;
}

// Tells the event's own bytes from equal ones, such as a message that the program has also logged.
bool MomentFinder::is_source(const TraceEvent& event, const ListedStop& stop, size_t at,
                             size_t size) const {
  const std::string_view all = written_.at(stop.descriptor);
  if (event.kind == EventKind::send) {
    return event.payload.is<maelstrom::Message>() ? stop.descriptor != STDERR_FILENO
                                                  : stop.kind == Stop::Kind::send;
  }
  if (stop.kind != Stop::Kind::print) return false;
  const size_t line = all.rfind('\n', at) + 1;
  if (event.kind == EventKind::log) return line == at && all.find_first_of("\r\n", at) == at + size;
  const size_t key = all.rfind("\"fact\"", at);
  return all.substr(line).starts_with(hosting::kFactPrefix) && key != all.npos &&
         all.find('"', all.find(':', key)) == at;
}

void MomentFinder::require_up(uint64_t number) const {
  const TraceEvent *last = nullptr, *next = nullptr;
  for (const TraceEvent& event : result_.trace) {
    const bool counts = event.kind == EventKind::start || event.kind == EventKind::crash;
    if (counts && event.node == node_ && next == nullptr)
      (event.number <= number ? last : next) = &event;
  }
  if (last == nullptr || last->kind == EventKind::start) return;
  throw InputError(
      "--debug",
      {"", name_ + " is down at event " + std::to_string(number), "",
       "use --at " + std::to_string(last->number - 1) + " for the moment before it went down" +
           (next == nullptr ? ""
                            : ", or --at " + std::to_string(next->number) + " for its restart")});
}

size_t MomentFinder::stop_at(const TraceEvent& event) const {
  require_up(event.number);
  const uint64_t step = steps_[event.number];
  const size_t first = stops_before(step), end = stops_before(step + 1);
  if (end == 0 || (first == end && stops_[end - 1].kind >= Stop::Kind::exit)) {
    const uint64_t alive = stops_[end == 0 ? 0 : end - 1].step;
    const auto other = std::lower_bound(steps_.begin(), steps_.end(), alive) - steps_.begin();
    throw InputError("--debug", {"",
                                 name_ + "'s program has " + (end == 0 ? "not started" : "ended") +
                                     " at event " + std::to_string(event.number),
                                 "", "use --at " + std::to_string(other)});
  }
  if (event.node != node_) return end - 1;
  if (const std::optional<size_t> write = write_of(event)) return *write;
  size_t earlier_stalls = 0;  // of the same step
  for (uint64_t i = event.number; i-- > 0 && steps_[i] == step;) {
    earlier_stalls += result_.trace[i].kind == EventKind::stall ? 1 : 0;
  }
  for (size_t i = first; i < end; ++i) {
    const Stop::Kind kind = stops_[i].kind;
    if (event.kind == EventKind::stall && (kind != Stop::Kind::stall || earlier_stalls-- > 0))
      continue;
    if (event.kind == EventKind::write ? kind == Stop::Kind::sync : kind != Stop::Kind::idle)
      return i;
  }
  return end - 1;
}

DebugMoment MomentFinder::moment(uint64_t number, size_t stop) const {
  constexpr size_t kBefore = 5, kAfter = 2;
  DebugMoment out{name_, number, result_.trace[number].time, stops_[stop].kind, stop};
  out.failure = result_.violations.empty() ? result_.undecided : result_.violations.front().reason;
  std::vector<uint64_t> own;
  for (const TraceEvent& event : result_.trace) {
    const bool is_listed = event.node == node_ && event.kind != EventKind::timer;
    if (is_listed || (event.node == node_ && event.number == number)) own.push_back(event.number);
  }
  const size_t at = std::upper_bound(own.begin(), own.end(), number) - own.begin();
  for (size_t i = at - std::min(at, kBefore); i < std::min(own.size(), at + kAfter); ++i) {
    out.nearby.emplace_back(own[i], event_text(result_.trace[own[i]], names_));
  }
  return out;
}

DebugMoment MomentFinder::find(std::optional<uint64_t> wanted) const {
  if (stops_.empty()) {
    throw InputError("--debug", {"", name_ + " runs no program in this run", "",
                                 "name a server, or print a built-in node with --state"});
  }
  const uint64_t last = result_.trace.size() - 1;
  const Violation* violation = result_.violations.empty() ? nullptr : &result_.violations.front();
  const uint64_t failed_at = violation != nullptr ? violation->event : last;
  if (wanted && *wanted != failed_at) {
    if (*wanted <= last) return moment(*wanted, stop_at(result_.trace[*wanted]));
    throw InputError("--at", {"", "the run has no event " + std::to_string(*wanted),
                              "0 to " + std::to_string(last), "list the events with --verbose"});
  }
  uint64_t number = std::min(failed_at, last);
  const bool is_blamed = violation != nullptr && violation->node == node_;
  const ListedStop& end = stops_.back();
  if (end.kind >= Stop::Kind::exit && end.step >= steps_[number]) {
    return moment(number, stops_.size() - 1);
  }
  if (is_blamed && is_sanitizer_report(*violation)) return moment(number, stops_.size() - 1);
  if (is_blamed && violation->kind == ViolationKind::node_failure) {  // its output was refused
    for (size_t i = stops_.size(); i-- > stops_before(steps_[number]);) {
      if (stops_[i].kind == Stop::Kind::print) return moment(number, i);
    }
    return moment(number, stops_.size() - 1);
  }
  if (violation != nullptr && violation->node.valid() && !is_blamed) number = reply_before(number);
  return moment(number, stop_at(result_.trace[number]));
}

}  // namespace

DebugMoment find_moment(const PreparedRun& prepared, const std::string& node,
                        std::optional<uint64_t> event, PacketReader packet_data) {
  return MomentFinder(prepared, node, packet_data).find(event);
}

void visit_moment(const PreparedRun& prepared, const DebugMoment& moment,
                  const std::function<void(const runner::ReleasedProcess&)>& visit) {
  struct Visited {  // no std::exception, which the world would take for the node's failure
    std::exception_ptr error;
  };
  size_t stops = 0;
  const auto listener = [&](const Stop& stop) {
    if (stop.node != moment.node) return;
    // Real time decides how many stops precede a limit.
    const bool is_due = stops++ == moment.stop || moment.kind == Stop::Kind::limit;
    if (!is_due || stop.kind != moment.kind) return;
    try {
      visit(stop.release());
    } catch (const std::exception&) {
      throw Visited{std::current_exception()};
    }
    throw Visited{};
  };
  try {
    const runner::Inspection inspection(listener, moment.node);
    run(prepared.spec, prepared.scenario.seed);
  } catch (const Visited& visited) {
    if (visited.error) std::rethrow_exception(visited.error);
    return;
  }
  throw NondeterminismError("the program is not deterministic: a second run did not reach event " +
                            std::to_string(moment.event) + "; find the cause with `run --verify`");
}

}  // namespace ordain::programs
