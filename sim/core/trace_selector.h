// Lets a report omit the frequent events from a trace, which cost more to keep than to simulate.
#pragma once

#include "sim/core/trace.h"

namespace ordain {

template <class... Kinds>
constexpr uint32_t kind_bits(Kinds... kinds) {
  return (0U | ... | (1U << static_cast<unsigned>(kinds)));
}

inline constexpr uint32_t kAllKinds = ~0U;
// These events have no sentence in an overview.
inline constexpr uint32_t kTrafficKinds = kind_bits(
    EventKind::send, EventKind::deliver, EventKind::timer, EventKind::write, EventKind::durable);

namespace detail {

class TraceSelector {
 public:
  // The trace does not own the selector. Without one, it keeps all events.
  static void attach(TraceSelector* selector, Trace& trace) { trace.filter_ = selector; }

  virtual ~TraceSelector() = default;
  // Is called for each event, in the middle of its step. `fact` is null unless the event is one.
  virtual bool keeps(EventKind kind, NodeId node, uint64_t number, Time time, uint16_t channel,
                     const Fact* fact) = 0;
};

// Asks api::run() for a record without entries, which suffices for an overview. Of the traffic and
// the facts, `on_event` is then sure to get only these kinds.
struct Outline {
  uint32_t kinds = kAllKinds;
};

}  // namespace detail
}  // namespace ordain
