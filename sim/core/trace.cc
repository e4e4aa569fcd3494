#include "sim/core/trace.h"

#include <algorithm>

#include "sim/core/trace_selector.h"

namespace ordain {

void Trace::keep(Time time, EventKind kind, uint8_t detail, uint16_t channel, NodeId node,
                 NodeId peer, uint64_t a, uint64_t b, const Payload* payload, const Fact* fact,
                 const OpEvent* op) {
  if (is_tapped_) {
    tapped_.push_back({count_ - 1, time, kind, detail, channel, node, peer, a, b,
                       payload != nullptr ? *payload : Payload(), fact != nullptr ? *fact : Fact(),
                       op != nullptr ? *op : OpEvent()});
    if (!recording_) return;
  }
  if (filter_ != nullptr && !filter_->keeps(kind, node, count_ - 1, time, channel, fact)) return;
  TraceEvent& event = events_.emplace_back();
  event.number = count_ - 1;
  event.time = time;
  event.kind = kind;
  event.detail = detail;
  event.channel = channel;
  event.node = node;
  event.peer = peer;
  event.a = a;
  event.b = b;
  if (payload != nullptr) event.payload = *payload;
  if (fact != nullptr) event.fact = *fact;
  if (op != nullptr) event.op = *op;
}

void Trace::annotate(uint64_t number, std::shared_ptr<const FaultNote> note) {
  if (!recording_ || (filter_ == nullptr && count_ - number > events_.size())) return;
  auto event = std::partition_point(events_.begin(), events_.end(),
                                    [&](const TraceEvent& kept) { return kept.number < number; });
  if (event == events_.end()) return;
  // The facts of surviving writes precede their crash.
  while (event + 1 != events_.end() && event->kind == EventKind::fact) ++event;
  event->note = std::move(note);
}

void Trace::operation(Time time, NodeId node, const OpEvent& op) {
  digest(time, EventKind::operation, static_cast<uint8_t>(op.phase), 0, node, kNoNode, op.number,
         op.key, static_cast<uint64_t>(op.function));
  if (has_digest_) {
    digest_.append(std::array<uint64_t, 3>{static_cast<uint64_t>(op.value),
                                           static_cast<uint64_t>(op.new_value),
                                           uint64_t{op.has_value} | uint64_t{!op.asked} << 1});
    if (op.body) digest_.append(std::array<uint64_t, 1>{op.body.hash()});
  }
  if (is_read_) {
    keep(time, EventKind::operation, 0, 0, node, kNoNode, op.number, op.key, nullptr, nullptr, &op);
  }
}

}  // namespace ordain
