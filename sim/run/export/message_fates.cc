#include "sim/run/export/message_fates.h"

#include "sim/core/vector_clock.h"
#include "sim/run/export/deviation_text.h"

namespace ordain {

MessageFates::Link& MessageFates::link(NodeId from, NodeId to) {
  uint32_t number = numbers_.find(from.value, to.value);
  if (number == NumberMap::kNone) {
    number = static_cast<uint32_t>(links_.size());
    numbers_.add(from.value, to.value, number);
    links_.emplace_back();
  }
  return links_[number];
}

uint32_t MessageFates::send_of(const TraceEvent& event, uint64_t n, Link& link) {
  if (n == 0) {
    const bool known = link.arrived < link.sends.size();
    const bool ends = event.kind == EventKind::deliver || event.kind == EventKind::drop;
    return known ? link.sends[ends ? link.arrived++ : link.arrived] : kNone;
  }
  return n - link.first < link.sends.size() ? link.sends[n - link.first] : kNone;
}

void MessageFates::take(const TraceEvent& event) {
  const auto here = static_cast<uint32_t>(other_ends_.size());
  SIM_ASSERT(here < kNone);
  other_ends_.push_back(kNone);
  lost_.push_back(false);
  const bool is_lie_in_flight = is_deviation(event, DeviationKind::lies) && event.a != 0;
  if (!is_message_event(event.kind) && !is_lie_in_flight) return;
  const MessageId id = message_of(event);
  Link& on = link(id.from, id.to);
  if (event.kind == EventKind::send) {
    if (on.sends.empty()) on.first = id.n;
    if (id.n > 0) on.sends.resize(id.n - on.first, kNone);
    on.sends.push_back(here);
    return;
  }
  const uint32_t send = send_of(event, id.n, on);
  other_ends_[here] = send;
  if (send == kNone) return;
  const bool arrives = event.kind == EventKind::deliver;
  if (!arrives && event.kind != EventKind::drop) return;
  if (other_ends_[send] != kNone && !(lost_[send] && arrives)) return;
  other_ends_[send] = here;
  lost_[send] = !arrives;
}

}  // namespace ordain
