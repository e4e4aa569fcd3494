#include "sim/explore/counterexample/late_messages.h"

#include <algorithm>

#include "sim/base/text.h"

namespace ordain {

std::string MessageJourney::text(const Names& names) const {
  std::vector<std::string> parts{sent_in == 0 ? "sent at the start"
                                              : "sent in step " + std::to_string(sent_in)};
  if (overtaken) parts.emplace_back("overtaken");
  if (delivered_in > 0) parts.push_back("also delivered in step " + std::to_string(delivered_in));
  if (restarted.valid()) parts.push_back("in flight when " + names.node(restarted) + " restarted");
  if (parts.size() == 1 && timed_out.valid()) {
    parts.push_back("in flight when " + names.node(timed_out) +
                    (wake.empty() ? "'s " + names.timer(timed_out, timer) + " timer fired" : wake));
  }
  return parts.size() == 1 ? "" : join(parts, ", ");
}

bool is_lost_by_its_link(const TraceEvent& event) {
  const auto cause = static_cast<DropCause>(event.detail);
  return event.kind == EventKind::drop &&
         (cause == DropCause::loss || cause == DropCause::burst || cause == DropCause::checksum);
}

bool LateMessages::is_slow(Duration delay) const {
  constexpr int64_t kSlowFactor = 5;
  return deliveries_ > 0 && delay.ns / kSlowFactor > mean_delay_;
}

MessageJourney LateMessages::take(const TraceEvent& event, uint64_t step) {
  MessageJourney out;
  if (event.kind == EventKind::start && event.a > 0) latest_[event.node].restart = event.number;
  if (event.kind == EventKind::timer) {
    latest_[event.node].timeout = event.number;
    latest_[event.node].timer = event.detail;
  }
  if (!is_message_event(event.kind) || event.node == event.peer) return out;
  if (event.kind == EventKind::send)
    in_flight_[message_of(event)] = {event.number, step, event.time};
  const auto found = in_flight_.find(message_of(event));
  if (found == in_flight_.end()) return out;
  Sent& sent = found->second;
  if (event.kind == EventKind::duplicate) ++sent.copies;
  if (event.kind != EventKind::deliver && event.kind != EventKind::drop) return out;
  out.sent_event = sent.event;
  out.sent_in = sent.step;
  if (event.kind == EventKind::deliver) {
    describe_delivery(event, sent, out);
    sent.delivered_in = step;
  }
  if (--sent.copies == 0) in_flight_.erase(found);
  return out;
}

void LateMessages::describe_delivery(const TraceEvent& event, const Sent& sent,
                                     MessageJourney& out) {
  out.delivered_in = sent.delivered_in;
  uint64_t& newest = newest_delivered_[{event.peer, event.node}];
  out.overtaken = newest > sent.event;
  newest = std::max(newest, sent.event);
  for (const NodeId node : {event.peer, event.node}) {  // the receiver has the last word
    const Latest& latest = latest_[node];
    if (latest.restart > sent.event) out.restarted = node;
    if (latest.timeout <= sent.event) continue;
    out.timed_out = node;
    out.timer = latest.timer;
    out.timer_event = latest.timeout;
  }
  const int64_t delay = event.time.ns - sent.time.ns;
  out.slow = is_slow(Duration{delay});
  mean_delay_ += (delay - mean_delay_) / ++deliveries_;
}

}  // namespace ordain
