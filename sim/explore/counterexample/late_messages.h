// Follows each message of a trace from its send to its delivery, and finds what happened meanwhile
// that may have made it stale. Memory grows only with the messages in flight.
#pragma once

#include <map>
#include <string>
#include <utility>

#include "sim/core/vector_clock.h"
#include "sim/run/export/names.h"

namespace ordain {

struct MessageJourney {
  uint64_t sent_event = 0;
  uint64_t sent_in = 0;       // a step
  uint64_t delivered_in = 0;  // the step that delivered another copy, or 0
  bool overtaken = false;     // a later message of the same link has arrived first
  NodeId restarted;           // an end of the link that has restarted meanwhile
  NodeId timed_out;           // an end of the link at which `timer` has fired meanwhile
  uint8_t timer = 0;
  bool slow = false;  // it took several times as long as the earlier messages did on average
  uint64_t timer_event = 0;
  std::string wake{};  // for that event, as in TracedStep

  bool is_out_of_order() const { return overtaken || restarted.valid() || delivered_in > 0; }
  // In a busy run, timers fire during many ordinary deliveries.
  bool is_late() const { return is_out_of_order() || (timed_out.valid() && slow); }
  // Returns "sent in step 4, overtaken", or "" if nothing happened meanwhile.
  std::string text(const Names& names) const;
};

// Returns whether the event is a drop that no partition, full queue or stopped node explains.
bool is_lost_by_its_link(const TraceEvent& event);

class LateMessages {
 public:
  // Requires the events in order, each with the number of its step. Returns the journey for a
  // delivery or a drop of a message between two nodes.
  MessageJourney take(const TraceEvent& event, uint64_t step);
  // Returns whether the delay is several times the mean of the deliveries so far.
  bool is_slow(Duration delay) const;

 private:
  struct Sent {
    uint64_t event = 0, step = 0;
    Time time;
    uint32_t copies = 1;
    uint64_t delivered_in = 0;
  };
  struct Latest {  // event numbers
    uint64_t restart = 0, timeout = 0;
    uint8_t timer = 0;
  };
  void describe_delivery(const TraceEvent& event, const Sent& sent, MessageJourney& out);

  std::map<MessageId, Sent> in_flight_;
  std::map<NodeId, Latest> latest_;
  std::map<std::pair<NodeId, NodeId>, uint64_t> newest_delivered_;  // by link: its send event
  int64_t mean_delay_ = 0;
  int64_t deliveries_ = 0;
};

}  // namespace ordain
