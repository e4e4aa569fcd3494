#include "sim/check/import/event_order.h"

#include <algorithm>
#include <map>

#include "sim/check/import/bad_line.h"

namespace ordain::check {
namespace {

constexpr int64_t kNone = Operation::kNoTime;

// The first event whose index is not above that of the event before it; the end if there is none.
std::deque<Event>::const_iterator index_back(const std::deque<Event>& events) {
  int64_t last = kNone;
  for (auto event = events.begin(); event != events.end(); ++event) {
    if (event->index == kNone) continue;
    if (last != kNone && event->index <= last) return event;
    last = event->index;
  }
  return events.end();
}

bool own_times_go_back(const std::deque<Event>& events) {
  std::map<int64_t, int64_t> last;
  for (const Event& event : events) {
    if (event.time == kNone) return false;
    int64_t& time = last.try_emplace(event.process, event.time).first->second;
    if (event.time < time) return true;
    time = event.time;
  }
  return false;
}

// An operation's invocation or completion.
struct EventMoment {
  int64_t time;
  uint32_t position;
  uint32_t operation;
  bool completes;
};

// All moments by position; empty when some have no time.
std::vector<EventMoment> moments_of(const History& history) {
  std::vector<EventMoment> out(history.events);
  for (uint32_t i = 0; i < history.operations.size(); ++i) {
    const Operation& op = history.operations[i];
    const bool completed = op.complete != Operation::kNever;
    if (op.invoke_time == kNone || (completed && op.complete_time == kNone)) return {};
    out[op.invoke] = {op.invoke_time, op.invoke, i, false};
    if (completed) out[op.complete] = {op.complete_time, op.complete, i, true};
  }
  return out;
}

// Whether the file has each operation's events together, though several clients acted.
bool nothing_overlaps(const History& history) {
  const int64_t first = history.operations.empty() ? 0 : history.operations.front().process;
  bool several = false;
  for (const Operation& op : history.operations) {
    if (op.complete != Operation::kNever && op.complete != op.invoke + 1) return false;
    several |= op.process != first;
  }
  return several;
}

// What the times say to the file's order of events: that it may be theirs, that operations which it
// has one after another may have overlapped, or that it is another.
enum class Times : uint8_t { Agree, Touch, Contradict };

Times compare(const History& history, const std::vector<EventMoment>& moments) {
  bool overlap = false;    // in the file
  bool back = false;       // some time is before that of an earlier event
  bool touch = false;      // some operation began at the time of another client's event
  bool several = false;    // whether the events at the latest time are of several clients
  int64_t client = 0;      // whose the first of them is
  int64_t latest = kNone;  // of the events so far
  int64_t begun = kNone;   // the latest invocation of an operation completed so far
  for (const EventMoment& moment : moments) {
    const Operation& op = history.operations[moment.operation];
    back |= moment.time < latest;
    if (moment.time > latest) client = op.process;
    several = op.process != client || (several && moment.time == latest);
    touch |= several && !moment.completes;
    latest = std::max(latest, moment.time);
    if (moment.completes) {
      overlap |= op.complete != op.invoke + 1;
      begun = std::max(begun, op.invoke_time);
    } else if (op.complete != Operation::kNever && op.complete_time < begun) {
      return Times::Contradict;
    }
  }
  if (overlap) return Times::Agree;
  return back ? Times::Contradict : touch ? Times::Touch : Times::Agree;
}

// What happened at one time may have happened in any order, so invocations come first: operations
// that touch are concurrent, even a client's own.
void place_by_time(History& history, std::vector<EventMoment> moments) {
  std::stable_sort(moments.begin(), moments.end(), [](const EventMoment& a, const EventMoment& b) {
    return a.time != b.time ? a.time < b.time : a.completes < b.completes;
  });
  for (uint32_t position = 0; position < moments.size(); ++position) {
    Operation& op = history.operations[moments[position].operation];
    (moments[position].completes ? op.complete : op.invoke) = position;
  }
  std::sort(history.operations.begin(), history.operations.end(),
            [](const Operation& a, const Operation& b) { return a.invoke < b.invoke; });
}

}  // namespace

EventOrder::EventOrder(Record& record, Order wanted, History& history)
    : wanted_(wanted), odd_time_(record.odd_time) {
  if (wanted == Order::Recognised || wanted == Order::Index) by_index(record, history);
  const bool open = wanted == Order::Recognised && found_ == Order::File;
  if ((open || wanted == Order::Time) && own_times_go_back(record.events)) by_time(record);
}

void EventOrder::by_index(Record& record, History& history) {
  const auto unnumbered = std::find_if(record.events.begin(), record.events.end(),
                                       [](const Event& event) { return event.index == kNone; });
  const auto back = index_back(record.events);
  const bool complete = unnumbered == record.events.end();
  if (!complete && (wanted_ == Order::Index || back != record.events.end()))
    bad_line(record.source, unnumbered->line,
             "this event has no :index, which is needed to sort the events",
             "an :index for every event, or --order file");
  if (complete && !record.events.empty()) found_ = Order::Index;
  if (back == record.events.end()) return;
  std::stable_sort(record.events.begin(), record.events.end(),
                   [](const Event& a, const Event& b) { return a.index < b.index; });
  const auto twice = index_back(record.events);
  if (twice != record.events.end())
    bad_line(record.source, twice->line,
             ":index " + std::to_string(twice->index) + " is given twice",
             "a unique :index for every event, or --order file");
  history.notes.emplace_back("the file's events are not in order: sorted by :index");
}

void EventOrder::by_time(Record& record) {
  std::stable_sort(record.events.begin(), record.events.end(),
                   [](const Event& a, const Event& b) { return a.time < b.time; });
  found_ = Order::Time;
}

void EventOrder::place(History& history) const {
  if (wanted_ == Order::File || wanted_ == Order::Index) return;
  std::vector<EventMoment> moments = moments_of(history);
  if (moments.empty()) {
    const bool needed = odd_time_ != 0 && found_ == Order::File && nothing_overlaps(history);
    if (!history.operations.empty() && (wanted_ == Order::Time || needed))
      bad_line(history.source, std::max(odd_time_, 1U),
               "the :time is missing or is not an integer, so the events cannot be sorted",
               "an integer, such as nanoseconds, for every event, or --order file");
    return;
  }
  const Times times = found_ == Order::Time ? Times::Contradict : compare(history, moments);
  if (found_ == Order::Index && wanted_ == Order::Recognised) {
    // Indices speak for the file.
    if (times == Times::Contradict) history.other.order = Order::Time;
    return;
  }
  if (wanted_ != Order::Time && times != Times::Contradict) {
    if (times == Times::Touch) history.other.order = Order::Time;
    return;
  }
  place_by_time(history, std::move(moments));
  if (wanted_ == Order::Time) return;
  history.other.order = Order::File;
  history.notes.emplace_back("the file's events are not in order: sorted by :time");
}

}  // namespace ordain::check
