// The part of SteppedCluster that gives messages and writes their deadlines.
#include "sim/explore/steps/synchrony.h"

#include <algorithm>

#include "sim/explore/counterexample/late_timers.h"
#include "sim/explore/steps/cluster.h"

namespace ordain::stepwise {

void SteppedCluster::limit_delay(NodeId from, NodeId to, Duration longest) {
  Link& limited = links_[from.value * size() + to.value];
  limited.slack = std::max(longest, limited.shortest) - limited.shortest + kNegligibleDelay / 2;
}

SteppedCluster::Deadline SteppedCluster::first_deadline() const {
  Deadline first;
  for (NodeId to(0); synchrony_ && to.value < size(); ++to.value) {
    if (!node(to).up) continue;
    const Time written = node(to).write_began + synchrony_->longest_write + kNegligibleDelay / 2;
    if (node(to).writing() && written < first.latest) first = {written, to};
    for (NodeId from(0); from.value < size(); ++from.value) {
      for (const Message& message : link(from, to).in_flight) {
        if (message.is_optional()) continue;
        const Time latest = message.earliest + link(from, to).slack;
        if (latest < first.latest) first = {latest, to, from, &message};
        break;
      }
    }
  }
  return first;
}

void SteppedCluster::forget_expired() {
  if (!synchrony_) return;
  for (Link& each : links_) {
    std::erase_if(each.in_flight, [&](const Message& message) {
      return message.is_optional() && message.earliest + each.slack <= now_;
    });
  }
}

// Lets the messages to a node arrive while it is down, unless a later step delivers them.
void SteppedCluster::miss_messages(NodeId id) {
  for (NodeId from(0); synchrony_ && from.value < size(); ++from.value) {
    for (Message& message : links_[from.value * size() + id.value].in_flight) {
      const Time arrival = std::max(message.earliest, node(id).stopped + nanoseconds(1));
      if (message.is_optional() || arrival >= now_) continue;
      message.missed = true;
      if (timetable_ == nullptr) continue;
      timetable_->arrives({from, id, message.number}, false, arrival - message.earliest);
    }
  }
}

void SteppedCluster::interrupt_sends(NodeId from, NodeId to) {
  std::vector<Message>& in_flight = links_[from.value * size() + to.value].in_flight;
  bool lost = false;
  for (; !in_flight.empty() && in_flight.back().cause == node(from).sender; in_flight.pop_back()) {
    const Message& message = in_flight.back();
    if (message.is_optional() || timetable_ == nullptr) continue;
    keep_in_flight(from, to, message);
    lost = true;
  }
  if (lost) timetable_->is_unsent_to(to);
}

// Notes that the message has not arrived by now.
void SteppedCluster::keep_in_flight(NodeId from, NodeId to, const Message& message) {
  if (!synchrony_ && from != to) {  // healing hastens only the messages on a link
    timetable_->stays_in_flight({from, to, message.number});
    return;
  }
  const Duration late = std::max(now_ + nanoseconds(1) - message.earliest, Duration{});
  timetable_->arrives({from, to, message.number}, false, late);
}

}  // namespace ordain::stepwise
